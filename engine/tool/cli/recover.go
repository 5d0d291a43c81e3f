package cli

import (
	"errors"
	"io/fs"

	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/tool/internal/cliargs"
)

var salvagedShape = shape{"salvaged", "", []named{{"segments", ": segments ", false},
	{"batches", ", batches ", false}, {"nextOffset", ", next offset ", false},
	{"skippedBytes", ", skipped bytes ", false}, {"lostOffsets", ", lost offsets ", true}}}

// recover runs the recover command. It returns why it failed, or "".
func (env Env) recover(w cliargs.Args, out *report) string {
	t, err := env.target(w.Paths[0])
	if err != nil {
		return describe(t, err)
	}
	if w.On("accept-loss") {
		return acceptLoss(t, w.On("dry-run"), out)
	}
	if root := inspect.ListRoot(t); root != nil && len(root.Faults) > 0 {
		return root.Faults[0].Reason
	} else if root != nil {
		return t.Label + " is a data directory: specify one of its partition directories"
	}
	if dir, ok := w.Value("salvage"); ok {
		return env.salvage(t, dir, w, out)
	}
	dry, force := w.On("dry-run"), w.On("force")
	r, err := inspect.Repair(t, inspect.RepairOptions{DryRun: dry, Force: force,
		CutIntactBatches: force, Gap: out.Gap, Partition: true, Details: out})
	refused := errors.Is(err, segment.ErrIntactBatches)
	if err == nil || dry && refused {
		out.repaired(&r, dry, r.File != t.Label, refused)
	}
	return describe(t, err) + hintAfter(err, t.Label, &r)
}

// hintAfter says what the user can do after the repair of target has returned err, or "".
func hintAfter(err error, target string, r *inspect.RepairReport) string {
	notALog := errors.Is(err, inspect.ErrNotALog) || errors.Is(err, segment.ErrOldFormat)
	switch {
	case errors.Is(err, segment.ErrIntactBatches):
		return "; " + repairhint.SalvageOrCut(target)
	case errors.Is(err, inspect.ErrOutcome):
		return " (use --salvage DIR, which writes a lost ABORT marker again if it can, " +
			"or --force to truncate it anyway)"
	case notALog && r.Behind.Batches > 0 && !r.KRaft:
		return "; nothing was changed; its intact batches would be lost: " +
			repairhint.SalvageOrCut(target)
	case notALog:
		return "; nothing was changed (use --force to truncate it anyway)"
	case target == "-" && errors.Is(err, fs.ErrNotExist):
		return "; recover cannot read standard input"
	}
	return ""
}

func (r *report) repaired(p *inspect.RepairReport, dry, wholePartition, needsForce bool) {
	r.told(&recovered, p.File, p.Batches, p.Kept, p.Dropped, p.NextOffset, p.Good, p.Older, p.Later)
	would := ""
	if dry {
		would = "would be "
	}
	switch {
	case p.Dropped == 0:
		r.field("result", "; ", "nothing to cut")
	case needsForce:
		r.field("result", "; ", "would be cut only with --force")
	default:
		r.field("result", "; ", would+"cut")
	}
	if p.Cut != "" {
		r.field("cut", ", and saved in ", p.Cut)
		r.done = "; " + p.File + " was truncated, and its tail is saved in " + p.Cut
	}
	if p.Reason != "" {
		r.field("reason", "; ", p.Reason)
	}
	if p.Preallocated {
		r.number("preallocatedBytes", "", p.Dropped)
	}
	if p.Behind.Batches > 0 {
		r.number("behindPos", "\n  intact after the damage: from byte ", p.Behind.Pos)
		r.number("behindFirstOffset", ", offsets ", p.Behind.FirstOffset)
		r.number("behindLastOffset", "..", p.Behind.LastOffset)
	}
	if p.Misplaced > 0 {
		r.number("misplacedBehind", "\n  batches after the damage with a valid CRC but out of order: ",
			p.Misplaced)
	}
	if p.Undecodable > 0 {
		r.number("undecodable", "\n  batches with bad records, which only --salvage removes: ",
			p.Undecodable)
	}
	if p.IndexedOffset > 0 {
		r.number("indexedOffset", "\n  the log may have lost its tail: an index referred to offset ",
			p.IndexedOffset)
	}
	if wholePartition && p.Older > 0 && !r.json {
		r.say("\n  the older segments' indexes were checked; klog verify also checks their batches")
	}
	r.list("rebuilt", "\n  "+would+"rebuilt: ", p.Rebuilt)
	r.list("setAside", "\n  "+would+"set aside as NAME.cut: ", p.SetAside)
	r.shut()
}

func (env Env) salvage(t *inspect.Target, dir string, w cliargs.Args, out *report) string {
	dst, err := env.target(dir)
	if err != nil {
		return describe(dst, err)
	}
	o := inspect.SalvageOptions{DryRun: w.On("dry-run"), Force: w.On("force")}
	r, err := inspect.Salvage(t, dst, o, out)
	if err != nil {
		text, _ := retold(dst.Label, dst.Name, err)
		if errors.Is(err, inspect.ErrOutcome) {
			text += " (add --force to accept the outcomes on the transaction lines)"
		}
		return describe(t, errors.New(text))
	}
	result := "would be written"
	if !o.DryRun {
		result, out.done = "written", "; "+dst.Label+" was written"
	}
	out.handled = true
	out.told(&salvagedShape, dst.Label, r.Segments, r.Batches, r.NextOffset, r.SkippedBytes,
		r.LostOffsets)
	out.field("result", "; ", result)
	out.shut()
	return ""
}

var acceptedShape = shape{"accepted", "", []named{{"nextOffset", ": next offset ", false}}}

func acceptLoss(t *inspect.Target, dry bool, out *report) string {
	labels, err := inspect.AcceptLoss(t, dry)
	result := "would get an empty log"
	if !dry {
		result = "has an empty log, so new records reuse the lost offsets"
	}
	for _, label := range labels {
		out.told(&acceptedShape, label, 0)
		out.field("result", "; ", result)
		out.shut()
	}
	if err == nil && len(labels) == 0 {
		out.Note(t.Label, "no partition is missing")
	}
	return describe(t, err)
}
