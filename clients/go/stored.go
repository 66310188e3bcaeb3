package kanban

import (
	"sort"
	"sync"
)

const (
	maxStateNames = 10_000   // applies to entries and to timers separately
	maxStateBytes = 16 << 20 // total size of all values as JSON
	// The number of handled ids kept to detect redeliveries. It must be at least the prefetch, which bounds the redeliveries after a crash.
	maxHandledIDs = 2_000
)

type timer struct {
	millis int64 // since the epoch
	name   string
	id     string // the id of the timer's call: a UUIDv7 with the timer's time
}

// storedState is the result of applying all journal records: entries, timers, handled ids and unconfirmed outputs. Only the handler's
// goroutine changes entries and timers, so that goroutine reads them without the lock.
type storedState struct {
	entries      map[string]string // the values as JSON
	totalBytes   int
	timers       map[string]timer
	sortedTimers []timer
	hasCommitted bool // whether this process has committed a record

	mu      sync.Mutex
	journal *journal // nil if the state is only in memory
	// The ids of the most recently handled kanban.
	handled lastIDs
	unsent  []*unsent // the oldest first
}

func newStoredState(j *journal) *storedState {
	s := &storedState{entries: map[string]string{}, timers: map[string]timer{}, journal: j, handled: newLastIDs(maxHandledIDs)}
	if j != nil {
		j.read(s.apply)
	}
	return s
}

// due returns the earliest timer if it is due by until, in epoch milliseconds.
func (s *storedState) due(until int64) (timer, bool) {
	if len(s.sortedTimers) == 0 || s.sortedTimers[0].millis > until {
		return timer{}, false
	}
	return s.sortedTimers[0], true
}

// commit stores the record atomically. It returns a *BadKanban if a limit is exceeded.
func (s *storedState) commit(r record) error {
	switch {
	case countAfter(s.entries, r.State) > maxStateNames:
		return bad("the state would have more than %d entries; delete those that are no longer needed", maxStateNames)
	case countAfter(s.timers, r.Timers) > maxStateNames:
		return bad("the state would have more than %d timers; delete those that are no longer needed", maxStateNames)
	case s.totalBytes+s.sizeChange(r.State) > maxStateBytes:
		return bad("the state would have more than %d bytes; keep large data in files", maxStateBytes)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.journal != nil {
		if err := s.journal.append(r); err != nil {
			return err
		}
		defer s.journal.compact(s.records)
	}
	s.apply(r)
	s.hasCommitted = true
	return nil
}

// note applies a record and appends it to the journal. Unlike commit, it only logs a warning if the write fails. Any goroutine may call
// note with a record that contains only Sent.
func (s *storedState) note(r record) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.apply(r)
	if err := s.journal.append(r); err != nil {
		s.journal.log.Warn("the next process may repeat a step, because the state can't be written: " + err.Error())
	}
}

func (s *storedState) apply(r record) {
	for name, value := range r.State {
		s.totalBytes -= len(s.entries[name])
		delete(s.entries, name)
		if value != nil {
			s.totalBytes += len(*value)
			s.entries[name] = *value
		}
	}
	for name, id := range r.Timers {
		s.setTimer(name, id)
	}
	if r.Handled != "" {
		s.handled.add(r.Handled)
	}
	if r.Unsent != nil {
		s.unsent = append(s.unsent, r.Unsent)
	}
	for i := 0; r.Sent != "" && i < len(s.unsent); i++ {
		if s.unsent[i].ID == r.Sent {
			s.unsent = append(s.unsent[:i], s.unsent[i+1:]...)
			break
		}
	}
}

func (s *storedState) setTimer(name string, id *string) {
	indexOf := func(t timer) int {
		return sort.Search(len(s.sortedTimers), func(i int) bool {
			return s.sortedTimers[i].millis > t.millis || s.sortedTimers[i].millis == t.millis && s.sortedTimers[i].name >= t.name
		})
	}
	if previous, found := s.timers[name]; found {
		i := indexOf(previous)
		s.sortedTimers = append(s.sortedTimers[:i], s.sortedTimers[i+1:]...)
		delete(s.timers, name)
	}
	if id != nil {
		millis, _ := timeOfID(*id)
		t := timer{millis, name, *id}
		i := indexOf(t)
		s.sortedTimers = append(s.sortedTimers, t)
		copy(s.sortedTimers[i+1:], s.sortedTimers[i:])
		s.sortedTimers[i], s.timers[name] = t, t
	}
}

func (s *storedState) sizeChange(changes map[string]*string) (bytes int) {
	for name, value := range changes {
		bytes -= len(s.entries[name])
		if value != nil {
			bytes += len(*value)
		}
	}
	return bytes
}

// countAfter returns the number of keys that the map would have after the changes.
func countAfter[T any](current map[string]T, changes map[string]*string) int {
	count := len(current)
	for name, value := range changes {
		if _, found := current[name]; found {
			count--
		}
		if value != nil {
			count++
		}
	}
	return count
}

// records returns the records that recreate the current state, for compacting the journal.
func (s *storedState) records() []record {
	result := []record{{State: map[string]*string{}, Timers: map[string]*string{}}}
	for name := range s.entries {
		value := s.entries[name]
		result[0].State[name] = &value
	}
	for i := range s.sortedTimers {
		result[0].Timers[s.sortedTimers[i].name] = &s.sortedTimers[i].id
	}
	// The ids are in a ring buffer. Start at ring[next], which is the oldest.
	for i := range s.handled.ring {
		if id := s.handled.ring[(s.handled.next+i)%len(s.handled.ring)]; id != "" {
			result = append(result, record{Handled: id})
		}
	}
	for _, outputs := range s.unsent {
		result = append(result, record{Unsent: outputs})
	}
	return result
}
