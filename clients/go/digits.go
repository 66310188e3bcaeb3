package kanban

import (
	"bytes"
	"encoding/json"
	"math"
	"strings"
)

// numberKey identifies a number by its JSON name and value. List elements use the name of their list.
type numberKey struct {
	name  string
	value float64
}

// asWritten records the original spellings of received whole numbers, in order. A float64 can't distinguish spellings such as 1.0 and 1.
// The difference can matter to a microservice in another language, so a whole number that is forwarded under the same name keeps its
// spelling.
type asWritten map[numberKey][]string

// numbersOf collects the spellings to preserve from a body. The result is empty for most bodies, and for a body that is not JSON.
func numbersOf(body []byte) asWritten {
	spellings, isAmbiguous := asWritten{}, map[numberKey]bool{}
	if !mayHaveFractions(body) || !json.Valid(body) {
		return spellings
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	walkNumbers(decoder, "", func(name string, number json.Number) {
		value, err := number.Float64()
		if err == nil && value == math.Trunc(value) {
			key := numberKey{name, value}
			spellings[key] = append(spellings[key], string(number))
			isAmbiguous[key] = isAmbiguous[key] || strings.ContainsAny(string(number), ".eE")
		}
	})
	for key := range spellings {
		if !isAmbiguous[key] {
			delete(spellings, key)
		}
	}
	return spellings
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

// walkNumbers walks one value of valid JSON and calls visit for each number in it. name is the JSON name of that value.
func walkNumbers(decoder *json.Decoder, name string, visit func(string, json.Number)) {
	switch token, _ := decoder.Token(); value := token.(type) {
	case json.Number:
		visit(name, value)
	case json.Delim:
		for decoder.More() {
			childName := name
			if value == '{' {
				key, _ := decoder.Token()
				childName, _ = key.(string)
			}
			walkNumbers(decoder, childName, visit)
		}
		_, _ = decoder.Token() // the closing delimiter
	}
}

// next returns the original spelling of a number, or "" if it should be formatted normally. Each call advances to the next recorded
// spelling, and the last one repeats.
func (w asWritten) next(name string, value float64) string {
	key := numberKey{name, value}
	spellings := w[key]
	if len(spellings) == 0 {
		return ""
	}
	if len(spellings) > 1 {
		w[key] = spellings[1:]
	}
	return spellings[0]
}

// clone returns a copy for one output, so that each output starts at the first spelling.
func (w asWritten) clone() asWritten {
	if len(w) == 0 {
		return nil
	}
	spellings := make(asWritten, len(w))
	for key, texts := range w {
		spellings[key] = texts
	}
	return spellings
}
