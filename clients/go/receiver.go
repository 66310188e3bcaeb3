package kanban

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	defaultAttempts = 5
	// How long a stop waits for the handler and for what it finished.
	stopLimit = 10 * time.Second
	// And then for a handler whose context has ended.
	lateLimit = 2 * time.Second
)

// receiver calls the handler for each kanban of the queue, in order, and acknowledges it when its outputs are confirmed;
// the handler goes on with the next one meanwhile.
type receiver struct {
	env      Environment
	settings Settings
	handler  Handler
	sender   *sender
	outputs  *outputSender
	receipts *receipts
	progress *progress
	outage   outageReporter
	marks    marks
	payloads *payloads
	log      *Logger
	link     *link

	handling chan struct{} // a lock: held by who is in the handler
	stopping chan struct{}
	ended    chan struct{}   // the connection is not made again any more
	ctx      context.Context // of the handler
	cancel   context.CancelFunc

	untilStop context.Context // ends when stopping is closed

	// For whoever holds handling.
	stored   *storedState
	unsent   []*unsent // of an earlier process: sent before anything else
	watching bool      // the clock

	mu      sync.Mutex
	sub     *subscription
	window  receiveWindow
	marked  string        // id of the repeated kanban in the handler
	stopped bool          // nothing is taken in any more
	parker  *sender       // of what is given up, made for the first one: a full "dead" must not hold up the outputs
	buried  chan struct{} // closed when the parker has the last one: "dead" gets them in order
	empty   chan struct{} // closed when stopped and nothing is in hand
	active  chan struct{} // something has come or was settled

	lastActive time.Time
}

func newReceiver(env Environment, settings Settings, handler Handler, o *outputSender, p *payloads, log *Logger) *receiver {
	r := &receiver{
		env: env, settings: settings, handler: handler, sender: o.sender, outputs: o, payloads: p, log: log,
		marks:    marks{filepath.Join(env.DataPath(), ".in-hand")},
		link:     &link{url: env.URL, name: env.name() + " receive", cluster: env.Cluster},
		handling: make(chan struct{}, 1),
		stopping: make(chan struct{}),
		ended:    make(chan struct{}),
		window:   newReceiveWindow(),
		empty:    make(chan struct{}),
		active:   make(chan struct{}, 1),
	}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	r.receipts = newReceipts(r)
	r.progress = &progress{env: env, sender: o.sender, now: settings.Now}
	r.outage.progress = r.progress
	untilStop, stop := context.WithCancel(context.Background())
	r.untilStop = untilStop
	go func() { <-r.stopping; stop() }()
	r.stored = newStoredState(&journal{path: filepath.Join(env.DataPath(), ".state", "journal"), log: log})
	r.unsent = append(r.unsent, r.stored.unsent...)
	r.watchClock()
	go r.run()
	return r
}

// run consumes the queue, on one channel after another; a queue that is not there yet is waited for.
func (r *receiver) run() {
	defer close(r.ended)
	var between pauses
	reported := ""
	for !r.isStopping() {
		err := r.consume(r.untilStop, func() {
			between.reset()
			if reported != "" {
				r.log.Info("reading queue " + r.env.Queue)
			}
			reported = ""
		})
		if why := reason(err); why != reported && !r.isStopping() {
			reported = why
			r.log.Warn("can't read queue " + r.env.Queue + ": " + why + "; trying again")
		}
		r.wait(between.next())
	}
}

func (r *receiver) consume(ctx context.Context, begun func()) error {
	channel, _, err := r.link.channel(ctx)
	if err != nil {
		return err
	}
	sub, err := subscribe(channel, r.env.Queue, r.env.prefetch(), r.payloads.freeAll)
	if err != nil {
		return err
	}
	r.mu.Lock()
	if r.stopped {
		r.mu.Unlock()
		return amqp.ErrClosed
	}
	r.sub, r.lastActive = sub, time.Now()
	r.mu.Unlock()
	begun()
	go sub.read(func(d amqp.Delivery) { r.received(sub, d) })
	go sub.acknowledge()
	select {
	case end := <-sub.ends:
		err = nil
		if end != nil {
			err = end
		}
	case <-sub.cancels:
		_ = channel.Close() // it is of no more use, and that it may be closed already is no error
		err = errors.New("the queue is gone")
	case <-r.stopping:
		return nil // close needs the channel
	}
	r.mu.Lock()
	if r.sub == sub {
		r.sub = nil
		close(sub.settlements)
	}
	r.mu.Unlock()
	return err
}

// received is called for one delivery of a channel after the other, but for those of a lost channel and of the one after
// it at the same time.
func (r *receiver) received(sub *subscription, d amqp.Delivery) {
	k := &held{
		trail: readTrail(d, r.settings.Now()), message: d, repeated: d.Redelivered, tags: []tag{{sub, d.DeliveryTag}},
	}
	if k.repeated {
		k.done = make(chan struct{}, 1)
	}
	r.mu.Lock()
	if r.stopped || r.sub != sub {
		r.mu.Unlock()
		return // it comes again
	}
	what := r.window.arrived(k)
	if what == handled {
		sub.settlements <- settlement{tags: []uint64{d.DeliveryTag}}
	}
	r.mu.Unlock()
	r.stir()
	if what != fresh {
		return
	}
	r.handling <- struct{}{}
	defer func() { <-r.handling }()
	if r.stored.handled.has(k.id) {
		r.settle(true, k)
		return
	}
	for r.pending() && r.catchUp(k.millis()) {
		continue
	}
	if r.env.Trial && d.Headers["aion-tick"] != nil {
		r.publish(k, nil, r.settings.Now(), r.settings.Now())
		return
	}
	r.handleMarked(k)
	if k.repeated {
		// If the next kanban crashes the process, this one must not come again.
		select {
		case <-k.done:
		case <-r.stopping:
		}
	}
}

func (r *receiver) handleMarked(k *held) {
	if !k.repeated || !k.named || r.isStopping() {
		r.handle(k)
		return
	}
	ended := r.marks.begin(k.id)
	r.mark(k.id)
	defer func() {
		r.mark("")
		r.marks.end(k.id)
	}()
	if ended >= r.settings.Attempts {
		r.giveUp(k, fmt.Sprintf("the process of %s ended %d times while it handled this kanban", r.env.name(), ended))
		return
	}
	r.handle(k)
}

func (r *receiver) handle(k *held) {
	log := r.log.about(k.id, k.flow)
	var between, outagePauses pauses
	ctx, failures := r.ctx, 0
	for attempt := 1; !r.isStopping(); attempt++ {
		if attempt > 1 {
			r.env.createDataPath() // it may have been deleted; a first attempt saves the system call
		}
		// Read anew for each attempt, since a handler may change what it is given.
		kanban, foreign, err := decode(k.message.ContentType, k.message.Body)
		if err != nil {
			r.giveUp(k, err.Error())
			return
		}
		work := newWork(r.env, kanban, k.trail, log, r.settings.Now)
		work.read, work.body, work.entries = r.payloads.read, k.message.Body, r.stored.entries
		work.Attempt, work.Repeated, work.Foreign = attempt, k.repeated, foreign
		work.tell = func(done float64, text string) { r.progress.tell(k.trail, done, text) }
		entered := r.settings.Now()
		err = call(ctx, r.handler, work)
		left := r.settings.Now()
		if outageReason(err) != "" && !r.isStopping() {
			r.marks.end(k.id) // a kill or a power cut during the wait must not count against this kanban
			r.outage.report(work, err)
			r.wait(outagePauses.next())
			ctx = r.untilStop // the next attempt probably waits for a timeout, and a stop must not wait with it
			continue
		}
		r.outage.end(log)
		ctx = r.ctx
		failures++
		if err == nil {
			err = r.payloads.write(r.ctx, work.outputs)
		}
		if err == nil && r.ctx.Err() == nil {
			err = r.commit(k, work, entered, left)
		}
		switch {
		case err == nil && r.ctx.Err() == nil:
			k.frees = toFree(work.came, work.passed)
			r.publish(k, work.outputs, entered, left)
			return
		case r.isStopping():
			// Neither counted nor given up: it comes again.
		case final(err, failures, r.settings.Attempts) != "":
			if rejected := (*GivenUp)(nil); !errors.As(err, &rejected) {
				log.Error(fmt.Sprintf("the handler failed on kanban %s of flow %s:\n%s", k.id, k.flow, stackTrace(err)))
			}
			r.giveUp(k, final(err, failures, r.settings.Attempts))
			return
		default:
			pause := between.next()
			log.Warn(fmt.Sprintf("the handler of %s failed, attempt %d of %d, next in %d ms: %v",
				r.env.name(), failures, r.settings.Attempts, pause.Milliseconds(), err))
			r.wait(pause)
		}
	}
	r.outage.end(log)
	r.release(k)
}

func newWork(env Environment, kanban Kanban, t trail, log *Logger, now func() time.Time) *Work {
	env.place(&kanban)
	work := &Work{
		Kanban: kanban, ID: t.id, Flow: t.flow, Parents: t.parents, Sender: t.sender,
		Traceparent: traceContext(t.id, t.flow, t.traceparent), Log: log, env: env, now: now,
		came: receivedPayloads(kanban.Metadata), Timer: t.timer, trail: t,
	}
	if len(work.came) > 0 {
		work.passed = map[Reference]bool{}
	}
	return work
}
