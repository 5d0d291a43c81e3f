// The till sends three orders. The kitchen reads them, and then the accounts office reads the
// same orders, because reading removes nothing from a log.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Readers.java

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

public class Readers {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
  static final List<String> ORDERS = List.of("tea", "rice", "soup");

  static void run() throws ExecutionException, InterruptedException {
    try (var till = new KafkaProducer<String, String>(tillConfig())) {
      for (String order : ORDERS) {
        // get() waits for the broker's ack, and throws an exception if the order fails.
        //lesson:begin readers
        till.send(new ProducerRecord<>("orders", order))
            .get();
        //lesson:end readers
      }
    }
    read("kitchen");
    read("accounts");
  }

  // A real consumer polls for as long as it runs. This consumer stops after three orders.
  static void read(String name) {
    var config = consumerConfig(name);
    config.put("group.id", name); // each reader has a group of its own
    try (var consumer = new KafkaConsumer<String, String>(config)) {
      int count = 0;
      //lesson:begin readers
      consumer.subscribe(List.of("orders"));
      while (count < ORDERS.size()) {
        //lesson:mark
        var records = consumer.poll(POLL_TIMEOUT);
        for (var record : records) {
          process(name, record);
          count++;
        }
      }
      //lesson:end readers
    }
  }

  static void process(String name, ConsumerRecord<String, String> record) {
    System.out.println(name + " reads " + record.value() + " at offset " + record.offset());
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
