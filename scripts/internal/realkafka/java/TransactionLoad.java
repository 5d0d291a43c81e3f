import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Commits transactions of one record of 100 bytes for the benchmark, until standard input ends.
 *
 * <p>A request is a line with a broker's address, a topic and a number of transactions. The first
 * request for such a topic starts its producer, and the number 0 closes it. The response is an
 * empty line. An error ends the program.
 */
public final class TransactionLoad {
    private TransactionLoad() {}

    public static void main(String[] args) throws IOException {
        Map<String, KafkaProducer<byte[], byte[]>> producers = new HashMap<>();
        var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line; (line = requests.readLine()) != null; ) {
            String[] words = line.split(" ");
            String key = words[0] + " " + words[1];
            var producer = producers.computeIfAbsent(key, k -> start(words[0], words[1]));
            int count = Integer.parseInt(words[2]);
            for (int i = 0; i < count; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(words[1], new byte[100]));
                producer.commitTransaction();
            }
            if (count == 0) {
                producers.remove(key).close();
            }
            System.out.println();
        }
    }

    private static KafkaProducer<byte[], byte[]> start(String address, String id) {
        var bytes = new ByteArraySerializer();
        var producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", address, "transactional.id", id), bytes, bytes);
        producer.initTransactions();
        return producer;
    }
}
