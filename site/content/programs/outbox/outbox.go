// A transactional outbox. The shop saves each order and a row in the table "outbox" in one
// transaction, in the file shop.db. The relay sends those rows to the topic "orders", and deletes
// each one after its ack. An order can reach the topic twice, but it cannot be lost.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve
//	go get modernc.org/sqlite@v1.64.0
//	go run outbox.go
//
// That takes three example orders, and then sends them. At work, the two halves run side by side.
// With the argument "shop", the program reads lines such as 17,gold,40 from standard input, and
// needs no broker. With "relay", it sends until you stop it. Run only one relay.
package main

import (
	"bufio"
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	_ "modernc.org/sqlite"
)

var brokers = cmp.Or(os.Getenv("BOOTSTRAP_SERVERS"), "127.0.0.1:9092")

const examples = "17,gold,40\n12,blue,30\n14,gold,50\n"

// orderPattern matches an id, a customer and a price.
var orderPattern = regexp.MustCompile(`^([^,\s]+),([^,\s]+),([0-9]{1,9})$`)

const database = "shop.db" +
	"?_pragma=busy_timeout(30000)" + // how long to wait for a lock
	"&_pragma=synchronous(EXTRA)" // a commit survives a power cut

const schema = `
	CREATE TABLE IF NOT EXISTS orders (
		id TEXT PRIMARY KEY, customer TEXT NOT NULL, price BIGINT NOT NULL);
	CREATE TABLE IF NOT EXISTS outbox (
		id INTEGER PRIMARY KEY AUTOINCREMENT, key TEXT NOT NULL, value TEXT NOT NULL);`

const (
	saveOrder   = "INSERT INTO orders VALUES (?, ?, ?) ON CONFLICT DO NOTHING"
	addToOutbox = "INSERT INTO outbox (key, value) VALUES (?, ?)"
	oldestRow   = "SELECT id, key, value FROM outbox ORDER BY id LIMIT 1"
	deleteRow   = "DELETE FROM outbox WHERE id = ?"
)

type order struct {
	id, customer string
	price        int64
}

// shop saves and confirms each order. A customer who gets no answer can send the same id again.
func shop(db *sql.DB, input io.Reader) error {
	lines := bufio.NewScanner(input)
	for lines.Scan() {
		line := strings.TrimSpace(lines.Text())
		match := orderPattern.FindStringSubmatch(line)
		if match == nil {
			fmt.Fprintf(os.Stderr, "%q is not an order such as 17,gold,40\n", line)
			continue
		}
		price, _ := strconv.ParseInt(match[3], 10, 64) // it has only digits
		o := order{match[1], match[2], price}
		isNew, err := save(db, o)
		if err != nil {
			return err
		}
		if isNew {
			fmt.Printf("order %s is confirmed\n", o.id)
		} else {
			fmt.Printf("order %s is already confirmed\n", o.id)
		}
	}
	return lines.Err()
}

// save saves an order with its record, and reports whether it was new.
func save(db *sql.DB, o order) (bool, error) {
	row := []any{o.id, o.customer, o.price}
	// The customer is the key, so that one customer's orders stay in sequence in one partition.
	key := o.customer
	value := fmt.Sprintf("%s,%s,%d", o.id, o.customer, o.price)
	//lesson:begin outbox
	tx, err := db.Begin()
	//lesson:end outbox
	if err != nil {
		return false, err
	}
	defer tx.Rollback() // does nothing after Commit
	//lesson:begin outbox
	saved, err := update(tx, saveOrder, row...)
	//lesson:end outbox
	if err != nil || saved == 0 {
		return false, err
	}
	//lesson:begin outbox
	_, err = update(tx, addToOutbox, key, value)
	if err != nil {
		return false, err
	}
	return true, tx.Commit()
	//lesson:end outbox
}

// relay sends for ever. It is safe to stop at any moment, since a row stays until it has its ack.
func relay(ctx context.Context, db *sql.DB) error {
	fmt.Println("watching the outbox; stop with Ctrl-C")
	for {
		// After a failure, start with a new producer: some errors leave the old one unusable.
		producer, err := newProducer()
		if err != nil {
			return err
		}
		for err == nil {
			err = sendAll(ctx, db, producer)
			time.Sleep(100 * time.Millisecond)
		}
		producer.Close()
		fmt.Fprintln(os.Stderr, "the relay failed, and will try again:", err)
		time.Sleep(time.Second)
	}
}

// sendAll empties the outbox. It sends one row at a time, so a row that fails is never overtaken.
func sendAll(ctx context.Context, db *sql.DB, producer *kgo.Client) error {
	for {
		var rowID int64
		var key, value string
		err := db.QueryRow(oldestRow).Scan(&rowID, &key, &value)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		if err != nil {
			return err
		}
		record := kgo.KeyStringRecord(key, value)
		//lesson:begin outbox
		//lesson:mark
		result := producer.ProduceSync(ctx, record)
		if result.FirstErr() != nil {
			return result.FirstErr()
		}
		_, err = db.Exec(deleteRow, rowID)
		//lesson:end outbox
		if err != nil {
			return err
		}
		fmt.Println(value, "is in the topic")
	}
}

// newProducer relies on this client's defaults of acks=all and idempotence.
func newProducer() (*kgo.Client, error) {
	return kgo.NewClient(
		kgo.SeedBrokers(strings.Split(brokers, ",")...),
		kgo.DefaultProduceTopic("orders"),
		kgo.AllowAutoTopicCreation(),
		// Without both of these, a send can wait in silence for ever.
		kgo.RecordDeliveryTimeout(15*time.Second),
		kgo.AllowIdempotentProduceCancellation(),
	)
}

// update runs a statement, and returns how many rows it has changed.
func update(tx *sql.Tx, statement string, values ...any) (int64, error) {
	result, err := tx.Exec(statement, values...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

func demo(ctx context.Context, db *sql.DB) error {
	err := shop(db, strings.NewReader(examples))
	if err != nil {
		return err
	}
	producer, err := newProducer()
	if err != nil {
		return err
	}
	defer producer.Close()
	err = sendAll(ctx, db, producer)
	if err != nil {
		return fmt.Errorf("%w\nIs the broker running at %s?", err, brokers)
	}
	fmt.Println("the outbox is empty")
	return nil
}

func run(ctx context.Context, command string) error {
	db, err := sql.Open("sqlite", database)
	if err != nil {
		return err
	}
	defer db.Close()
	_, err = db.Exec(schema)
	if err != nil {
		return err
	}
	switch command {
	case "":
		return demo(ctx, db)
	case "shop":
		return shop(db, os.Stdin)
	case "relay":
		return relay(ctx, db)
	}
	return errors.New("usage: outbox [shop | relay]")
}

func main() {
	err := run(context.Background(), strings.Join(os.Args[1:], " "))
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
