// A transactional outbox. The shop saves each order and a row in the table "outbox" in one
// transaction, in the file shop.db. The relay sends those rows to the topic "orders", and deletes
// each one after its ack. An order can reach the topic twice, but it cannot be lost.
//
// Start a fresh broker, and then run this program in another terminal:
//
//   klog serve
//   mvn -q dependency:copy -Dartifact=org.xerial:sqlite-jdbc:3.55.0.0
//   java --enable-native-access=ALL-UNNAMED -cp "target/dependency/*" Outbox.java
//
// That takes three example orders, and then sends them. At work, the two halves run side by side.
// With the argument "shop", the program reads lines such as 17,gold,40 from standard input, and
// needs no broker. With "relay", it sends until you stop it. Run only one relay.

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.Scanner;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

public class Outbox {
  static final String BROKERS = System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092");
  static final String EXAMPLES = "17,gold,40\n12,blue,30\n14,gold,50\n";

  // An id, a customer and a price.
  static final Pattern ORDER = Pattern.compile("([^,\\s]+),([^,\\s]+),([0-9]{1,9})");

  static final String DATABASE =
      "jdbc:sqlite:shop.db"
          + "?busy_timeout=30000" // how long to wait for a lock
          + "&synchronous=EXTRA"; // a commit survives a power cut

  static final List<String> SCHEMA =
      List.of(
          """
          CREATE TABLE IF NOT EXISTS orders (
            id TEXT PRIMARY KEY, customer TEXT NOT NULL, price BIGINT NOT NULL)""",
          """
          CREATE TABLE IF NOT EXISTS outbox (
            id INTEGER PRIMARY KEY AUTOINCREMENT, key TEXT NOT NULL, value TEXT NOT NULL)""");

  static final String SAVE_ORDER = "INSERT INTO orders VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
  static final String ADD_TO_OUTBOX = "INSERT INTO outbox (key, value) VALUES (?, ?)";
  static final String OLDEST_ROW = "SELECT id, key, value FROM outbox ORDER BY id LIMIT 1";
  static final String DELETE_ROW = "DELETE FROM outbox WHERE id = ?";

  record Order(String id, String customer, long price) {}

  record Row(long id, String key, String value) {}

  // Saves and confirms each order. A customer who gets no answer can send the same id again.
  static void shop(Connection db, Scanner lines) throws SQLException {
    while (lines.hasNextLine()) {
      String line = lines.nextLine().strip();
      var match = ORDER.matcher(line);
      if (!match.matches()) {
        System.err.println("\"" + line + "\" is not an order such as 17,gold,40");
        continue;
      }
      var order = new Order(match.group(1), match.group(2), Long.parseLong(match.group(3)));
      String outcome = save(db, order) ? "confirmed" : "already confirmed";
      System.out.println("order " + order.id() + " is " + outcome);
    }
  }

  // Saves an order with its record, and returns whether it was new.
  static boolean save(Connection db, Order order) throws SQLException {
    Object[] columns = {order.id(), order.customer(), order.price()};
    // The customer is the key, so that one customer's orders stay in sequence in one partition.
    String key = order.customer();
    String value = order.id() + "," + order.customer() + "," + order.price();
    try {
      //lesson:begin outbox
      db.setAutoCommit(false);
      int saved = update(db, SAVE_ORDER, columns);
      if (saved == 1) {
        update(db, ADD_TO_OUTBOX, key, value);
      }
      db.commit();
      //lesson:end outbox
      return saved == 1;
    } catch (Throwable failure) {
      db.rollback();
      throw failure;
    } finally {
      db.setAutoCommit(true);
    }
  }

  // Sends for ever. It is safe to stop at any moment, since a row stays until it has its ack.
  static void relay(Connection db) throws InterruptedException {
    System.out.println("watching the outbox; stop with Ctrl-C");
    while (true) {
      // After a failure, start with a new producer: some errors leave the old one unusable.
      try (var producer = newProducer()) {
        while (true) {
          sendAll(db, producer);
          Thread.sleep(100);
        }
      } catch (ExecutionException | KafkaException | SQLException failure) {
        System.err.println("the relay failed, and will try again: " + failure.getMessage());
        Thread.sleep(1000);
      }
    }
  }

  // Empties the outbox. It sends one row at a time, so a row that fails is never overtaken.
  static void sendAll(Connection db, Producer<String, String> producer)
      throws SQLException, ExecutionException, InterruptedException {
    for (Row row = oldestRow(db); row != null; row = oldestRow(db)) {
      var record = new ProducerRecord<>("orders", row.key(), row.value());
      // send() only queues the record. get() waits for the ack, and throws if the send has failed.
      //lesson:begin outbox
      //lesson:mark
      producer.send(record).get();
      update(db, DELETE_ROW, row.id());
      //lesson:end outbox
      System.out.println(row.value() + " is in the topic");
    }
  }

  // Returns null if the outbox is empty.
  static Row oldestRow(Connection db) throws SQLException {
    try (var query = db.prepareStatement(OLDEST_ROW);
        var rows = query.executeQuery()) {
      return rows.next() ? new Row(rows.getLong(1), rows.getString(2), rows.getString(3)) : null;
    }
  }

  // Relies on this client's defaults of acks=all and idempotence.
  static Producer<String, String> newProducer() {
    var config = new Properties();
    config.put("bootstrap.servers", BROKERS);
    config.put("max.block.ms", 15_000); // how long to wait if no broker is running
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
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

  static void demo(Connection db) throws Exception {
    shop(db, new Scanner(EXAMPLES));
    try (var producer = newProducer()) {
      sendAll(db, producer);
    }
    System.out.println("the outbox is empty");
  }

  public static void main(String[] args) throws Exception {
    try (var db = DriverManager.getConnection(DATABASE)) {
      for (String table : SCHEMA) {
        update(db, table);
      }
      switch (String.join(" ", args)) {
        case "" -> demo(db);
        case "shop" -> shop(db, new Scanner(System.in, StandardCharsets.UTF_8));
        case "relay" -> relay(db);
        default -> fail("usage: Outbox.java [shop | relay]");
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
