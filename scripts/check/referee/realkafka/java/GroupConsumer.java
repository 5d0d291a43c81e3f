import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Java's group consumer. scripts/check/clients/main.go says what a driver does.
 *
 * <p>Arguments: the broker's address, the group, the topic, then any settings as NAME=VALUE.
 */
public final class GroupConsumer {
    private GroupConsumer() {}

    public static void main(String[] args) {
        Thread stdinReader = new Thread(GroupConsumer::readToEndOfInput);
        stdinReader.setDaemon(true);
        stdinReader.start();

        Properties settings = new Properties();
        settings.put("bootstrap.servers", args[0]);
        settings.put("group.id", args[1]);
        settings.put("auto.offset.reset", "earliest");
        for (String setting : List.of(args).subList(3, args.length)) {
            String[] nameAndValue = setting.split("=", 2);
            settings.put(nameAndValue[0], nameAndValue[1]);
        }
        var strings = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, strings, strings)) {
            if (args[2].startsWith("^")) {
                consumer.subscribe(new SubscriptionPattern(args[2]));
            } else {
                consumer.subscribe(List.of(args[2]));
            }
            while (stdinReader.isAlive()) {
                var records = consumer.poll(Duration.ofMillis(100));
                records.forEach(r -> System.out.println(r.value()));
                if (!records.isEmpty() && "false".equals(settings.get("enable.auto.commit"))) {
                    commit(consumer, records);
                }
            }
        }
    }

    private static void commit(KafkaConsumer<?, ?> consumer, ConsumerRecords<?, ?> records) {
        try {
            consumer.commitSync(records.nextOffsets());
        } catch (CommitFailedException e) {
            System.err.println(e);
            System.out.println("failed");
            return;
        }
        var line = new StringBuilder("committed");
        records.nextOffsets().forEach(
            (partition, next) -> line.append(" " + partition.partition() + "@" + next.offset()));
        System.out.println(line);
    }

    private static void readToEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("standard input failed: " + e);
        }
    }
}
