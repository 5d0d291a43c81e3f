package event

import (
	"strings"

	"kaenlog/engine/kerr"
)

// Role is a kind of Actor.
type Role string

// The roles.
const (
	ProducerRole    Role = "producer"
	ConsumerRole    Role = "consumer"
	BrokerRole      Role = "broker"
	CoordinatorRole Role = "coordinator"
)

// Actor is one end of a Message. The coordinator has no name.
type Actor struct {
	Role Role
	Name string
}

// Fate is what the network does with a Message.
type Fate int

// The fates.
const (
	Delivered   Fate = iota
	Dropped          // on purpose
	Unreachable      // the addressee is down, or has given up waiting for it
	Delayed          // it stays in the network until the driver delivers it
)

func (a Actor) String() string { return strings.TrimSpace(string(a.Role) + " " + a.Name) }

// Message is a request or a response crossing the network. It comes before the events that it
// causes at the addressee.
type Message struct {
	ID       int
	Request  int // the one that a response answers; 0 for a request
	Held     int // of a request that arrives late: the same request when it was Delayed
	From, To Actor
	Fate     Fate

	// Body has the same type for a request and its response, which adds the outcome: Produce,
	// InitProducerID, Metadata, Fetch, ReplicaFetch, TxnMessage, or a message of a group.
	Body any
}

// Parked is a broker or the coordinator keeping a request waiting, with its body so far.
type Parked struct{ Request Message }

// TimedOut is a producer having had no response for request.timeout.ms.
type TimedOut struct{ MessageID int }

// Break is why a client's connection has ended.
type Break int

// The breaks.
const (
	Unbroken       Break = iota
	Reset                // the broker has closed it, or its process has ended
	RequestTimeout       // the client has closed it after request.timeout.ms
	ConnectRefused       // the machine is on, but no broker listens
	ConnectTimeout       // the machine is silent
)

// The events of a client's network in Kafka mode.
type (
	// Disconnected is a client losing a connection, or failing to make one. Further failures are not
	// reported until it has connected again.
	Disconnected struct {
		Client   Actor
		Broker   string
		Why      Break
		Requests int // that were in flight, and fail
	}

	// StillDisconnected reports that a later attempt to connect has failed in another way.
	StillDisconnected struct{ Disconnected }

	// Metadata is the Body of a client asking who leads. It is reported only if it is dropped, or if
	// LeaderLearned follows.
	Metadata struct{ Topics []string }

	// LeaderLearned is a client hearing of a newer leader epoch of the Event's partition.
	LeaderLearned struct {
		Client Actor
		From   string // the broker that says so
		Leader string // "" for none
		Epoch  int32
		First  bool // it knew nothing of the partition
		Hint   bool // it came with an error, and not in a Metadata response
	}

	// FaultsChanged is a fault rule being set or, if Rule is "", all being lifted.
	FaultsChanged struct{ Rule string }

	// FaultInjected is a fault rule acting on a request. It has one of the four actions.
	FaultInjected struct {
		Client, To                Actor
		API                       string
		DropRequest, DropResponse bool
		DelayMs                   int64
		Err                       kerr.Code
	}
)

// FollowerFetched is the Event's replica getting a response from its leader, even an empty one. An
// idle cluster has these too, so they are reported only on request, and only the metrics read them.
type FollowerFetched struct{}

// State is how far a request has come.
type State int

// The states of a request.
const (
	Lost    State = iota // it reached no broker, or the broker went down without a result
	Pending              // the broker waits for replicas, or for records
	Done                 // the broker has a result, whether or not the client learns it
)

// Failure is an error with its message. The zero value is none.
type Failure struct {
	Err    kerr.Code
	Reason string
}

// FailureOf describes an error, which may be nil.
func FailureOf(err error) Failure {
	if err == nil {
		return Failure{}
	}
	return Failure{kerr.CodeOf(err), err.Error()}
}
