// With acks=all, a leader refuses orders while fewer replicas are in sync than the topic's
// min.insync.replicas. klog serve is a single broker, so a fault rule stands in for the
// missing followers: the rule refuses every order after the first.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve --fault Produce,error=NOT_ENOUGH_REPLICAS,after=1
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Replicas.java

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

public class Replicas {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");

  static void run() throws InterruptedException {
    var config = tillConfig();
    // Only for this demo: give up after three retries. A real till keeps the default,
    // so that its orders wait for a follower to come back.
    config.put("retries", 3);
    //lesson:begin replicas
    //lesson:mark
    config.put("acks", "all");
    //lesson:end replicas
    try (var till = new KafkaProducer<String, String>(config)) {
      till.partitionsFor("orders"); // fails if no broker is running
      send(till, "tea");
      send(till, "soup");
    }
  }

  static void send(Producer<String, String> till, String order) throws InterruptedException {
    //lesson:begin replicas
    var ack = till.send(
        new ProducerRecord<>("orders", order));
    try {
      reportSuccess(order, ack.get().offset());
    } catch (ExecutionException error) {
      reportFailure(order, error.getCause());
    }
    //lesson:end replicas
  }

  static void reportSuccess(String order, long offset) {
    System.out.println(order + " is acknowledged at offset " + offset);
  }

  static void reportFailure(String order, Throwable error) {
    System.out.println(order + " fails with " + error.getClass().getSimpleName());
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
