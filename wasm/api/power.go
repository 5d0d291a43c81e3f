package api

import (
	"errors"

	"kaenlog/engine/cli"
	"kaenlog/engine/demo"
	"kaenlog/engine/power"
)

// powerSpec has the options of powerCut.
var powerSpec = demo.Spec{Flags: []demo.Flag{
	demo.AcksFlag(""),
	{Name: "syncFirst", JSON: "syncFirst", Kind: demo.KindBool, Default: "true"},
	{Name: "cut", JSON: "cut", Kind: demo.KindChoice, Default: string(power.Answer),
		Choices: stationNames()},
}}

func stationNames() string {
	names := ""
	for _, station := range power.Stations() {
		names += "|" + string(station)
	}
	return names[1:]
}

// powerCut lets the power fail while a produce request is under way, and gives what is left of
// its batch and what the producer believes, as JSON on one line:
//
//	{"acks":1,"syncFirst":false,"cut":"answer","belief":"written",
//	 "states":273,"whole":1,"gone":1,"torn":271,"earlier":273,"batchBytes":111,
//	 "events":[{"step":1,"type":"frame-read","correlationId":1,"pos":0,"size":187}]}
//
// Options are "acks" (0, 1 or all; 1 when it is absent), "syncFirst" (true or false; true) and
// "cut", the name of a station ("answer"); of one given twice the last counts.
//
// Errors: *Error with code invalid-option, and with code failed when the engine fails.
func powerCut(given []demo.Set) ([]byte, error) {
	v, err := powerSpec.Read(given)
	if err != nil {
		return nil, errorOf(powerSpec, err)
	}
	o, err := power.Run(power.Setup{Acks: int16(v.Int("acks")), SyncFirst: v.Bool("syncFirst"),
		Cut: power.Station(v["cut"])})
	if wrong, ok := errors.AsType[*power.SetupError](err); ok {
		err = &demo.FlagError{Field: wrong.Field, JSON: wrong.Field, Found: wrong.Found,
			Allowed: wrong.Allowed}
	}
	if err != nil {
		return nil, errorOf(powerSpec, err)
	}
	return cli.AppendObject(nil, "acks", int(o.Acks), "syncFirst", o.SyncFirst, "cut", string(o.Cut),
		"belief", string(o.Belief), "states", o.States, "whole", o.Whole, "gone", o.Gone,
		"torn", o.Torn, "earlier", o.Earlier, "batchBytes", o.BatchBytes,
		"events", cli.AppendEvents(nil, o.Events)), nil
}
