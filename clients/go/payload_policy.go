package kanban

import (
	"encoding/json"
	"os"
	"path/filepath"
	"time"
)

// payloadPolicy is what AION derives from services.yml for the payloads of an output.
type payloadPolicy struct {
	receivers int
	expires   bool
}

// payloadPolicy reads the instance's file each time, so that a change of routes needs no restart. Without the file, a payload
// has one receiver and expires.
func (e Environment) payloadPolicy(output *Kanban) payloadPolicy {
	var entries map[string]int
	if text, err := os.ReadFile(filepath.Join(e.Home, "Data/.payloads", e.folder())); err != nil || json.Unmarshal(text, &entries) != nil {
		return payloadPolicy{1, true}
	}
	// Another value of keep shows that the program has set its own limit.
	policy := payloadPolicy{1, time.Duration(entries["keep"])*time.Second != e.PayloadKeep}
	for _, name := range []string{"key:default", "key:" + output.ConnectionKey, "device:" + output.NextDeviceName} {
		if count, found := entries[name]; found {
			policy.receivers = count
		}
	}
	return policy
}
