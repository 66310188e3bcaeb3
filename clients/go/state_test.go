package kanban

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"
)

// These tests cover a handler's persistent state and timers, and the journal file that stores them. A kanban is a
// message. Simulation.Hand and Try pass one to a handler without RabbitMQ, and GivenUp is the dead-letter reason.

// peakOfTenSeconds outputs the highest pressure ("bar") of each 10 s window.
func peakOfTenSeconds(_ context.Context, work *Work) error {
	var peak float64
	open, err := work.State().Get("peak", &peak)
	if err != nil {
		return err
	}
	if work.Timer != "" {
		_ = work.State().Delete("peak")
		return work.Finish(Kanban{Metadata: map[string]any{"peak": peak}})
	}
	if !open {
		_ = work.SetTimer("close", work.Time().Add(10*time.Second))
	}
	if bar := work.Kanban.Metadata["bar"].(float64); !open || bar > peak {
		return work.State().Set("peak", bar)
	}
	return nil
}

func TestASimulationCallsTimersOnItsClock(t *testing.T) {
	ctx, run := context.Background(), NewSimulation(peakOfTenSeconds, time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	// This kanban fails after it has set the timer, so the timer must be discarded.
	if _, err := run.Hand(ctx, Kanban{}); err == nil {
		t.Fatal("a kanban without bar did not fail")
	}
	for _, bar := range []float64{240, 180} {
		_, _ = run.Advance(ctx, 9*time.Second)
		if outputs, err := run.Hand(ctx, Kanban{Metadata: map[string]any{"bar": bar}}); len(outputs) > 0 || err != nil {
			t.Fatal("the timer of the failed kanban was set:", outputs, err)
		}
	}
	var peak float64
	if found, _ := run.Get("peak", &peak); !found || peak != 240 {
		t.Fatal(found, peak)
	}
	// The window opened with the first good kanban at 9 s, and closes now, at 19 s.
	if outputs, err := run.Advance(ctx, time.Second); err != nil || len(outputs) != 1 || outputs[0].Metadata["peak"] != 240.0 {
		t.Fatal(outputs, err)
	}
}

func TestIgnoredStateErrorDeadLettersTheKanban(t *testing.T) {
	outcome := Try(context.Background(), func(_ context.Context, work *Work) error {
		// The zero time is invalid, because it lies before 1970.
		_ = work.SetTimer("t", time.Time{})
		return work.Finish(Kanban{})
	}, Trial{})
	if len(outcome.Outputs) > 0 || !strings.Contains(outcome.GivenUp, "from 1970") {
		t.Fatal(outcome)
	}
}

// storedAt opens the state in a journal file, as a new process would.
func storedAt(path string) *storedState {
	return newStoredState(&journal{path: path, log: newLogger(io.Discard, time.Now, Environment{})})
}

func TestJournalStaysSmallAndKeepsTheCurrentState(t *testing.T) {
	path := filepath.Join(t.TempDir(), "journal")
	stored, id := storedAt(path), newID(time.Now())
	// A timer and a record of unsent outputs must survive the compaction.
	err := stored.commit(record{Timers: map[string]*string{"t": &id}, Unsent: &unsent{ID: "open"}})
	// 2,500 records of 1 kB each force a compaction. Only the last 2,000 handled ids are kept.
	for n := 0; n < maxHandledIDs+500 && err == nil; n++ {
		value := fmt.Sprintf(`"%1000d"`, n)
		err = stored.commit(record{State: map[string]*string{"n": &value}, Handled: strconv.Itoa(n)})
	}
	if info, _ := os.Stat(path); err != nil || info.Size() > 1_300_000 {
		t.Fatal(err, info)
	}
	again := storedAt(path)
	if !reflect.DeepEqual(again.records(), stored.records()) || len(again.sortedTimers) != 1 || len(again.unsent) != 1 {
		t.Fatal("the journal has another state")
	}
	if !again.handled.has("500") || again.handled.has("499") {
		t.Fatal("it does not remember exactly the last ids")
	}
}

func TestASecondProcessCannotOverwriteTheState(t *testing.T) {
	path := filepath.Join(t.TempDir(), "journal")
	first, second := storedAt(path), storedAt(path)
	if err := first.commit(record{Handled: "a"}); err != nil {
		t.Fatal(err)
	}
	if err := second.commit(record{Handled: "b"}); err == nil || second.handled.has("b") {
		t.Fatal("the second process has committed")
	}
}
