package kanban

import (
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	timerHeader = "aion-timer"
	// The wall clock fires a timer this long after its due time, to allow for kanban that are still in transit.
	timerGracePeriod = time.Second
	// The interval at which the clock is checked.
	timerPollInterval = 200 * time.Millisecond
)

// newLocalKanban creates an empty kanban that did not come from a queue. It represents a timer call, or stands in for the original input
// when stored outputs are resent.
func (r *receiver) newLocalKanban(id, flow string, headers amqp.Table) *held {
	d := amqp.Delivery{ContentType: jsonType, MessageId: id, CorrelationId: flow, AppId: r.env.Service, Headers: headers, Body: []byte("{}")}
	// Mark it as redelivered (repeated) until this process has committed a record, because the next timer may be what crashed the previous
	// process.
	return &held{trail: readTrail(d, r.settings.Now()), message: d, repeated: !r.stored.hasCommitted, local: true}
}

// commit stores the state changes together with the outputs, if the handler has used the state or was called by a timer (k.local). The
// times entered and left are when the handler started and returned.
func (r *receiver) commit(k *held, work *Work, entered, left time.Time) error {
	if work.state == nil && !k.local {
		return nil
	}
	changes, err := work.changes(k.local)
	if err != nil {
		return err
	}
	if !k.local {
		changes.Handled = k.id
	}
	changes.Unsent = &unsent{k.id, k.flow, k.traceparent, entered.UnixMicro(), left.UnixMicro(), []storedOutput{}}
	for _, output := range work.outputs {
		changes.Unsent.Outputs = append(changes.Unsent.Outputs, storedOutput{output.key, string(output.body)})
	}
	if err := r.stored.commit(changes); err != nil {
		return err
	}
	k.stored = true
	r.watchClock()
	return nil
}

// sent records that this kanban's outputs are confirmed, so that the next process does not resend them.
func (r *receiver) sent(k *held) {
	if k.stored {
		r.stored.note(record{Sent: k.id})
	}
}

// catchUp resends one kanban's stored outputs, or else fires one timer that is due by until (epoch milliseconds). It returns false if there
// was nothing to do.
func (r *receiver) catchUp(until int64) bool {
	if r.isStopping() {
		return false
	}
	if len(r.unsent) > 0 {
		oldest := r.unsent[0]
		r.unsent = r.unsent[1:]
		outputs := make([]finished, len(oldest.Outputs))
		for i, output := range oldest.Outputs {
			outputs[i] = finished{key: output.Key, body: []byte(output.Body)}
		}
		k := r.newLocalKanban(oldest.ID, oldest.Flow, amqp.Table{"traceparent": oldest.Traceparent})
		k.stored = true
		r.publish(k, outputs, time.UnixMicro(oldest.Entered), time.UnixMicro(oldest.Left))
		return true
	}
	due, found := r.stored.due(until)
	if found {
		r.handleMarked(r.newLocalKanban(due.id, due.id, amqp.Table{timerHeader: due.name}))
	}
	return found
}

// pending reports whether there are stored outputs to resend, or timers.
func (r *receiver) pending() bool { return len(r.unsent) > 0 || len(r.stored.sortedTimers) > 0 }

// watchClock starts the goroutine that fires timers by the wall clock, if any work is pending. It does nothing in a dry run (Trial).
func (r *receiver) watchClock() {
	if r.watching || r.env.Trial || !r.pending() {
		return
	}
	r.watching = true
	go func() {
		for r.wait(timerPollInterval); !r.isStopping(); r.wait(timerPollInterval) {
			// This channel is the lock that allows one handler call at a time.
			r.handling <- struct{}{}
			for r.isIdle() && r.catchUp(r.settings.Now().Add(-timerGracePeriod).UnixMilli()) {
				continue
			}
			<-r.handling
		}
	}()
}

// isIdle reports whether the queue has been idle for at least timerGracePeriod.
func (r *receiver) isIdle() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	// r.sub is the queue's subscription, and r.window holds the unacknowledged kanban.
	return r.sub != nil && len(r.window.all) == 0 && time.Since(r.lastActive) >= timerGracePeriod
}
