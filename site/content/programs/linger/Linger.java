// Sending an order only puts it in a batch in the till's memory. This till lets a batch wait
// for 30 seconds, far longer than a real till would. A flush sends the batch at once, and a
// callback then reports the result of each order.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Linger.java

import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

public class Linger {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final List<String> ORDERS = List.of("tea", "rice", "soup");

  static void run() throws InterruptedException {
    var config = tillConfig();
    //lesson:begin linger
    //lesson:mark
    config.put("linger.ms", 30_000);
    //lesson:end linger
    try (var till = new KafkaProducer<String, String>(config)) {
      till.partitionsFor("orders"); // fails if no broker is running
      //lesson:begin linger
      for (String order : ORDERS) {
        till.send(
            new ProducerRecord<>("orders", order),
            (ack, error) -> report(order, ack, error));
      }
      //lesson:end linger
      System.out.println("till has handed three orders to the client");
      Thread.sleep(1000);
      System.out.println("till flushes, one second later");
      //lesson:begin linger
      till.flush();
      //lesson:end linger
    }
  }

  // The client calls this method on its own thread, so the method must be quick.
  // flush() throws no exception for an order that fails: the error arrives here.
  static void report(String order, RecordMetadata ack, Exception error) {
    if (error != null) {
      System.err.println("callback: " + order + " fails with " + error);
      return;
    }
    System.out.println("callback: " + order + " is acknowledged at offset " + ack.offset());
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
    } catch (KafkaException error) {
      System.err.println(error.getMessage());
      System.err.println("Is the broker running at " + BROKERS + "?");
      System.exit(1);
    }
  }
}
