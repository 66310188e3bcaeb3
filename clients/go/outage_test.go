package kanban

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"
)

// These tests cover handler failures. An Outage means that a remote system is unreachable, so the kanban (message) is
// retried indefinitely. final(err, attempt, maxAttempts) returns the dead-letter reason, or "" for a retry. On a real
// RabbitMQ, b.start runs a handler, b.put sends it a kanban with the given id, and b.next(b.after) reads its next
// output.

// opaqueError wraps a cause without naming it in its message.
type opaqueError struct{ cause error }

func (opaqueError) Error() string   { return "no stock" }
func (e opaqueError) Unwrap() error { return e.cause }

func TestReasonNamesTheRootCauseOnce(t *testing.T) {
	root := errors.New("locked")
	for _, err := range []error{opaqueError{root}, fmt.Errorf("no stock: %w", root)} {
		if reason := final(err, 5, 5); strings.Count(reason, "locked") != 1 {
			t.Error(reason)
		}
	}
	// For a network error, the reason also suggests returning an Outage.
	if reason := final(opaqueError{&net.OpError{Op: "dial", Err: root}}, 5, 5); !strings.Contains(reason, "kanban.Outage") {
		t.Error(reason)
	}
}

func TestWrappedOutageIsNeverDeadLettered(t *testing.T) {
	if reason := final(opaqueError{Outage("")}, 9, 5); reason != "" {
		t.Error(reason)
	}
}

func TestStackOfAPanicIsLoggedOnce(t *testing.T) {
	b := newBroker(t)
	// This handler panics inside strings.Repeat.
	_, log := b.start(b.environment(), indentNegative)
	b.put("one", nil)
	b.eventually("the stack", func() bool { return strings.Contains(log.String(), "the handler failed on kanban one of") })
	if count := strings.Count(log.String(), "strings.Repeat("); count != 1 {
		t.Errorf("%d stacks in %s", count, log)
	}
}

func TestStopCancelsABlockedAttemptOfAnOutage(t *testing.T) {
	b := newBroker(t)
	blocked := make(chan struct{})
	client, _ := b.start(b.environment(), func(ctx context.Context, work *Work) error {
		if work.Attempt > 1 {
			close(blocked)
			<-ctx.Done()
		}
		return Outage("no database")
	})
	b.put("one", nil)
	<-blocked
	start := time.Now()
	client.Close()
	// stopLimit is how long Close normally waits for a handler.
	if time.Since(start) >= stopLimit {
		t.Error("the stop waited for the handler")
	}
	b.eventually("the kanban in its queue", func() bool { return b.ready() == 1 })
}

func TestDataFolderIsRecreatedAfterDeletion(t *testing.T) {
	b := newBroker(t)
	env := b.environment()
	// The handler deletes its data folder, and outputs the attempt's number as the connection key.
	b.start(env, func(_ context.Context, work *Work) error {
		if err := os.Remove(work.env.DataPath()); err != nil {
			return err
		}
		return work.Finish(Kanban{ConnectionKey: fmt.Sprint(work.Attempt)})
	})
	// The first attempt of kanban "2" fails because the folder is gone. The retry finds it recreated.
	for _, attempt := range []string{"1", "2"} {
		b.put(attempt, nil)
		if _, k := b.next(b.after); k.ConnectionKey != attempt {
			t.Errorf("attempt %s instead of %s", k.ConnectionKey, attempt)
		}
	}
}
