// Two kitchens join the consumer group "cooks", and the group divides three partitions between
// them. In a real shop, each kitchen would be a separate process.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve --partitions 3
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Groups.java

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

public class Groups {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  static final class Kitchen implements ConsumerRebalanceListener, AutoCloseable {
    final String name;
    final Consumer<String, String> consumer;
    List<TopicPartition> owned; // null until a rebalance has finished

    Kitchen(String name) {
      System.out.println(name + " opens");
      this.name = name;
      var config = consumerConfig(name);
      //lesson:begin groups
      //lesson:mark
      config.put("group.id", "cooks");
      consumer = new KafkaConsumer<>(config);
      consumer.subscribe(List.of("orders"), this);
      //lesson:end groups
    }

    // The client calls these two methods from inside poll().
    //lesson:begin groups
    @Override
    public void onPartitionsAssigned(
        Collection<TopicPartition> partitions) {
      owned = List.copyOf(partitions);
    }
    //lesson:end groups

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      owned = null; // by default, a member gives up all its partitions in a rebalance
    }

    @Override
    public void close() {
      consumer.close();
    }
  }

  static void run() {
    try (var first = new Kitchen("kitchen-1")) {
      first.consumer.partitionsFor("orders", Duration.ofSeconds(15)); // fails without a broker
      showOwners(List.of(first));
      try (var second = new Kitchen("kitchen-2")) {
        showOwners(List.of(first, second));
      }
    }
  }

  // Polls until the rebalance has finished for every kitchen, and prints the result.
  static void showOwners(List<Kitchen> kitchens) {
    while (kitchens.stream().anyMatch(kitchen -> kitchen.owned == null)) {
      for (var kitchen : kitchens) {
        for (var record : kitchen.consumer.poll(POLL_TIMEOUT)) {
          System.out.println(kitchen.name + " cooks " + record.value());
        }
      }
    }
    for (var kitchen : kitchens) {
      var labels = kitchen.owned.stream().map(owned -> "P" + owned.partition()).sorted().toList();
      System.out.println(kitchen.name + " owns " + String.join(" ", labels));
    }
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

  public static void main(String[] args) {
    try {
      run();
    } catch (KafkaException error) {
      System.err.println(error.getMessage());
      System.err.println("Is the broker running at " + BROKERS + "?");
      System.exit(1);
    }
  }
}
