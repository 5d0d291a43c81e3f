// The broker refuses every order, as if the till had no permission to write. With acks=1 and
// acks=all the till gets the error. With acks=0 the till never finds out.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve --fault Produce,error=TOPIC_AUTHORIZATION_FAILED
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Acks.java

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;

public class Acks {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");

  static void run() throws ExecutionException, InterruptedException {
    //lesson:begin acks
    send("tea", "0");
    send("rice", "1");
    send("soup", "all");
    //lesson:end acks
  }

  static void send(String order, String acks) throws ExecutionException, InterruptedException {
    //lesson:begin acks
    var config = tillConfig();
    //lesson:mark
    config.put("acks", acks);
    //lesson:end acks
    try (var till = new KafkaProducer<String, String>(config)) {
      //lesson:begin acks
      till.send(new ProducerRecord<>("orders", order))
          .get();
      //lesson:end acks
      System.out.println("acks=" + acks + ": " + order + " gets no error");
    } catch (ExecutionException error) {
      if (!(error.getCause() instanceof TopicAuthorizationException)) {
        throw error;
      }
      String reason = error.getCause().getClass().getSimpleName();
      System.out.println("acks=" + acks + ": " + order + " fails with " + reason);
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
