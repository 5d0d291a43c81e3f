import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Java's transactional producer. scripts/check/clients/transactions.go says what a driver does.
 *
 * <p>Argument: the broker's address.
 */
public final class TransactionalProducer {
    private static final Duration POLL = Duration.ofMillis(100);

    private final String address;
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();

    private TransactionalProducer(String address) {
        this.address = address;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        var driver = new TransactionalProducer(args[0]);
        var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line; (line = commands.readLine()) != null; ) {
            try {
                System.out.println("ok" + driver.run(line.split(" ")));
            } catch (KafkaException | ExecutionException e) {
                System.out.println("error " + e + " " + e.getCause());
            }
        }
    }

    private String run(String[] words) throws ExecutionException, InterruptedException {
        var producer = producers.get(words[1]);
        switch (words[0]) {
            case "init" -> producers.put(words[1], producer("shop"));
            case "begin" -> producer.beginTransaction();
            case "send" -> producer.send(new ProducerRecord<>(words[2], words[3])).get();
            case "commit" -> producer.commitTransaction();
            case "abort" -> producer.abortTransaction();
            case "read" -> {
                return read(words[1], words[2]);
            }
            case "transform" -> {
                return transform(words[1].equals("commit"));
            }
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        }
        return "";
    }

    private KafkaProducer<String, String> producer(String id) {
        var strings = new StringSerializer();
        var producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", address, "transactional.id", id), strings, strings);
        producer.initTransactions();
        return producer;
    }

    private KafkaConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", address, "auto.offset.reset", "earliest",
            "enable.auto.commit", false));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private String read(String level, String topic) {
        var partition = new TopicPartition(topic, 0);
        var values = new StringBuilder();
        try (var consumer = consumer(Map.of("isolation.level", level))) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(POLL).forEach(record -> values.append(" " + record.value()));
            }
        }
        return values.toString();
    }

    private String transform(boolean commit) {
        try (var producer = producer("transformer"); var consumer = consumer(
                Map.of("group.id", "g", "isolation.level", "read_committed", "max.poll.records", 1))) {
            consumer.subscribe(List.of("in"));
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(POLL);
            } while (records.isEmpty());
            String value = records.iterator().next().value();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("out", value.toUpperCase(Locale.ROOT)));
            producer.flush();
            producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
            if (commit) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
            return " " + value;
        }
    }
}
