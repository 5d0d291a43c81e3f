package sim

// NowMs returns the time.
func (c *Cluster) NowMs() int64 { return c.nowMs }

// Advance moves the clock from one timer to the next, and then to untilMs. At each timer it calls
// run, which must call fire. It stops early if run returns an error, or the cluster is Exhausted.
func (c *Cluster) Advance(untilMs int64, run func(fire func() error) error) error {
	for c.timers.hasDue(untilMs) && !c.Exhausted() {
		atMs, fire := c.timers.pop()
		c.nowMs = max(c.nowMs, atMs)
		if err := run(fire); err != nil {
			return err
		}
	}
	if !c.Exhausted() {
		c.nowMs = untilMs
	}
	return nil
}

// After calls a function once, when the clock has advanced by so much.
func (c *Cluster) After(ms int64, fire func() error) {
	c.timers.once(c.nowMs+ms, fire)
}
