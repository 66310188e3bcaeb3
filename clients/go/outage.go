package kanban

import (
	"errors"
	"fmt"
	"net"
	"sync"
	"time"
)

const outageRepeat = 5 * time.Second

type outageError struct{ error }

func (e outageError) Unwrap() error { return errors.Unwrap(e.error) }

// Outage returns the error of a handler whose remote system is unreachable. It formats like [fmt.Errorf], and takes effect also when wrapped.
// The client calls the handler again until it succeeds, and later kanban wait in order. These calls do not count as failed attempts.
// aionctl explain and the web page show the first 200 characters.
func Outage(format string, values ...any) error {
	return outageError{fmt.Errorf(format, values...)}
}

// outageReason returns the reason for the outage, or "" if err is not an outage.
func outageReason(err error) string {
	var outage outageError
	switch {
	case !errors.As(err, &outage):
		return ""
	case outage.Error() == "":
		return "the remote system is unreachable"
	}
	return outage.Error()
}

// outageHint returns a sentence for the reason of a dead letter if err is a network error, or else "".
func outageHint(err error) string {
	if network := (*net.OpError)(nil); errors.As(err, &network) {
		return ". To wait for the remote system instead, return kanban.Outage"
	}
	return ""
}

// outageReporter tells AION that the handler waits for its remote system. A timer repeats the report, because a single attempt may block
// for longer than a report stays valid. Only the holder of the receiver's handling lock calls report and end.
type outageReporter struct {
	progress *progress

	mu     sync.Mutex
	reason string // empty without an outage
	timer  *time.Timer
}

// report starts an outage, or updates its reason. Only the start is logged.
func (o *outageReporter) report(work *Work, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	starts := o.reason == ""
	o.reason = outageReason(err)
	if starts {
		work.Log.Warn(fmt.Sprintf("kanban %s of flow %s waits for a remote system:\n%s", work.ID, work.Flow, stackTrace(err)))
		o.send()
		o.timer = time.AfterFunc(outageRepeat, o.repeat)
	}
}

// end ends the outage, if there is one.
func (o *outageReporter) end(log *Logger) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.reason != "" {
		o.reason = ""
		o.timer.Stop()
		o.send()
		log.Info("the wait for the remote system has ended")
	}
}

func (o *outageReporter) repeat() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.reason != "" {
		o.send()
		o.timer.Reset(outageRepeat)
	}
}

func (o *outageReporter) send() { o.progress.send(trail{id: "outage", flow: "outage"}, 0, o.reason) }
