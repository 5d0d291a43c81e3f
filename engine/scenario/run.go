package scenario

import "kaenlog/engine/internal/play/syntax"

// command is one parsed line.
type command = syntax.Command

// runners has the function that runs each command of the language.
var runners = map[string]func(*Session, *command) *Error{
	"config":    (*Session).configure,
	"producer":  (*Session).startProducer,
	"send":      (*Session).send,
	"delete":    (*Session).send,
	"resend":    (*Session).resend,
	"fetch":     (*Session).fetch,
	"lookup":    (*Session).lookup,
	"consumer":  (*Session).startConsumer,
	"poll":      withConsumer((*Session).poll),
	"process":   withConsumer((*Session).process),
	"commit":    withConsumer((*Session).commit),
	"fsync":     (*Session).fsync,
	"roll":      (*Session).roll,
	"retain":    (*Session).retain,
	"compact":   (*Session).compact,
	"wait":      (*Session).wait,
	"crash":     (*Session).crash,
	"tear":      (*Session).tear,
	"flip":      (*Session).flip,
	"restart":   (*Session).restart,
	"replicate": (*Session).replicate,
	"isolate":   (*Session).isolate,
	"heal":      (*Session).heal,
	"elect":     (*Session).elect,
	"show":      (*Session).show,
	"expect":    (*Session).expect,
}
