package kanban

import (
	"bytes"
	"encoding/json"
	"math"
	"strings"
)

// member identifies a number by its JSON name and value. List elements use the name of their list.
type member struct {
	name  string
	value float64
}

// asWritten records, in order, the original spelling of the received numbers that a float64 can't distinguish, such as 1.0 and 1. The
// difference can matter to a microservice in another language, so a number that is forwarded under the same name keeps its spelling.
type asWritten map[member][]string

// numbersOf collects the spellings to preserve from a body. Most bodies have none, and neither does a body that is not JSON.
func numbersOf(body []byte) asWritten {
	all, found := asWritten{}, map[member]bool{}
	if !mayHaveFractions(body) || !json.Valid(body) {
		return all
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	read(decoder, "", func(name string, number json.Number) {
		value, err := number.Float64()
		if err == nil && value == math.Trunc(value) {
			one := member{name, value}
			all[one] = append(all[one], string(number))
			found[one] = found[one] || strings.ContainsAny(string(number), ".eE")
		}
	})
	for one := range all {
		if !found[one] {
			delete(all, one)
		}
	}
	return all
}

// mayHaveFractions is a fast check for a digit that is followed by ".0" or an exponent. It rules out most bodies.
func mayHaveFractions(body []byte) bool {
	for i := 1; i+1 < len(body); i++ {
		if c := body[i]; (c == '.' && body[i+1] == '0' || c == 'e' || c == 'E') && digit(body[i-1]) {
			return true
		}
	}
	return false
}

func digit(c byte) bool { return '0' <= c && c <= '9' }

// read walks one value of valid JSON and calls `number` for each number in it. name is the JSON name of that value.
func read(decoder *json.Decoder, name string, number func(string, json.Number)) {
	switch token, _ := decoder.Token(); value := token.(type) {
	case json.Number:
		number(name, value)
	case json.Delim:
		for decoder.More() {
			inner := name
			if value == '{' {
				key, _ := decoder.Token()
				inner, _ = key.(string)
			}
			read(decoder, inner, number)
		}
		_, _ = decoder.Token() // the closing delimiter
	}
}

// next returns the original spelling of a number, or "" if it should be formatted normally. Each call advances to the next recorded
// spelling, and the last one repeats.
func (w asWritten) next(name string, value float64) string {
	one := member{name, value}
	all := w[one]
	if len(all) == 0 {
		return ""
	}
	if len(all) > 1 {
		w[one] = all[1:]
	}
	return all[0]
}

// clone returns a copy for one output, so that each output starts at the first spelling.
func (w asWritten) clone() asWritten {
	if len(w) == 0 {
		return nil
	}
	all := make(asWritten, len(w))
	for one, texts := range w {
		all[one] = texts
	}
	return all
}
