// The kitchen fetches one small order twice. With min bytes 1, the broker answers at once.
// With min bytes 1000, the broker holds the fetch until max wait, 5 seconds, is up.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Fetching.java

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Fetching {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
  static final int MAX_WAIT_MS = 5000;

  static void run() throws ExecutionException, InterruptedException {
    try (var till = new KafkaProducer<String, String>(tillConfig())) {
      RecordMetadata tea = till.send(new ProducerRecord<>("orders", "tea")).get();
      fetch(tea, 1);
      fetch(tea, 1000);
    }
  }

  static void fetch(RecordMetadata order, int minBytes) {
    //lesson:begin fetching
    var config = consumerConfig("kitchen");
    //lesson:mark
    config.put("fetch.min.bytes", minBytes);
    config.put("fetch.max.wait.ms", MAX_WAIT_MS);
    //lesson:end fetching
    var kitchen = new KafkaConsumer<String, String>(config);
    try {
      // Start at the order, and join no group, so that the clock measures little but the fetch.
      var partition = new TopicPartition("orders", order.partition());
      kitchen.assign(List.of(partition));
      kitchen.seek(partition, order.offset());
      long start = System.nanoTime();
      //lesson:begin fetching
      var records = kitchen.poll(POLL_TIMEOUT);
      while (records.isEmpty()) {
        records = kitchen.poll(POLL_TIMEOUT);
      }
      //lesson:end fetching
      long waitedMs = Duration.ofNanos(System.nanoTime() - start).toMillis();
      String when = waitedMs < MAX_WAIT_MS ? "before" : "after";
      for (var record : records) {
        System.out.printf(
            "min bytes %s: kitchen gets %s %s max wait is up%n", minBytes, record.value(), when);
      }
    } finally {
      // The client has already sent its next fetch, and a plain close() would wait for the answer.
      kitchen.close(CloseOptions.timeout(Duration.ZERO));
    }
  }

  static Properties tillConfig() {
    var config = new Properties();
    config.put("bootstrap.servers", BROKERS);
    config.put("client.id", "till");
    config.put("key.serializer", StringSerializer.class);
    config.put("value.serializer", StringSerializer.class);
    config.put("max.block.ms", 15_000); // how long to wait if no broker is running
    return config;
  }

  static Properties consumerConfig(String name) {
    var config = new Properties();
    config.put("bootstrap.servers", BROKERS);
    config.put("client.id", name);
    config.put("key.deserializer", StringDeserializer.class);
    config.put("value.deserializer", StringDeserializer.class);
    config.put("auto.offset.reset", "earliest"); // a new reader starts at the oldest record
    return config;
  }

  public static void main(String[] args) throws InterruptedException {
    try {
      run();
    } catch (ExecutionException | KafkaException error) {
      System.err.println(error.getMessage());
      System.err.println("Is the broker running at " + BROKERS + "?");
      System.exit(1);
    }
  }
}
