// The till sends each order with its table as the key. Orders with the same key go to the same
// partition, so they stay in order.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve --partitions 3
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Keys.java

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

public class Keys {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");

  static void run() throws ExecutionException, InterruptedException {
    try (var till = new KafkaProducer<String, String>(tillConfig())) {
      //lesson:begin keys
      send(till, "table1", "tea");
      send(till, "table2", "rice");
      send(till, "table1", "soup");
      //lesson:end keys
    }
  }

  static void send(Producer<String, String> till, String key, String order)
      throws ExecutionException, InterruptedException {
    //lesson:begin keys
    var record =
        //lesson:mark
        new ProducerRecord<>("orders", key, order);
    RecordMetadata ack = till.send(record).get();
    int partition = ack.partition();
    //lesson:end keys
    System.out.println(
        key + " orders " + order + ": partition " + partition + ", offset " + ack.offset());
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
