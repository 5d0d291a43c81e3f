import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;

/**
 * Runs KafkaConsumers one step at a time. Each line of stdin is OPERATION NAME ARGUMENT..., and is
 * answered with the state of that consumer as JSON. A consumer's partitions are paused except in
 * "fetch", so that it can take part in a rebalance without reading.
 */
public final class Consumers {
    private static final Duration STEP = Duration.ofMillis(5);
    private static final Map<String, Member> MEMBERS = new HashMap<>();

    /** The coordinator's error for a commit is in the consumer's log, but not in its exception. */
    private static volatile Errors commitError;

    private Consumers() { }

    public static void main(String[] args) throws Exception {
        watchCommitErrors();
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        ObjectMapper json = new ObjectMapper();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ");
            if (words[0].equals("start")) {
                MEMBERS.put(words[1], new Member(words));
            }
            System.out.println(json.writeValueAsString(MEMBERS.get(words[1]).run(words)));
        }
        Runtime.getRuntime().halt(0);
    }

    private static void watchCommitErrors() {
        AbstractAppender watcher = new AbstractAppender("commits", null, null, true, null) {
            @Override
            public void append(LogEvent event) {
                String text = event.getMessage().getFormattedMessage();
                for (Errors error : Errors.values()) {
                    if (text.contains("Offset commit failed") && text.endsWith(error.message())) {
                        commitError = error;
                    }
                }
            }
        };
        watcher.start();
        ((Logger) LogManager.getRootLogger()).addAppender(watcher);
    }

    /** Reads a private field, which a superclass may declare. */
    private static Object field(Object of, String name) throws IllegalAccessException {
        for (Class<?> c = of.getClass(); ; c = c.getSuperclass()) {
            for (Field f : c.getDeclaredFields()) {
                if (f.getName().equals(name)) {
                    f.setAccessible(true);
                    return f.get(of);
                }
            }
        }
    }

    private static final class Member implements ConsumerRebalanceListener {
        private final KafkaConsumer<String, String> consumer;
        private final Object coordinator;
        private final String topic;
        private final List<Integer> givenUp = new ArrayList<>();
        private AtomicBoolean stoppedHeartbeat;

        /** start NAME TOPIC SETTING=VALUE... */
        Member(String[] words) throws IllegalAccessException {
            Map<String, Object> settings = new HashMap<>(Map.of("max.poll.records", "1"));
            Arrays.stream(words).skip(3).map(word -> word.split("=", 2))
                .forEach(pair -> settings.put(pair[0], pair[1]));
            topic = words[2];
            consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            coordinator = field(field(consumer, "delegate"), "coordinator");
        }

        Map<String, Object> run(String[] words) throws IllegalAccessException {
            Map<String, Object> reply = new HashMap<>();
            switch (words[0]) {
                case "start", "state" -> { }
                case "subscribe" -> consumer.subscribe(List.of(topic), this);
                case "assign" -> {
                    consumer.assign(Arrays.stream(words).skip(2).map(this::partition).toList());
                    consumer.pause(consumer.assignment());
                }
                case "step" -> consumer.poll(STEP);
                case "fetch" -> reply.put("records", fetch(partition(words[2]), words[3]));
                case "position" -> reply.put("position", consumer.position(partition(words[2])));
                case "locate" -> reply.put("position", locate(partition(words[2])));
                case "seek" -> consumer.seek(partition(words[2]), Long.parseLong(words[3]));
                case "commit" -> reply.put("error", commit());
                case "freeze" -> freeze();
                case "thaw" -> thaw();
                case "close" -> {
                    consumer.close(CloseOptions.timeout(Duration.ofSeconds(10)));
                    return reply;
                }
                default -> throw new IllegalArgumentException(words[0]);
            }
            reply.put("assigned",
                consumer.assignment().stream().map(TopicPartition::partition).sorted().toList());
            reply.put("givenUp", List.copyOf(givenUp));
            givenUp.clear();
            synchronized (coordinator) {
                reply.put("generation", field(field(coordinator, "generation"), "generationId"));
                reply.put("memberId", field(field(coordinator, "generation"), "memberId"));
                reply.put("joining", field(coordinator, "joinFuture") != null);
                reply.put("mustJoin", field(coordinator, "rejoinNeeded"));
            }
            return reply;
        }

        private TopicPartition partition(String index) {
            return new TopicPartition(topic, Integer.parseInt(index));
        }

        /** Returns the position, or -1 if the consumer has none and finds none within a second. */
        private long locate(TopicPartition partition) {
            try {
                return consumer.position(partition, Duration.ofSeconds(1));
            } catch (TimeoutException e) {
                return -1;
            }
        }

        /** Reads as far as the isolation level allows, and returns at most max records. */
        private List<Map<String, Object>> fetch(TopicPartition from, String max) {
            List<TopicPartition> one = List.of(from);
            List<Map<String, Object>> records = new ArrayList<>();
            long end = consumer.endOffsets(one).get(from);
            consumer.resume(one);
            while (records.size() < Integer.parseInt(max) && consumer.position(from) < end) {
                for (ConsumerRecord<String, String> r : consumer.poll(STEP)) {
                    Map<String, Object> record = new TreeMap<>(Map.of("offset", r.offset()));
                    record.put("key", r.key());
                    record.put("value", r.value());
                    records.add(record);
                }
            }
            consumer.pause(one);
            return records;
        }

        private String commit() {
            commitError = null;
            try {
                consumer.commitSync();
                return Errors.NONE.name();
            } catch (KafkaException e) {
                if (commitError != null) {
                    return commitError.name();
                }
                // It refused without a request, because it knows that it is not in a generation.
                return e instanceof CommitFailedException ? Errors.UNKNOWN_MEMBER_ID.name()
                    : Errors.forException(e).name();
            }
        }

        /** Stops the heartbeat thread, which is all that runs between two steps. */
        private void freeze() throws IllegalAccessException {
            synchronized (coordinator) {
                Object thread = field(coordinator, "heartbeatThread");
                if (thread != null && ((AtomicBoolean) field(thread, "enabled")).getAndSet(false)) {
                    stoppedHeartbeat = (AtomicBoolean) field(thread, "enabled");
                }
            }
        }

        private void thaw() {
            synchronized (coordinator) {
                if (stoppedHeartbeat != null) {
                    stoppedHeartbeat.set(true);
                    stoppedHeartbeat = null;
                    coordinator.notifyAll();
                }
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            consumer.pause(partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(p -> givenUp.add(p.partition()));
        }
    }
}
