import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The application of a script's consumer, which polls, processes and commits. It has a rebalance
 * listener, so with either protocol it gives up a partition only within a poll.
 */
final class ConsumerLoop extends Thread implements ConsumerRebalanceListener {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerLoop.class);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final Clients.Command command;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> retryAtNanos = new HashMap<>();
    private Map<Integer, Long> reportedPositions = Map.of();
    private int reportedGeneration = -1;
    private double workDone; // on the next record, as a share of it

    private volatile CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);
    private volatile Duration closeTimeout; // null while the application runs
    volatile double rate;

    ConsumerLoop(Clients.Command command) {
        this.command = command;
        rate = command.rate();
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        consumer = new KafkaConsumer<>(command.settings(), bytes, bytes);
        if (command.partitions() == 0) {
            consumer.subscribe(List.of(command.topic()), this);
        } else {
            consumer.assign(IntStream.range(0, command.partitions())
                .mapToObj(p -> new TopicPartition(command.topic(), p)).toList());
        }
    }

    /** Makes the application drop its unprocessed records and close the consumer. */
    void closeWithin(Duration timeout) {
        closeTimeout = timeout;
        thaw();
    }

    /** Stops the application, and holds the lock that the heartbeat thread needs, until thaw. */
    void freeze() {
        CompletableFuture<Void> until = new CompletableFuture<>();
        thawed = until;
        boolean isClassic = !"consumer".equals(command.settings().get("group.protocol"));
        Object lock = consumerField(isClassic ? "coordinator" : "subscriptions");
        new Thread(() -> {
            synchronized (lock) {
                until.join();
            }
        }).start();
    }

    void thaw() {
        thawed.complete(null);
    }

    @Override
    public void run() {
        try {
            while (closeTimeout == null) {
                pollAndProcess();
            }
        } catch (KafkaException | InterruptedException | ExecutionException e) {
            LOG.error("[clientId={}] exits", command.client(), e);
            closeTimeout = CLOSE_TIMEOUT;
        }
        consumer.close(CloseOptions.timeout(closeTimeout));
        reportPositions(Map.of(), -1);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        LOG.info("{} gets {}", command.client(), partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        LOG.info("{} gives up {}", command.client(), partitions);
    }

    private void pollAndProcess() throws InterruptedException, ExecutionException {
        resumeDuePartitions();
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
        thawed.join();
        records.forEach(r -> report("polled", r));
        observePositions();
        if (records.isEmpty()) {
            return;
        }
        LOG.info("{} polled {} up to {}", command.client(), records.count(), reportedPositions);
        if (!commit("before")) {
            return;
        }
        for (TopicPartition partition : records.partitions()) {
            process(partition, records.records(partition));
        }
        commit("after");
    }

    private void process(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records)
        throws InterruptedException, ExecutionException {
        Clients.Poison poison = command.poison();
        for (ConsumerRecord<byte[], byte[]> r : records) {
            workOnRecord();
            if (closeTimeout != null) {
                return;
            }
            if (poison == null || !Arrays.equals(poison.value(), r.value())) {
                report("processed", r);
            } else if (poison.onError().equals("skip")) {
                report("dropped", r);
            } else if (poison.onError().equals("dead-letter")) {
                sendDeadLetter(poison.deadLetterTopic(), r);
                report("dead-letter", r);
            } else {
                records.forEach(held -> report("dropped", held));
                retryLater(partition, r.offset());
                return;
            }
        }
    }

    /** Takes as long as one record needs at the rate, which may change meanwhile. */
    private void workOnRecord() throws InterruptedException {
        while (closeTimeout == null && rate >= 0 && workDone < 1) {
            thawed.join();
            long start = System.nanoTime();
            double leftMs = (1 - workDone) / rate * 1000;
            Thread.sleep((long) Math.min(Math.ceil(leftMs), 20));
            workDone += (System.nanoTime() - start) / 1e9 * rate;
        }
        workDone = Math.max(workDone - 1, 0);
    }

    private void retryLater(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
        consumer.pause(List.of(partition));
        retryAtNanos.put(partition, System.nanoTime() + RETRY_DELAY.toNanos());
        observePositions();
    }

    private void resumeDuePartitions() {
        for (TopicPartition partition : consumer.paused()) {
            if (System.nanoTime() >= retryAtNanos.get(partition)) {
                consumer.resume(List.of(partition));
            }
        }
    }

    private void sendDeadLetter(String topic, ConsumerRecord<byte[], byte[]> r)
        throws InterruptedException, ExecutionException {
        Map<String, Object> settings = Map.of(
            "client.id", command.client(),
            "bootstrap.servers", command.settings().get("bootstrap.servers"));
        ByteArraySerializer bytes = new ByteArraySerializer();
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings, bytes, bytes)) {
            var letter = new ProducerRecord<>(topic, null, r.timestamp(), r.key(), r.value());
            producer.send(letter).get();
        }
    }

    /** Returns false if the commit shows that the consumer has lost its partitions. */
    private boolean commit(String when) {
        if (!when.equals(command.commit()) || closeTimeout != null) {
            return true;
        }
        try {
            consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
            LOG.warn("[clientId={}] continues after {}", command.client(),
                e.getClass().getSimpleName());
            return !(e instanceof CommitFailedException);
        }
        return true;
    }

    private void report(String kind, ConsumerRecord<byte[], byte[]> r) {
        Clients.EVENTS.add(new Clients.Event(
            kind, command.client(), r.timestamp(), r.partition(), r.offset(), 0, "", null, 0));
    }

    /** Avoids KafkaConsumer.position, whose network calls would speed up a rebalance. */
    private void observePositions() {
        SubscriptionState state = (SubscriptionState) consumerField("subscriptions");
        Map<Integer, Long> positions = new HashMap<>();
        synchronized (state) { // with the consumer protocol, another thread changes it
            for (TopicPartition p : state.assignedPartitions()) {
                SubscriptionState.FetchPosition valid = state.validPosition(p);
                long previous = reportedPositions.getOrDefault(p.partition(), -1L);
                positions.put(p.partition(), valid == null ? previous : valid.offset);
            }
        }
        reportPositions(positions, consumer.groupMetadata().generationId());
    }

    private void reportPositions(Map<Integer, Long> positions, int generation) {
        if (!positions.equals(reportedPositions) || generation != reportedGeneration) {
            Clients.EVENTS.add(new Clients.Event(
                "positions", command.client(), 0, 0, 0, 0, "", positions, generation));
        }
        reportedPositions = positions;
        reportedGeneration = generation;
    }

    /** Returns a private field of the protocol's implementation behind the consumer. */
    private Object consumerField(String name) {
        return privateField(privateField(consumer, "delegate"), name);
    }

    private static Object privateField(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
