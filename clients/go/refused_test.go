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

func TestRejectedMessageIsIdentifiedByResendingOneAtATime(t *testing.T) {
	l := unconfirmedMessages{pace: newPace(false)}
	for _, key := range []string{"a", "b", "c"} {
		l.add(&outstanding{key: key})
	}
	if refused, _ := l.lostOverOne(); refused != nil {
		t.Fatal("which of three it was can't be known")
	}
	for _, key := range []string{"a", "b", "c"} {
		if wait, due := l.due(); !due || wait != 0 {
			t.Fatalf("%s has to go now, not after %v", key, wait)
		}
		o := l.resend()
		if _, due := l.due(); due || o.key != key {
			t.Fatalf("%s went instead of %s, or not alone", o.key, key)
		}
		if key != "b" {
			l.answer(true)
		} else if refused, _ := l.lostOverOne(); refused != o {
			t.Fatalf("refused: %v", refused)
		}
	}
	if !l.empty() {
		t.Error("something is left")
	}
}

func TestOversizedDeadLetterBodyIsSavedToAFile(t *testing.T) {
	env := Environment{Service: "a", Number: 1, Home: t.TempDir()}.withDefaults()
	k := &held{trail: trail{id: "m"}, message: amqp.Delivery{ContentType: "text/plain", Body: []byte("much")}}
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
	if dead.shrink(tooLarge) != nil || dead.shrink(tooLarge) == nil {
		t.Error("after the file the headers can be cut, and then nothing")
	}
}
