package kanban

import (
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	timerHeader = "aion-timer"
	// The clock calls a timer so much later, for a kanban that is still on its way.
	timerSlack = time.Second
	// Between two looks at the clock.
	timerTick = 200 * time.Millisecond
)

// local is an empty kanban that is in no queue: the call of a timer, or the parent of stored outputs.
func (r *receiver) local(id, flow string, headers amqp.Table) *held {
	d := amqp.Delivery{ContentType: jsonType, MessageId: id, CorrelationId: flow, AppId: r.env.Service, Headers: headers, Body: []byte("{}")}
	// Until this process has committed something, the next timer may be what ended the process before it.
	return &held{trail: readTrail(d, r.settings.Now()), message: d, repeated: !r.stored.committed, local: true}
}

// commit stores the changes with the outputs, if the handler has used the state.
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

// sent notes that the next process need not send the outputs of this kanban again.
func (r *receiver) sent(k *held) {
	if k.stored {
		r.stored.note(record{Sent: k.id})
	}
}

// catchUp sends stored outputs, or else calls one timer that is due by these milliseconds since the epoch. false: there is neither.
func (r *receiver) catchUp(until int64) bool {
	if r.isStopping() {
		return false
	}
	if len(r.unsent) > 0 {
		first := r.unsent[0]
		r.unsent = r.unsent[1:]
		outputs := make([]finished, len(first.Outputs))
		for i, output := range first.Outputs {
			outputs[i] = finished{key: output.Key, body: []byte(output.Body)}
		}
		k := r.local(first.ID, first.Flow, amqp.Table{"traceparent": first.Traceparent})
		k.stored = true
		r.publish(k, outputs, time.UnixMicro(first.Entered), time.UnixMicro(first.Left))
		return true
	}
	due, found := r.stored.due(until)
	if found {
		r.handleMarked(r.local(due.id, due.id, amqp.Table{timerHeader: due.name}))
	}
	return found
}

func (r *receiver) pending() bool { return len(r.unsent) > 0 || len(r.stored.byTime) > 0 }

// watchClock lets the clock call timers from now on, if there are any.
func (r *receiver) watchClock() {
	if r.watching || r.env.Trial || !r.pending() {
		return
	}
	r.watching = true
	go func() {
		for r.wait(timerTick); !r.isStopping(); r.wait(timerTick) {
			r.handling <- struct{}{}
			for r.isQuiet() && r.catchUp(r.settings.Now().Add(-timerSlack).UnixMilli()) {
				continue
			}
			<-r.handling
		}
	}()
}

// isQuiet is whether the queue has been empty for a while.
func (r *receiver) isQuiet() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.sub != nil && len(r.window.all) == 0 && time.Since(r.lastActive) >= timerSlack
}
