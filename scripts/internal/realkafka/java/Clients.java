import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs producers and consumers as applications do, each on its own thread. Each line of stdin is a
 * Command as JSON, and is answered with the Events since the previous one.
 */
public final class Clients {
    public record Message(String topic, Integer partition, long timestamp, byte[] key,
        byte[] value) { }

    /** A negative rate processes records at once. Partitions are assigned if there are any. */
    public record Command(String op, String client, Map<String, Object> settings,
        List<Message> records, String topic, int partitions, double rate, String commit) { }

    /** A record is known by its timestamp. Positions are by partition, and -1 if unknown. */
    public record Event(String kind, String client, long timestamp, int partition, long offset,
        long tookMs, String exception, Map<Integer, Long> positions) { }

    private static final LinkedBlockingQueue<Event> EVENTS = new LinkedBlockingQueue<>();
    private static final Map<String, Sender> SENDERS = new HashMap<>();
    private static final Map<String, Loop> LOOPS = new HashMap<>();

    private Clients() { }

    public static void main(String[] args) {
        ObjectMapper json = new ObjectMapper();
        try (BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                run(json.readValue(line, Command.class));
                System.out.println(json.writeValueAsString(
                    Stream.generate(EVENTS::poll).limit(EVENTS.size()).toList()));
            }
        } catch (Exception e) {
            e.printStackTrace();
        }
        Runtime.getRuntime().halt(0);
    }

    private static void run(Command c) throws InterruptedException {
        switch (c.op) {
            case "events" -> { }
            case "producer" -> SENDERS.put(c.client, new Sender(c));
            case "send" -> SENDERS.get(c.client).send(c.records);
            case "close" -> SENDERS.get(c.client).close();
            case "consumer" -> LOOPS.computeIfAbsent(c.client, name -> new Loop(c)).start();
            case "rate" -> LOOPS.get(c.client).rate = c.rate;
            case "leave" -> {
                LOOPS.get(c.client).closeWithin = Duration.ofSeconds(30);
                LOOPS.get(c.client).join(1000); // or its last poll could take what is sent next
            }
            case "kill" -> LOOPS.get(c.client).closeWithin = Duration.ZERO;
            case "end" -> {
                SENDERS.values().forEach(Sender::abort);
                LOOPS.values().forEach(loop -> loop.closeWithin = Duration.ZERO);
                SENDERS.clear();
                LOOPS.clear();
            }
            default -> throw new IllegalArgumentException(c.op);
        }
    }

    private static final class Sender {
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final KafkaProducer<byte[], byte[]> producer;
        private final String name;

        Sender(Command c) {
            name = c.client;
            ByteArraySerializer bytes = new ByteArraySerializer();
            producer = new KafkaProducer<>(c.settings, bytes, bytes);
        }

        void send(List<Message> messages) {
            long start = System.nanoTime();
            thread.execute(() -> messages.forEach(m -> producer.send(
                new ProducerRecord<>(m.topic, m.partition, m.timestamp, m.key, m.value),
                (at, e) -> EVENTS.add(new Event("callback", name, m.timestamp, at.partition(),
                    at.offset(), (System.nanoTime() - start) / 1_000_000,
                    e == null ? "" : e.getClass().getSimpleName(), null)))));
        }

        void close() {
            thread.execute(producer::close);
        }

        void abort() {
            thread.shutdownNow();
            producer.close(Duration.ZERO);
        }
    }

    private static final class Loop extends Thread {
        private final KafkaConsumer<byte[], byte[]> consumer;
        private final Command c;
        private Map<Integer, Long> reported = Map.of();
        volatile double rate;
        volatile Duration closeWithin;

        Loop(Command c) {
            this.c = c;
            rate = c.rate;
            ByteArrayDeserializer bytes = new ByteArrayDeserializer();
            consumer = new KafkaConsumer<>(c.settings, bytes, bytes);
            if (c.partitions == 0) {
                consumer.subscribe(List.of(c.topic));
            } else {
                consumer.assign(IntStream.range(0, c.partitions)
                    .mapToObj(p -> new TopicPartition(c.topic, p)).toList());
            }
        }

        @Override
        public void run() {
            try {
                while (closeWithin == null) {
                    ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(50));
                    records.forEach(r -> report("polled", r));
                    reportPositions();
                    commit("before", records);
                    for (ConsumerRecord<byte[], byte[]> r : records) {
                        process(r);
                    }
                    commit("after", records);
                }
            } catch (KafkaException | InterruptedException e) {
                e.printStackTrace();
                closeWithin = Duration.ofSeconds(30);
            }
            consumer.close(CloseOptions.timeout(closeWithin));
            EVENTS.add(new Event("positions", c.client, 0, 0, 0, 0, "", Map.of()));
        }

        private void process(ConsumerRecord<byte[], byte[]> r) throws InterruptedException {
            long start = System.nanoTime();
            while (closeWithin == null && rate >= 0 && (System.nanoTime() - start) * rate < 1e9) {
                Thread.sleep(1);
            }
            if (closeWithin == null) {
                report("processed", r);
            }
        }

        private void commit(String when, ConsumerRecords<byte[], byte[]> records) {
            try {
                if (when.equals(c.commit) && !records.isEmpty() && closeWithin == null) {
                    consumer.commitSync();
                }
            } catch (CommitFailedException | RebalanceInProgressException e) {
                System.err.println(c.client + ": " + e); // its next poll joins again
            }
        }

        private void report(String kind, ConsumerRecord<byte[], byte[]> r) {
            EVENTS.add(
                new Event(kind, c.client, r.timestamp(), r.partition(), r.offset(), 0, "", null));
        }

        private void reportPositions() {
            Map<Integer, Long> positions = new HashMap<>();
            for (TopicPartition p : consumer.assignment()) {
                try {
                    positions.put(p.partition(), consumer.position(p, Duration.ZERO));
                } catch (TimeoutException e) {
                    positions.put(p.partition(), reported.getOrDefault(p.partition(), -1L));
                }
            }
            if (!positions.equals(reported)) {
                EVENTS.add(new Event("positions", c.client, 0, 0, 0, 0, "", positions));
            }
            reported = positions;
        }
    }
}
