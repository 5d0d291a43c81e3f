// An idempotent consumer. It gives each customer the points for an order once, however often the
// order arrives. The order's id and its points are saved in one transaction, in the file points.db.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   mvn -q dependency:copy -Dartifact=org.xerial:sqlite-jdbc:3.55.0.0
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Points.java
//
// That sends some example orders, and counts them. With the argument "service", the program sends
// nothing, and reads the topic "orders" until you stop it. Several copies can run at once.

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Points {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final List<String> EXAMPLES =
      List.of("17,gold,40", "12,blue,30", "17,gold,40", "14,gold,50");

  // An id, a customer and a price.
  static final Pattern ORDER = Pattern.compile("([^,\\s]+),([^,\\s]+),([0-9]{1,9})");

  static final String DATABASE =
      "jdbc:sqlite:points.db"
          + "?busy_timeout=30000" // how long to wait for a lock
          + "&synchronous=EXTRA"; // a commit survives a power cut

  // You may delete an id from "counted" only when its order can never arrive again.
  static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE IF NOT EXISTS counted (order_id TEXT PRIMARY KEY)",
          "CREATE TABLE IF NOT EXISTS points (customer TEXT PRIMARY KEY, total BIGINT NOT NULL)",
          "CREATE TABLE IF NOT EXISTS rejected (place TEXT NOT NULL, value TEXT NOT NULL)");

  // The insert is also the check. After a separate SELECT, another copy could count an order first.
  //lesson:begin points
  static final String SAVE_ID = """
      INSERT INTO counted VALUES (?)
      ON CONFLICT DO NOTHING""";
  //lesson:end points
  static final String ADD_POINTS = """
      INSERT INTO points VALUES (?, ?)
      ON CONFLICT (customer) DO UPDATE SET total = points.total + excluded.total""";
  static final String SET_ASIDE = "INSERT INTO rejected VALUES (?, ?)";

  // Counts orders until it has read limit records. If one fails, it commits nothing more.
  static void consume(Connection db, String group, long limit) throws SQLException {
    var closed = new CompletableFuture<Void>();
    try (var consumer = new KafkaConsumer<String, String>(consumerConfig(group))) {
      // Stop in good order on Ctrl-C and SIGTERM, so that the consumer leaves its group at once.
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        consumer.wakeup();
        closed.join();
      }));
      consumer.listTopics(Duration.ofSeconds(15)); // fails if no broker is running
      consumer.subscribe(List.of("orders"));
      long handled = 0;
      while (handled < limit) {
        var records = consumer.poll(Duration.ofSeconds(1));
        for (var record : records) {
          handle(db, record);
        }
        if (!records.isEmpty()) {
          commit(consumer);
        }
        handled += records.count();
      }
    } catch (WakeupException stop) {
      // The shutdown hook has interrupted a poll or a commit.
    } finally {
      closed.complete(null);
    }
  }

  static void handle(Connection db, ConsumerRecord<String, String> record) throws SQLException {
    String value = Objects.toString(record.value(), "");
    var order = ORDER.matcher(value);
    if (!order.matches()) {
      setAside(db, "offset " + record.offset() + " of orders-" + record.partition(), value);
      return;
    }
    String id = order.group(1);
    String customer = order.group(2);
    long price = Long.parseLong(order.group(3));
    if (award(db, id, customer, price)) {
      System.out.println("order " + id + " gives " + customer + " " + price + " points");
    } else {
      System.out.println("order " + id + " is already counted");
    }
  }

  // Adds an order's points unless it is already counted, and returns whether it was new.
  static boolean award(Connection db, String id, String customer, long price) throws SQLException {
    try {
      //lesson:begin points
      db.setAutoCommit(false);
      int saved = update(db, SAVE_ID, id);
      //lesson:mark
      if (saved == 1) {
        update(db, ADD_POINTS, customer, price);
      }
      db.commit();
      //lesson:end points
      return saved == 1;
    } catch (Throwable failure) {
      db.rollback();
      throw failure;
    } finally {
      db.setAutoCommit(true);
    }
  }

  // Commits the last poll. If that fails, as in a rebalance, its orders may just arrive again.
  static void commit(Consumer<String, String> consumer) {
    try {
      //lesson:begin points
      consumer.commitSync();
      //lesson:end points
    } catch (CommitFailedException | RebalanceInProgressException | TimeoutException failure) {
      System.err.println("the commit failed: " + failure.getMessage());
    }
  }

  // Saves a record that is no order. Trying it again would block its partition for ever.
  static void setAside(Connection db, String place, String value) throws SQLException {
    update(db, SET_ASIDE, place, value);
    System.err.println(place + " is not an order, and is saved in the table \"rejected\"");
  }

  // Runs a statement, and returns how many rows it has changed.
  static int update(Connection db, String sql, Object... values) throws SQLException {
    try (var statement = db.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }

  static Properties consumerConfig(String group) {
    var config = new Properties();
    config.put("bootstrap.servers", BROKERS);
    config.put("group.id", group);
    config.put("enable.auto.commit", false);
    config.put("auto.offset.reset", "earliest"); // a new group starts at the oldest record
    config.put("isolation.level", "read_committed"); // skip the orders of aborted transactions
    config.put("key.deserializer", StringDeserializer.class);
    config.put("value.deserializer", StringDeserializer.class);
    return config;
  }

  static void service(Connection db) throws SQLException {
    System.out.println("reading the topic; stop with Ctrl-C");
    consume(db, "points", Long.MAX_VALUE);
  }

  static void demo(Connection db) throws Exception {
    var config = new Properties();
    config.put("bootstrap.servers", BROKERS);
    config.put("max.block.ms", 15_000); // how long to wait if no broker is running
    try (var shop = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (String order : EXAMPLES) {
        shop.send(new ProducerRecord<>("orders", order)).get();
      }
    }
    consume(db, "points-demo", EXAMPLES.size());
    try (var query = db.prepareStatement("SELECT customer, total FROM points ORDER BY customer");
        var rows = query.executeQuery()) {
      while (rows.next()) {
        System.out.println(rows.getString(1) + " has " + rows.getLong(2) + " points");
      }
    }
  }

  public static void main(String[] args) throws Exception {
    try (var db = DriverManager.getConnection(DATABASE)) {
      for (String table : SCHEMA) {
        update(db, table);
      }
      switch (String.join(" ", args)) {
        case "" -> demo(db);
        case "service" -> service(db);
        default -> fail("usage: Points.java [service]");
      }
    } catch (ExecutionException | KafkaException failure) {
      fail(failure.getMessage() + "\nIs the broker running at " + BROKERS + "?");
    } catch (SQLException failure) {
      fail(failure.getMessage());
    }
  }

  static void fail(String message) {
    System.err.println(message);
    System.exit(1);
  }
}
