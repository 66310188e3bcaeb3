package kanban

import (
	"sort"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// outstanding is a message on its way to RabbitMQ.
type outstanding struct {
	exchange, key string
	// message makes it, when its turn has come for the first time: waiting for a slow broker is no part of a hop.
	message func() amqp.Publishing
	// lossy ones are not sent again, and may reach nobody.
	lossy bool
	// done is told of the end: nil when RabbitMQ has confirmed it. It must not wait for the sender.
	done func(error)

	made     *amqp.Publishing
	order    uint64
	returned bool
}

// unconfirmedMessages holds what is not confirmed, in the order in which it was first sent, and what RabbitMQ's answers mean for it. No
// clock, no I/O.
type unconfirmedMessages struct {
	pace     pace
	inFlight []*outstanding // the oldest first: the library gives RabbitMQ's answers in the order of what was sent
	again    []*outstanding // to be sent again before anything new, the oldest first
	sent     uint64
}

// room says whether something new may be sent, behind all that is there.
func (u *unconfirmedMessages) room() bool {
	return len(u.again) == 0 && len(u.inFlight) < u.pace.limit() && u.pace.pause == 0
}

// add takes in something new that is being sent.
func (u *unconfirmedMessages) add(o *outstanding) {
	u.sent++
	o.order = u.sent
	u.inFlight = append(u.inFlight, o)
}

// due is the pause to make before something is sent again; false where nothing is, or its turn has not come.
func (u *unconfirmedMessages) due() (time.Duration, bool) {
	return u.pace.pause, len(u.inFlight) < u.pace.limit() && (len(u.again) > 0 || u.pace.pause > 0)
}

// resend takes the oldest that is to be sent again; nil where there is none.
func (u *unconfirmedMessages) resend() *outstanding {
	if len(u.again) == 0 {
		return nil
	}
	o := u.again[0]
	u.again = u.again[1:]
	u.inFlight = append(u.inFlight, o)
	return o
}

// back notes that RabbitMQ gave this one back, since no queue takes it; its answer follows.
func (u *unconfirmedMessages) back(exchange, key, id string) {
	for _, o := range u.inFlight {
		if !o.returned && o.exchange == exchange && o.key == key && o.made.MessageId == id {
			o.returned = true
			return
		}
	}
}

// answer is RabbitMQ's to the oldest in flight. ended: it is no longer unconfirmed.
func (u *unconfirmedMessages) answer(ack bool) (o *outstanding, ended bool) {
	if len(u.inFlight) == 0 {
		return nil, false
	}
	o = u.inFlight[0]
	u.inFlight = u.inFlight[1:]
	switch {
	case o.lossy:
		ended = true
	case ack && !o.returned:
		u.pace.confirmed()
		ended = true
	default:
		u.sendAgain(o)
		u.pace.refused()
	}
	u.settle()
	return o, ended
}

// lost: the channel is gone; what was in flight may have arrived or not. Those that are not sent again are given back.
func (u *unconfirmedMessages) lost() (dropped []*outstanding) {
	for _, o := range u.inFlight {
		if o.lossy {
			dropped = append(dropped, o)
		} else {
			u.sendAgain(o)
		}
	}
	u.inFlight = nil
	u.settle()
	return dropped
}

// lostOverOne: RabbitMQ has closed the channel over one of those in flight, which it does not take as it is. Where there is
// only one, that is refused; else they are sent again one at a time, to find it.
func (u *unconfirmedMessages) lostOverOne() (refused *outstanding, dropped []*outstanding) {
	if len(u.inFlight) == 1 {
		refused, u.inFlight = u.inFlight[0], nil
		return refused, nil
	}
	dropped = u.lost()
	u.pace.singly()
	return nil, dropped
}

func (u *unconfirmedMessages) empty() bool { return len(u.inFlight) == 0 && len(u.again) == 0 }

// abandon gives back all that is left.
func (u *unconfirmedMessages) abandon() []*outstanding {
	rest := append(u.inFlight, u.again...)
	u.inFlight, u.again = nil, nil
	return rest
}

func (u *unconfirmedMessages) sendAgain(o *outstanding) {
	o.returned = false
	u.again = append(u.again, o)
	sort.Slice(u.again, func(a, b int) bool { return u.again[a].order < u.again[b].order })
}

func (u *unconfirmedMessages) settle() {
	if len(u.inFlight) == 0 {
		u.pace.drained()
	}
}
