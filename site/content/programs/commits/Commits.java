// The kitchen polls, cooks, and then commits its offset. The first time, it crashes before the
// commit, so the restarted kitchen cooks two orders again.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Commits.java

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Commits {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
  static final List<String> ORDERS = List.of("tea", "rice", "soup");

  // This exception stands in for a crash of the kitchen's program.
  static class Crash extends Exception {
    private static final long serialVersionUID = 1;
  }

  static void run() throws ExecutionException, InterruptedException {
    try (var till = new KafkaProducer<String, String>(tillConfig())) {
      for (String order : ORDERS) {
        till.send(new ProducerRecord<>("orders", order)).get();
      }
    }
    runKitchen("soup");
    runKitchen(null);
  }

  // Cooks three orders, unless the kitchen gets the order crashAt.
  static void runKitchen(String crashAt) {
    System.out.println("kitchen starts");
    var config = consumerConfig("kitchen");
    config.put("group.id", "kitchen");
    //lesson:begin commits
    config.put("enable.auto.commit", false);
    //lesson:end commits
    try (var kitchen = new KafkaConsumer<String, String>(config)) {
      kitchen.subscribe(List.of("orders"));
      int cooked = 0;
      //lesson:begin commits
      while (cooked < ORDERS.size()) {
        var records = kitchen.poll(POLL_TIMEOUT);
        for (var record : records) {
          cook(record, crashAt);
          cooked++;
        }
        if (!records.isEmpty()) {
          //lesson:mark
          kitchen.commitSync();
        }
      }
      //lesson:end commits
      for (var committed : kitchen.committed(kitchen.assignment()).values()) {
        System.out.println("kitchen has committed offset " + committed.offset());
      }
    } catch (Crash crash) {
      System.out.println("kitchen crashes");
    }
  }

  static void cook(ConsumerRecord<String, String> record, String crashAt) throws Crash {
    if (record.value().equals(crashAt)) {
      throw new Crash();
    }
    System.out.println("kitchen cooks " + record.value() + " at offset " + record.offset());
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
