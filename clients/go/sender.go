package kanban

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// ErrNotConfirmed is the end of what RabbitMQ had not confirmed when the client was closed: it may have arrived or not.
var ErrNotConfirmed = errors.New("the client is closed, and RabbitMQ had not confirmed it; it may have arrived or not")

// When a node of a cluster dies, RabbitMQ may never confirm a message. The sender reconnects after this many seconds.
const confirmLimitSeconds = 8

// sender publishes, each message confirmed, on a connection of its own. One goroutine owns the unconfirmed messages and the channel.
// Whoever sends waits while RabbitMQ is slow, full or away; what a full queue refuses or a lost connection leaves in
// doubt is sent again, with the same id, before anything new.
type sender struct {
	link     *link
	log      *Logger
	requests chan *outstanding
	closing  chan struct{}
	ended    chan struct{}
	ctx      context.Context
	cancel   context.CancelFunc

	unconfirmed unconfirmedMessages
	blocks      chan amqp.Blocking // of this connection
	blocked     bool
	broken      bool   // a write failed: nothing more is written to this channel
	proven      bool   // something was answered on this channel
	reported    string // why there is no channel, as it was logged last
}

// newSender begins to connect; what it is for ends the name of its connection.
func newSender(env Environment, log *Logger, purpose string) *sender {
	s := &sender{
		link:        &link{url: env.URL, name: instanceName(env.Service, env.Number) + " " + purpose, cluster: env.Cluster},
		log:         log,
		requests:    make(chan *outstanding),
		closing:     make(chan struct{}),
		ended:       make(chan struct{}),
		unconfirmed: unconfirmedMessages{pace: newPace(env.Strict)},
	}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	go s.run()
	return s
}

// send hands it over when its turn has come; the message's done tells of the end. The error is that of ctx, or
// ErrNotConfirmed: then it was not sent.
func (s *sender) send(ctx context.Context, o *outstanding) error {
	select {
	case s.requests <- o:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-s.closing:
		return ErrNotConfirmed
	}
}

// close lets nothing in any more, waits for what is not confirmed, so long at most, and closes.
func (s *sender) close(limit time.Duration) {
	close(s.closing)
	select {
	case <-s.ended:
	case <-time.After(limit):
	}
	s.cancel()
	s.link.close() // ends a write that waits for RabbitMQ, too
	<-s.ended
}

func (s *sender) run() {
	defer close(s.ended)
	var between pauses
	for !s.over() {
		err := s.use()
		if s.proven {
			between.reset()
			s.proven, s.reported = false, ""
		}
		if err != nil && reason(err) != s.reported && !s.over() {
			s.reported = reason(err)
			s.log.Warn("could not open a channel to RabbitMQ: " + s.reported + "; trying again")
		}
		if !s.over() {
			select {
			case <-time.After(between.next()):
			case <-s.ctx.Done():
			}
		}
	}
	for _, o := range s.unconfirmed.abandon() {
		o.done(ErrNotConfirmed)
	}
}

// over: closed, and nothing left to wait for.
func (s *sender) over() bool {
	select {
	case <-s.ctx.Done():
		return true
	case <-s.closing:
		return s.unconfirmed.empty()
	default:
		return false
	}
}

// use sends on a channel of its own until that is gone, and says why it is.
func (s *sender) use() error {
	channel, blocks, err := s.link.channel(s.ctx)
	if err != nil {
		return err
	}
	// The library writes to these while it reads from RabbitMQ: with less room than can be on its way it would stand still.
	confirms := channel.NotifyPublish(make(chan amqp.Confirmation, maxInFlight+1))
	returns := channel.NotifyReturn(make(chan amqp.Return, maxInFlight+1))
	ends := channel.NotifyClose(make(chan *amqp.Error, 1))
	if err := channel.Confirm(false); err != nil {
		return err
	}
	if s.blocks != blocks {
		s.blocks, s.blocked = blocks, false
	}
	s.broken = false
	closing := s.closing
	var seconds <-chan time.Time
	if s.link.cluster {
		ticker := time.NewTicker(time.Second)
		defer ticker.Stop()
		seconds = ticker.C
	}
	unanswered := 0 // seconds for which the oldest message has waited; the library delivers answers in order
	// Declared outside the loop, because each tick would otherwise restart the pause.
	var pause <-chan time.Time
	for {
		var requests chan *outstanding
		if !s.blocked && !s.broken {
			if wait, due := s.unconfirmed.due(); due && wait == 0 {
				s.write(channel, s.unconfirmed.resend())
				continue
			} else if due {
				if pause == nil {
					pause = time.After(wait)
				}
			} else if s.unconfirmed.room() && closing != nil {
				requests = s.requests
			}
		}
		select {
		case o := <-requests:
			s.unconfirmed.add(o)
			s.write(channel, o)
		case back, open := <-returns:
			if open {
				s.unconfirmed.back(back.Exchange, back.RoutingKey, back.MessageId)
			} else {
				returns = nil
			}
		case confirm, open := <-confirms:
			if !open {
				return s.lost(<-ends)
			}
			s.takeReturns(returns)
			s.answered(confirm.Ack)
			unanswered = 0
		case <-seconds:
			if unanswered++; s.blocked || len(s.unconfirmed.inFlight) == 0 {
				unanswered = 0
			} else if unanswered > confirmLimitSeconds {
				s.link.disconnect()
				_ = s.lost(nil)
				return fmt.Errorf("RabbitMQ has not confirmed a kanban within %d s", confirmLimitSeconds)
			}
		case block, open := <-blocks:
			if open {
				s.block(block)
			} else {
				blocks = nil
			}
		case <-pause:
			pause = nil
			if s.unconfirmed.pace.paused() && s.link.cluster {
				s.link.disconnect()
				_ = s.lost(nil)
				return errors.New("RabbitMQ keeps rejecting a kanban")
			}
		case <-closing:
			closing = nil
		case <-s.ctx.Done():
			return amqp.ErrClosed
		}
		if closing == nil && s.unconfirmed.empty() {
			return nil
		}
	}
}

// block: RabbitMQ takes nothing for now, because its disk or memory is full, or it takes kanban again.
func (s *sender) block(now amqp.Blocking) {
	if s.blocked = now.Active; s.blocked {
		s.log.Warn("RabbitMQ blocks all publishers (" + now.Reason + "); kanban wait")
	} else {
		s.log.Info("RabbitMQ accepts kanban again")
	}
}

// lost: the channel is gone, for this reason; nil where RabbitMQ has not said one.
func (s *sender) lost(end *amqp.Error) error {
	var dropped []*outstanding
	if why := refusal(end); why != nil {
		s.proven = true // nothing is wrong with RabbitMQ itself: it needs no longer pause
		var refused *outstanding
		if refused, dropped = s.unconfirmed.lostOverOne(); refused != nil {
			refused.done(why)
		}
	} else {
		dropped = s.unconfirmed.lost()
	}
	for _, o := range dropped {
		o.done(amqp.ErrClosed)
	}
	if end == nil {
		return amqp.ErrClosed
	}
	return end
}

// refusal is why RabbitMQ does not take a message as it is, where it ended the channel over that; else nil.
func refusal(end *amqp.Error) error {
	if end == nil || !end.Server {
		return nil
	}
	switch end.Code {
	case amqp.PreconditionFailed: // a body over its max_message_size, for instance
		if aboutSize(end.Reason) {
			return bad("RabbitMQ rejects it (%s); put the data in a file and name it in fileList", end.Reason)
		}
	case amqp.FrameError, amqp.SyntaxError: // headers over a frame; a header that it can't read
	default:
		return nil
	}
	return bad("RabbitMQ rejects it (%s)", end.Reason)
}

// aboutSize: by RabbitMQ's own words.
func aboutSize(reason string) bool { return strings.Contains(reason, "message size") }

// takeReturns: RabbitMQ gives back first and confirms then, so what is back is here when its confirm is.
func (s *sender) takeReturns(returns <-chan amqp.Return) {
	for {
		select {
		case back, open := <-returns:
			if !open {
				return
			}
			s.unconfirmed.back(back.Exchange, back.RoutingKey, back.MessageId)
		default:
			return
		}
	}
}

func (s *sender) answered(ack bool) {
	s.proven = true
	full := s.unconfirmed.pace.state == wide
	o, ended := s.unconfirmed.answer(ack)
	switch {
	case o == nil:
	case ended && ack:
		o.done(nil)
	case ended:
		o.done(errors.New("RabbitMQ refused it"))
	case full && s.unconfirmed.pace.state != wide:
		why := "is full"
		if ack {
			why = "is not bound yet"
		}
		s.log.about(o.made.MessageId, o.made.CorrelationId).Warn(
			"a queue behind exchange " + o.exchange + " with key " + o.key + " " + why + ": the kanban waits, nothing is dropped")
	}
}

// write needs no error: when it fails, what was not written is in flight, and sent again when the channel has ended.
func (s *sender) write(channel *amqp.Channel, o *outstanding) {
	if o.made == nil {
		message := o.message()
		o.made = &message
	}
	if _, err := channel.PublishWithDeferredConfirmWithContext(s.ctx, o.exchange, o.key, !o.lossy, false, *o.made); err != nil {
		s.broken = true
		go channel.Close() // not all failures end it; that it is closed already is no error here
	}
}
