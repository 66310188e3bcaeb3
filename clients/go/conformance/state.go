package main

import (
	"encoding/json"
	"strconv"
	"time"

	"aion.io/kanban"
)

func stateAct(work *kanban.Work, act map[string]any) (err error) {
	state := work.State()
	text := func(name string) string { text, _ := act[name].(string); return text }
	switch times, _ := act["times"].(float64); {
	case times > 0:
		for i := 0; i < int(times) && err == nil; i++ {
			err = state.Set(text("set")+strconv.Itoa(i), act["value"])
		}
		return err
	case text("set") != "":
		return state.Set(text("set"), act["value"])
	case text("count") != "":
		var count int
		if _, err := state.Get(text("count"), &count); err != nil {
			return err
		}
		return state.Set(text("count"), count+1)
	case text("unset") != "":
		return state.Delete(text("unset"))
	case text("timer") != "":
		seconds, _ := act["in"].(float64)
		return work.SetTimer(text("timer"), work.Time().Add(time.Duration(seconds*float64(time.Second))))
	case text("cancel") != "":
		return work.CancelTimer(text("cancel"))
	case act["state"] != nil:
		all := map[string]any{}
		for _, name := range state.Names() {
			var value json.RawMessage
			if _, err := state.Get(name, &value); err != nil {
				return err
			}
			all[name] = value
		}
		return work.Finish(kanban.Kanban{Metadata: map[string]any{"state": all, "time": work.Time().UnixMilli(), "timer": work.Timer}})
	}
	return kanban.GiveUp("an act of the script is unknown to this scripted microservice")
}
