// After the first order, the broker holds back each ack for a minute. The till gives up on the
// rice and reports a timeout, although the rice is in the log.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve --fault Produce,delay=1m,after=1
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Timeouts.java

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

public class Timeouts {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  static void run() throws InterruptedException {
    var config = tillConfig();
    //lesson:begin timeouts
    config.put("request.timeout.ms", 3000);
    //lesson:mark
    config.put("delivery.timeout.ms", 5000);
    //lesson:end timeouts
    try (var till = new KafkaProducer<String, String>(config)) {
      till.partitionsFor("orders"); // fails if no broker is running
      send(till, "tea");
      send(till, "rice");
    }
    readLog();
  }

  static void send(Producer<String, String> till, String order) throws InterruptedException {
    //lesson:begin timeouts
    var ack = till.send(
        new ProducerRecord<>("orders", order));
    try {
      reportSuccess(order, ack.get().offset());
    } catch (ExecutionException error) {
      reportFailure(order, error.getCause());
    }
    //lesson:end timeouts
  }

  static void reportSuccess(String order, long offset) {
    System.out.println(order + " is acknowledged at offset " + offset);
  }

  static void reportFailure(String order, Throwable error) {
    System.out.println(order + " fails with " + error.getClass().getSimpleName());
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
    } catch (KafkaException error) {
      System.err.println(error.getMessage());
      System.err.println("Is the broker running at " + BROKERS + "?");
      System.exit(1);
    }
  }
}
