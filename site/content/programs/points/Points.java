// An idempotent consumer. It gives each customer the points for an order once, however often the
// order arrives. The order's id and its points are saved in one transaction, in the file points.db.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   mvn -q dependency:copy -Dartifact=org.xerial:sqlite-jdbc:3.54.1.0
//   java -cp "target/dependency/*" Points.java
//
// That sends some example orders, and counts them. With the argument "service", the program sends
// nothing, and reads the topic "orders" until you stop it. Several copies can run at once.

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

  static final String DATABASE =
      "jdbc:sqlite:points.db"
          + "?busy_timeout=30000" // how long to wait for a lock
          + "&synchronous=EXTRA"; // a commit survives a power cut

  // You may delete an id from "counted" only when its order can never arrive again.
  static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE IF NOT EXISTS counted (order_id TEXT PRIMARY KEY)",
          "CREATE TABLE IF NOT EXISTS points (customer TEXT PRIMARY KEY, total BIGINT NOT NULL)");

  // The insert is also the check. After a separate SELECT, another copy could count an order first.
  //lesson:begin points
  static final String SAVE_ID = """
      INSERT INTO counted VALUES (?)
      ON CONFLICT DO NOTHING""";
  //lesson:end points
  static final String ADD_POINTS = """
      INSERT INTO points VALUES (?, ?)
      ON CONFLICT (customer) DO UPDATE SET total = points.total + excluded.total""";

  record Order(String id, String customer, long price) {}

  // Counts orders until it has read limit records. If one fails, it commits nothing more.
  static void consume(Connection db, long limit) throws SQLException, ParseException {
    var closed = new CompletableFuture<Void>();
    try (var consumer = new KafkaConsumer<String, String>(consumerConfig())) {
      // Stop in good order on Ctrl-C and SIGTERM, so that the consumer leaves its group at once.
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        consumer.wakeup();
        closed.join();
      }));
      consumer.subscribe(List.of("orders"));
      long handled = 0;
      while (handled < limit) {
        var records = consumer.poll(Duration.ofSeconds(1));
        for (var record : records) {
          handle(db, parse(record));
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

  static void handle(Connection db, Order order) throws SQLException {
    if (award(db, order.id(), order.customer(), order.price())) {
      System.out.printf(
          "order %s gives %s %s points%n", order.id(), order.customer(), order.price());
    } else {
      System.out.printf("order %s is already counted%n", order.id());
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

  // Reads "id,customer,price". To go on after a bad record, send it to a dead-letter topic.
  static Order parse(ConsumerRecord<String, String> record) throws ParseException {
    String[] fields = Objects.toString(record.value(), "").split(",", -1);
    if (fields.length != 3 || !fields[2].matches("-?\\d{1,18}")) {
      String place = "offset " + record.offset() + " of orders-" + record.partition();
      String message = "The record at " + place + " is not an order such as 17,gold,40.";
      throw new ParseException(message, 0);
    }
    return new Order(fields[0], fields[1], Long.parseLong(fields[2]));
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

  static Properties consumerConfig() {
    var config = new Properties();
    config.put("bootstrap.servers", BROKERS);
    config.put("group.id", "points");
    config.put("enable.auto.commit", false);
    config.put("auto.offset.reset", "earliest"); // a new group starts at the oldest record
    config.put("isolation.level", "read_committed"); // skip the orders of aborted transactions
    config.put("key.deserializer", StringDeserializer.class);
    config.put("value.deserializer", StringDeserializer.class);
    return config;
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
    consume(db, EXAMPLES.size());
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
        case "service" -> consume(db, Long.MAX_VALUE);
        default -> fail("usage: Points.java [service]");
      }
    } catch (ExecutionException | KafkaException failure) {
      fail(failure.getMessage() + "\nIs the broker running at " + BROKERS + "?");
    } catch (SQLException | ParseException failure) {
      fail(failure.getMessage());
    }
  }

  static void fail(String message) {
    System.err.println(message);
    System.exit(1);
  }
}
