package recording

// attemptKey begins each attempt in the recording of a case whose values vary from run to run.
const attemptKey = "attempt"

// AddAttempt appends the facts of one more run.
func (f *Facts) AddAttempt(attempt Facts) {
	f.Add(attemptKey, len(f.Attempts())+1)
	*f = append(*f, attempt...)
}

// Attempts returns the facts of each run. Facts without an attempt's number are one run.
func (f Facts) Attempts() (attempts []Facts) {
	for _, fact := range f {
		if fact.Key == attemptKey || attempts == nil {
			attempts = append(attempts, nil)
		}
		if fact.Key != attemptKey {
			last := &attempts[len(attempts)-1]
			*last = append(*last, fact)
		}
	}
	return attempts
}
