// The broker drops every second ack: first the ack for the rice, and then the ack for the
// soup. The client retries both orders by itself. The idempotent till's rice is stored once,
// and the other till's soup is stored twice.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve --fault Produce,drop-response,every=2
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Idempotence.java

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Idempotence {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  static void run() throws ExecutionException, InterruptedException {
    runTill(true, "tea", "rice");
    runTill(false, "soup");
    readLog();
  }

  static void runTill(boolean idempotent, String... orders)
      throws ExecutionException, InterruptedException {
    String mode = idempotent ? "idempotence on" : "idempotence off";
    //lesson:begin idempotence
    var config = tillConfig();
    //lesson:mark
    config.put("enable.idempotence", idempotent);
    try (Producer<String, String> till =
        new KafkaProducer<>(config)) {
      for (String order : orders) {
        var ack = till.send(
            new ProducerRecord<>("orders", order));
        report(mode, order, ack.get().offset());
      }
    }
    //lesson:end idempotence
  }

  static void report(String mode, String order, long offset) {
    System.out.println(mode + ": " + order + " is acknowledged at offset " + offset);
  }

  // Reads the topic's only partition from its start to its present end.
  static void readLog() {
    try (var kitchen = new KafkaConsumer<String, String>(consumerConfig("kitchen"))) {
      var partition = new TopicPartition("orders", 0);
      kitchen.assign(List.of(partition));
      long end = kitchen.endOffsets(List.of(partition)).get(partition);
      while (kitchen.position(partition) < end) {
        for (var record : kitchen.poll(POLL_TIMEOUT)) {
          System.out.println("kitchen reads " + record.value() + " at offset " + record.offset());
        }
      }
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
