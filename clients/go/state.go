package kanban

import (
	"encoding/json"
	"fmt"
	"sort"
	"sync/atomic"
	"time"
	"unicode/utf8"
)

const maxStateName = 255 // bytes

// State holds an instance's JSON values by name. They survive a kill, and change together with the outputs or not at all.
//
// A name has 1 to 255 bytes, and a value the limits of a kanban's metadata. There are at most 10,000 entries, with 16 MiB of JSON.
// Beyond a limit the kanban is given up, even if the handler ignores the error.
type State struct {
	work    *Work
	changes record
	refused error
}

// State is what this instance keeps from one kanban to the next.
func (w *Work) State() *State {
	if w.state == nil {
		w.state = &State{work: w, changes: record{State: map[string]*string{}, Timers: map[string]*string{}}}
	}
	return w.state
}

// Time is the kanban's own time: when its flow began. In the call of a timer, it is the time that the timer was set to.
func (w *Work) Time() time.Time { return time.UnixMilli(w.trail.millis()) }

// SetTimer has the handler called once at this time, with [Work.Timer] set to the name. It replaces a timer of that name, and is
// stored with the state. The error is a *BadKanban for a time before 1970, and in the call of a timer for one that is not later.
func (w *Work) SetTimer(name string, at time.Time) error {
	s, id := w.State(), newID(at)
	switch millis, _ := timeOfID(id); {
	case millis != at.UnixMilli():
		return s.refuse(bad("the time of the timer '%s' must be from 1970 to the year 9999", name))
	case w.Timer != "" && millis <= w.trail.millis():
		return s.refuse(bad("the call of a timer can only set later ones, but '%s' is not later", name))
	}
	return s.change(s.changes.Timers, name, &id)
}

// CancelTimer removes the timer of this name, if there is one.
func (w *Work) CancelTimer(name string) error {
	return w.State().change(w.State().changes.Timers, name, nil)
}

// Get reads an entry into a pointer, as [json.Unmarshal] does. Without such an entry it leaves the value as it is.
func (s *State) Get(name string, into any) (found bool, err error) {
	text, found := s.work.entries[name]
	if changed, isChanged := s.changes.State[name]; isChanged {
		if found = changed != nil; found {
			text = *changed
		}
	}
	if !found {
		return false, nil
	}
	return true, json.Unmarshal([]byte(text), into)
}

// Set stores a copy of the value, as [json.Marshal] writes it. The error is a *BadKanban beyond a limit.
func (s *State) Set(name string, value any) error {
	body, err := appendValue(nil, value, 3, name, nil)
	if err == nil && len(body) > maxSentBytes {
		err = bad("it has %d bytes, the limit is %d", len(body), maxSentBytes)
	}
	if err == nil {
		err = checkShape(body, maxSentValues, 1)
	}
	if err != nil {
		return s.refuse(bad("the state's entry '%s' must fit into a kanban: %v", name, err))
	}
	text := string(body)
	return s.change(s.changes.State, name, &text)
}

// Delete removes the entry of this name, if there is one.
func (s *State) Delete(name string) error { return s.change(s.changes.State, name, nil) }

// Names are those of all entries, sorted.
func (s *State) Names() []string {
	names := []string{}
	for name := range s.work.entries {
		if _, changed := s.changes.State[name]; !changed {
			names = append(names, name)
		}
	}
	for name, value := range s.changes.State {
		if value != nil {
			names = append(names, name)
		}
	}
	sort.Strings(names)
	return names
}

func (s *State) change(changes map[string]*string, name string, value *string) error {
	if atomic.LoadUint32(&s.work.over) != 0 {
		return fmt.Errorf("the state was used after the handler of kanban %s had returned; wait for what uses it", s.work.ID)
	}
	if name == "" || len(name) > maxStateName || !utf8.ValidString(name) {
		return s.refuse(bad("the name of an entry or a timer must be a text of 1 to %d bytes", maxStateName))
	}
	changes[name] = value
	return nil
}

func (s *State) refuse(err error) error {
	s.refused = err
	return err
}

// changes is the record of what the handler has changed. ofTimer: the call is for a stored timer, which ends with it.
func (w *Work) changes(ofTimer bool) (record, error) {
	s := w.State()
	if _, replaced := s.changes.Timers[w.Timer]; ofTimer && !replaced {
		s.changes.Timers[w.Timer] = nil
	}
	return s.changes, s.refused
}
