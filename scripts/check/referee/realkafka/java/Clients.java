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
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs producers and consumers as applications do, each on its own thread. Each line of stdin is a
 * Command as JSON, and is answered with the Events since the previous one.
 */
public final class Clients {
    public record Message(String topic, Integer partition, long timestamp, byte[] key,
        byte[] value) { }

    /** A value that a consumer fails on. It then does one of retry, skip and dead-letter. */
    public record Poison(byte[] value, String onError, String deadLetterTopic) { }

    /** A negative rate processes records at once. Partitions are assigned if there are any. */
    public record Command(String op, String client, Map<String, Object> settings,
        List<Message> records, String topic, int partitions, double rate, String commit,
        Poison poison) { }

    /**
     * A record is known by its timestamp. Positions are by partition, and -1 if unknown. The detail
     * is a callback's exception, or a line of Warnings.
     */
    public record Event(String kind, String client, long timestamp, int partition, long offset,
        long tookMs, String detail, Map<Integer, Long> positions, int generation, long atMs) {

        /** Creates an event that happens now. */
        Event(String kind, String client, long timestamp, int partition, long offset,
            long tookMs, String detail, Map<Integer, Long> positions, int generation) {
            this(kind, client, timestamp, partition, offset, tookMs, detail, positions,
                generation, System.currentTimeMillis());
        }
    }

    static final LinkedBlockingQueue<Event> EVENTS = new LinkedBlockingQueue<>();
    private static final Map<String, Sender> SENDERS = new HashMap<>();
    private static final Map<String, ConsumerLoop> LOOPS = new HashMap<>();

    private Clients() { }

    public static void main(String[] args) {
        Warnings.watch();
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
            case "abort" -> SENDERS.get(c.client).abort();
            case "consumer" -> LOOPS.computeIfAbsent(c.client, id -> new ConsumerLoop(c)).start();
            case "rate" -> LOOPS.get(c.client).rate = c.rate;
            case "freeze" -> LOOPS.get(c.client).freeze();
            case "thaw" -> LOOPS.get(c.client).thaw();
            case "leave" -> {
                LOOPS.get(c.client).closeWithin(ConsumerLoop.CLOSE_TIMEOUT);
                LOOPS.get(c.client).join(1000); // or its last poll could take what is sent next
            }
            case "kill" -> LOOPS.get(c.client).closeWithin(Duration.ZERO);
            case "end" -> {
                SENDERS.values().forEach(Sender::abort);
                LOOPS.values().forEach(loop -> loop.closeWithin(Duration.ZERO));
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
                    e == null ? "" : e.getClass().getSimpleName(), null, 0)))));
        }

        void close() {
            thread.execute(producer::close);
        }

        void abort() {
            thread.shutdownNow();
            producer.close(Duration.ZERO);
        }
    }
}
