// An idempotent consumer. It gives each customer the points for an order once, however often the
// order arrives. The order's id and its points are saved in one transaction, in the file points.db.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve
//	go get modernc.org/sqlite@v1.64.0
//	go run points.go
//
// That sends some example orders, and counts them. With the argument "service", the program sends
// nothing, and reads the topic "orders" until you stop it. Several copies can run at once.
package main

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"os"
	"os/signal"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	_ "modernc.org/sqlite"
)

var brokers = cmp.Or(os.Getenv("BOOTSTRAP_SERVERS"), "127.0.0.1:9092")

var examples = []string{"17,gold,40", "12,blue,30", "17,gold,40", "14,gold,50"}

// orderPattern matches an id, a customer and a price.
var orderPattern = regexp.MustCompile(`^([^,\s]+),([^,\s]+),([0-9]{1,9})$`)

const database = "points.db" +
	"?_pragma=busy_timeout(30000)" + // how long to wait for a lock
	"&_pragma=synchronous(EXTRA)" // a commit survives a power cut

// You may delete an id from "counted" only when its order can never arrive again.
const schema = `
	CREATE TABLE IF NOT EXISTS counted (order_id TEXT PRIMARY KEY);
	CREATE TABLE IF NOT EXISTS points (customer TEXT PRIMARY KEY, total BIGINT NOT NULL);
	CREATE TABLE IF NOT EXISTS rejected (place TEXT NOT NULL, value TEXT NOT NULL);`

// The insert is also the check. After a separate SELECT, another copy could count the order first.

//lesson:begin points

const saveID = `INSERT INTO counted VALUES (?)
	ON CONFLICT DO NOTHING`

//lesson:end points

const addPoints = `INSERT INTO points VALUES (?, ?)
	ON CONFLICT (customer) DO UPDATE SET total = points.total + excluded.total`

type order struct {
	id, customer string
	price        int64
}

// consume counts orders until it has read limit records. If one fails, it commits nothing more.
func consume(ctx context.Context, db *sql.DB, group string, limit int64) error {
	consumer, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(brokers, ",")...),
		kgo.ConsumerGroup(group),
		kgo.ConsumeTopics("orders"),
		kgo.DisableAutoCommit(),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()), // skip the orders of aborted transactions
	)
	if err != nil {
		return err
	}
	defer consumer.Close()
	err = consumer.Ping(ctx)
	if err != nil {
		return unreachable(err)
	}
	for handled := int64(0); handled < limit; {
		fetches := consumer.PollRecords(ctx, 100)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		fetches.EachError(func(_ string, _ int32, err error) {
			fmt.Fprintln(os.Stderr, "the poll failed:", err)
		})
		for _, record := range fetches.Records() {
			err = handle(db, record)
			if err != nil {
				return err
			}
			handled++
		}
		commit(ctx, consumer)
	}
	return nil
}

func handle(db *sql.DB, record *kgo.Record) error {
	match := orderPattern.FindStringSubmatch(string(record.Value))
	if match == nil {
		return setAside(db, record)
	}
	price, _ := strconv.ParseInt(match[3], 10, 64) // it has only digits
	o := order{match[1], match[2], price}
	isNew, err := award(db, o)
	if err != nil {
		return err
	}
	if isNew {
		fmt.Printf("order %s gives %s %d points\n", o.id, o.customer, o.price)
	} else {
		fmt.Printf("order %s is already counted\n", o.id)
	}
	return nil
}

// award adds an order's points unless it is already counted, and reports whether it was new.
func award(db *sql.DB, o order) (bool, error) {
	row := []any{o.customer, o.price}
	//lesson:begin points
	tx, err := db.Begin()
	//lesson:end points
	if err != nil {
		return false, err
	}
	defer tx.Rollback() // does nothing after Commit
	//lesson:begin points
	saved, err := update(tx, saveID, o.id)
	//lesson:mark
	if err != nil || saved == 0 {
		return false, err
	}
	_, err = update(tx, addPoints, row...)
	if err != nil {
		return false, err
	}
	return true, tx.Commit()
	//lesson:end points
}

// commit commits the last poll. If that fails, as in a rebalance, its orders may just arrive again.
func commit(ctx context.Context, consumer *kgo.Client) {
	//lesson:begin points
	err := consumer.CommitUncommittedOffsets(ctx)
	//lesson:end points
	if err != nil {
		fmt.Fprintln(os.Stderr, "the commit failed:", err)
	}
}

// setAside saves a record that is no order. Trying it again would block its partition for ever.
func setAside(db *sql.DB, record *kgo.Record) error {
	place := fmt.Sprintf("offset %d of orders-%d", record.Offset, record.Partition)
	value := strings.ToValidUTF8(string(record.Value), "\uFFFD")
	_, err := db.Exec("INSERT INTO rejected VALUES (?, ?)", place, value)
	if err != nil {
		return err
	}
	fmt.Fprintln(os.Stderr, place, `is not an order, and is saved in the table "rejected"`)
	return nil
}

// update runs a statement, and returns how many rows it has changed.
func update(tx *sql.Tx, statement string, values ...any) (int64, error) {
	result, err := tx.Exec(statement, values...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

func unreachable(err error) error {
	return fmt.Errorf("%w\nIs the broker running at %s?", err, brokers)
}

func demo(ctx context.Context, db *sql.DB) error {
	err := sendExamples(ctx)
	if err != nil {
		return unreachable(err)
	}
	err = consume(ctx, db, "points-demo", int64(len(examples)))
	if err != nil {
		return err
	}
	rows, err := db.Query("SELECT customer, total FROM points ORDER BY customer")
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var customer string
		var total int64
		err = rows.Scan(&customer, &total)
		if err != nil {
			return err
		}
		fmt.Printf("%s has %d points\n", customer, total)
	}
	return rows.Err()
}

func sendExamples(ctx context.Context) error {
	shop, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(brokers, ",")...),
		kgo.DefaultProduceTopic("orders"),
		kgo.AllowAutoTopicCreation(),
		kgo.RecordDeliveryTimeout(15*time.Second), // how long to wait if no broker is running
	)
	if err != nil {
		return err
	}
	defer shop.Close()
	var records []*kgo.Record
	for _, example := range examples {
		records = append(records, kgo.StringRecord(example))
	}
	return shop.ProduceSync(ctx, records...).FirstErr()
}

func run(command string) error {
	// Stop in good order on Ctrl-C and SIGTERM, so that the consumer leaves its group at once.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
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
	case "service":
		fmt.Println("reading the topic; stop with Ctrl-C")
		return consume(ctx, db, "points", math.MaxInt64)
	}
	return errors.New("usage: points [service]")
}

func main() {
	err := run(strings.Join(os.Args[1:], " "))
	if err != nil && !errors.Is(err, context.Canceled) {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
