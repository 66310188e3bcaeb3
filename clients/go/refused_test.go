package kanban

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// These tests check that a kanban (message) that RabbitMQ rejects as too large does not block later ones. On a real
// RabbitMQ, b.putMany sends inputs to the handler, b.parents returns the input ids of its outputs, and b.empty asserts
// that no input is left.

func TestOutputRejectedByRabbitMQIsDeadLetteredAndOthersContinue(t *testing.T) {
	largest, err := strconv.Atoi(os.Getenv("AION_TEST_RABBITMQ_LARGEST"))
	if err != nil {
		t.Skip("left out: AION_TEST_RABBITMQ_LARGEST is not set, the most bytes that RabbitMQ takes in a message")
	}
	b := newBroker(t)
	b.start(b.environment(), func(_ context.Context, work *Work) error {
		text := ""
		if work.ID == "id-020" || work.ID == "id-021" {
			text = strings.Repeat("x", largest)
		}
		return work.Finish(Kanban{Metadata: map[string]any{"text": text}})
	})
	ids := b.putMany(40)
	// All 40 inputs have an output, except numbers 20 and 21, which go to the dead-letter queue.
	want := append(append([]string{}, ids[:20]...), ids[22:]...)
	if got := b.parents(38); strings.Join(got, " ") != strings.Join(want, " ") {
		t.Errorf("outputs of %v", got)
	}
	for found := map[string]bool{}; len(found) < 2; {
		d, _ := b.next(b.dead)
		found[d.MessageId] = true
		why, _ := d.Headers["aion-dead-reason"].(string)
		if !strings.HasPrefix(why, "its output was refused: RabbitMQ rejects it (PRECONDITION_FAILED - message size") {
			t.Errorf("%s: %s", d.MessageId, why)
		}
	}
	b.empty()
}

// RabbitMQ closes the channel without naming the rejected message, here "b". lostOverOne records such a close, and
// returns the message if only one was in flight. answer(true) is a confirm.
func TestRejectedMessageIsIdentifiedByResendingOneAtATime(t *testing.T) {
	pending := unconfirmedMessages{pace: newPace(false)}
	for _, key := range []string{"a", "b", "c"} {
		pending.add(&outstanding{key: key})
	}
	if refused, _ := pending.lostOverOne(); refused != nil {
		t.Fatal("which of three it was can't be known")
	}
	for _, key := range []string{"a", "b", "c"} {
		if wait, due := pending.due(); !due || wait != 0 {
			t.Fatalf("%s has to go now, not after %v", key, wait)
		}
		resent := pending.resend()
		if _, due := pending.due(); due || resent.key != key {
			t.Fatalf("%s went instead of %s, or not alone", resent.key, key)
		}
		if key != "b" {
			pending.answer(true)
		} else if refused, _ := pending.lostOverOne(); refused != resent {
			t.Fatalf("refused: %v", refused)
		}
	}
	if !pending.empty() {
		t.Error("something is left")
	}
}

func TestOversizedDeadLetterBodyIsSavedToAFile(t *testing.T) {
	env := Environment{Service: "a", Number: 1, Home: t.TempDir()}.withDefaults()
	k := &held{trail: trail{id: "m"}, message: amqp.Delivery{ContentType: "text/plain", Body: []byte("much")}}
	// "no lens" is the dead-letter reason, and "much" the body.
	dead := newDeadMessage(env, k, "no lens", time.Now())
	tooLarge := &BadKanban{Reason: "message size 4 is larger than configured max size 3"}
	if err := dead.shrink(tooLarge); err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob(filepath.Join(env.DataPath(), "dead", "*"))
	if len(files) != 1 {
		t.Fatalf("files: %v", files)
	}
	body, _ := os.ReadFile(files[0])
	made := dead.publishing()
	kanban, _, err := decode(made.ContentType, made.Body)
	if string(body) != "much" || err != nil || len(kanban.FileList) != 1 || kanban.FileList[0] != files[0] {
		t.Errorf("%q in %v, named by %v (%v)", body, files, kanban.FileList, err)
	}
	if why := made.Headers["aion-dead-reason"]; why != "no lens; RabbitMQ does not accept its body of 4 bytes, which was saved in the file "+files[0] {
		t.Error(why)
	}
	// A second shrink succeeds by dropping large headers. A third has nothing left to remove, and fails.
	if dead.shrink(tooLarge) != nil || dead.shrink(tooLarge) == nil {
		t.Error("after the file the headers can be cut, and then nothing")
	}
}
