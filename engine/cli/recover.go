package cli

import (
	"errors"
	"io/fs"

	"kaenlog/engine/inspect"
	"kaenlog/engine/internal/cliargs"
	"kaenlog/engine/segment"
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
	if inspect.ListRoot(t) != nil {
		return t.Label + " is a data directory: specify one of its partition directories"
	}
	if dir, ok := w.Value("salvage"); ok {
		return env.salvage(t, dir, w, out)
	}
	dry := w.On("dry-run")
	r, err := inspect.Repair(t, inspect.RepairOptions{DryRun: dry, Force: w.On("force"),
		Gap: out.Gap, Partition: true, Details: out})
	hint := ""
	switch {
	case err == nil:
		out.repaired(&r, dry, r.File != t.Label)
	case errors.Is(err, inspect.ErrNotALog), errors.Is(err, segment.ErrOldFormat):
		hint = "; nothing was changed (use --force to truncate it anyway)"
		if r.Behind.Batches > 0 && !r.KRaft {
			hint = "; nothing was changed (use --salvage DIR to copy the intact batches, " +
				"or --force to truncate it anyway)"
		}
	case t.Label == "-" && errors.Is(err, fs.ErrNotExist):
		hint = "; recover cannot read standard input"
	}
	return describe(t, err) + hint
}

func (r *report) repaired(p *inspect.RepairReport, dry, wholePartition bool) {
	r.told(&recovered, p.File, p.Batches, p.Kept, p.Dropped, p.NextOffset, p.Good, p.Older, p.Later)
	would := ""
	if dry {
		would = "would be "
	}
	if p.Dropped == 0 {
		r.field("result", "; ", "nothing to cut")
	} else {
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
		if dry && !r.json && !p.KRaft {
			r.say("; use --salvage DIR to keep them")
		}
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
