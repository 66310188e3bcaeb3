package kanban

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"strconv"
	"strings"
	"unicode/utf8"
)

const jsonType = "application/json"

// encode makes the body of a kanban, all fields written; a *BadKanban says which limit it breaks.
func encode(k Kanban) ([]byte, error) { return encodeLike(k, nil) }

// encodeLike writes numbers that were received as they came.
func encodeLike(k Kanban, came asWritten) ([]byte, error) {
	if err := checkNames(k); err != nil {
		return nil, err
	}
	body, err := appendKanban(make([]byte, 0, usualBytes), k, came.clone())
	if err != nil {
		return nil, err
	}
	if len(body) > maxSentBytes {
		return nil, bad("the kanban has %d bytes, the limit is %d; put the data in a file and name it in fileList",
			len(body), maxSentBytes)
	}
	return body, checkShape(body, maxSentValues, len(k.FileList)+beside)
}

// decode reads a body as its content type says. foreign: it is no kanban, and shown as the metadata of one. A *BadKanban
// says why a body can't be taken.
func decode(contentType string, body []byte) (k Kanban, foreign bool, err error) {
	if len(body) > maxReadBytes {
		return Kanban{}, false, bad("the body has %d bytes, the limit is %d; put the data in a file", len(body), maxReadBytes)
	}
	media, _, _ := strings.Cut(contentType, ";")
	media = strings.ToLower(strings.TrimSpace(media))
	switch media {
	case jsonType:
		return decodeJSON(body)
	case "application/x-protobuf", "application/protobuf":
		return Kanban{}, false, bad("the body is protobuf (%s), which this client can't read; send JSON", media)
	case "":
		if looksLikeJSON(body) {
			k, foreign, err := decodeJSON(body)
			if err == nil || utf8.Valid(body) && json.Valid(body) {
				return k, foreign, err
			}
		}
	}
	metadata := map[string]any{}
	if media != "" {
		metadata["contentType"] = media
	}
	if utf8.Valid(body) {
		metadata["body"] = string(body)
	} else {
		metadata["bodyBase64"] = base64.StdEncoding.EncodeToString(body)
	}
	if looksLikeJSON(body) { // libraries label any string as text, also one with JSON
		if k, _, err := decodeJSON(body); err == nil {
			for name, value := range k.Metadata {
				metadata[name] = value
			}
		}
	}
	return Kanban{FileList: []string{}, Metadata: metadata}, true, nil
}

func looksLikeJSON(body []byte) bool {
	return bytes.HasPrefix(bytes.TrimLeft(body, " \t\r\n"), []byte("{"))
}

func decodeJSON(body []byte) (k Kanban, foreign bool, err error) {
	if !utf8.Valid(body) {
		return Kanban{}, false, bad("the body is not valid JSON: it is not UTF-8")
	}
	value, err := readJSON(body, maxFiles+beside)
	if err != nil {
		return Kanban{}, false, err
	}
	k = Kanban{FileList: []string{}, Metadata: map[string]any{}}
	object, isObject := value.(map[string]any)
	others, wrong := k.set(object)
	if wrong == nil {
		wrong = checkNames(k)
	}
	if isObject && len(others) == 0 {
		if wrong != nil {
			return Kanban{}, false, wrong
		}
		if onlyTimes(object) {
			k.Metadata = object
		}
		_, err = asMetadata(k.Metadata, new(int))
		return k, false, err
	}
	if value, err = asMetadata(value, new(int)); err != nil {
		return Kanban{}, false, err
	}
	if !isObject {
		object = map[string]any{"body": value}
	} else if wrong == nil && len(others) < len(object) { // else a member only shares its name with a field
		k.keepMembers(object, others)
		return k, false, nil
	}
	return Kanban{FileList: []string{}, Metadata: object}, true, nil
}

func onlyTimes(object map[string]any) bool {
	for name := range object {
		if name != "startAt" && name != "finishAt" {
			return false
		}
	}
	return true
}

// keepMembers adds the members of a body to the metadata. Unless the body has all fields, those that it has may be the
// sender's own values under the same names, so they are added too.
func (k *Kanban) keepMembers(object map[string]any, others []string) {
	added := map[string]any{}
	for _, name := range others {
		added[name] = object[name]
	}
	if len(object)-len(others) < kanbanFields {
		added = object
		delete(added, "metadata")
	}
	hidden := false
	for name, value := range k.Metadata {
		if _, twice := added[name]; twice {
			hidden = true
		} else {
			added[name] = value
		}
	}
	if hidden { // the inner value of that name would be lost
		added["metadata"] = k.Metadata
	}
	k.Metadata = added
}

// set sets the fields that are there. It returns the names of the other members, and what is wrong with one of the fields.
func (k *Kanban) set(object map[string]any) (others []string, wrong error) {
	for name, value := range object {
		ok, what := true, "a text"
		switch name {
		case "startAt":
			ok = set(&k.StartAt, value)
		case "finishAt":
			ok = set(&k.FinishAt, value)
		case "nextDeviceName":
			ok = set(&k.NextDeviceName, value)
		case "connectionKey":
			ok = set(&k.ConnectionKey, value)
		case "dataPath":
			ok = set(&k.DataPath, value)
		case "priorSuccess":
			ok, what = set(&k.PriorSuccess, value), "true or false"
		case "processNumber":
			ok, what = value == nil || k.setNumber(value), "a whole number of 32 bits"
		case "fileList":
			ok, what = value == nil || k.setFiles(value), "a list of texts"
		case "metadata":
			ok, what = set(&k.Metadata, value), "an object"
		default:
			others = append(others, name)
		}
		if !ok {
			wrong = bad("the field %s must be %s", name, what)
		}
	}
	return others, wrong
}

// set leaves the field as it is where the value is null.
func set[T any](field *T, value any) bool {
	given, ok := value.(T)
	if ok {
		*field = given
	}
	return ok || value == nil
}

func (k *Kanban) setNumber(value any) bool {
	text, _ := value.(json.Number)
	number, err := strconv.ParseInt(string(text), 10, 32)
	k.ProcessNumber = int32(number)
	return err == nil
}

func (k *Kanban) setFiles(value any) bool {
	all, ok := value.([]any)
	for i := 0; ok && i < len(all); i++ {
		var file string
		file, ok = all[i].(string)
		k.FileList = append(k.FileList, file)
	}
	return ok
}
