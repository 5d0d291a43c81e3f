// The till writes each order and its bill in one transaction. It aborts the tea and commits
// the rice. A read_uncommitted consumer gets both orders, and a read_committed consumer gets
// only the rice.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Transactions.java

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Transactions {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  static void run() throws ExecutionException, InterruptedException {
    var config = tillConfig();
    //lesson:begin transactions
    config.put("transactional.id", "till-1");
    //lesson:end transactions
    // Any error ends this program. The coordinator aborts an open transaction when it times out,
    // or when the till next calls initTransactions(). A till that carries on must abort first.
    try (var till = new KafkaProducer<String, String>(config)) {
      till.initTransactions();
      sell(till, "tea", false);
      sell(till, "rice", true);
    }
    readLog("read_uncommitted");
    readLog("read_committed");
  }

  static void sell(Producer<String, String> till, String order, boolean paid)
      throws ExecutionException, InterruptedException {
    //lesson:begin transactions
    till.beginTransaction();
    send(till, "orders", order);
    send(till, "bills", "bill for " + order);
    if (paid) {
      //lesson:mark
      till.commitTransaction();
    } else {
      till.abortTransaction();
    }
    //lesson:end transactions
    String outcome = paid ? "committed" : "aborted";
    System.out.println("till has " + outcome + " " + order + " and its bill");
  }

  // Waits for the ack, so that the tea is in the log before the abort.
  static void send(Producer<String, String> till, String topic, String value)
      throws ExecutionException, InterruptedException {
    till.send(new ProducerRecord<>(topic, value)).get();
  }

  // Reads the orders up to the rice, which is the last order.
  static void readLog(String level) {
    //lesson:begin transactions
    var config = consumerConfig("kitchen");
    //lesson:mark
    config.put("isolation.level", level);
    //lesson:end transactions
    config.put("group.id", level);
    try (var kitchen = new KafkaConsumer<String, String>(config)) {
      kitchen.subscribe(List.of("orders"));
      while (true) {
        for (var record : kitchen.poll(POLL_TIMEOUT)) {
          System.out.println(level + " gets " + record.value() + " at offset " + record.offset());
          if (record.value().equals("rice")) {
            return;
          }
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
