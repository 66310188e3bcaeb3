package kanban

import (
	"errors"
	"fmt"
	"path"
	"runtime"
	"runtime/debug"
	"strings"
)

const (
	maxShownFrames = 3
	maxStackDepth  = 100
)

// panicError is a handler's panic.
type panicError struct {
	text  string
	stack []byte
}

func (e *panicError) Error() string { return e.text }

// stackTrace returns the error with its stack. A returned error has a stack only if its type prints one for %+v.
func stackTrace(err error) string {
	var panicked *panicError
	if errors.As(err, &panicked) {
		return fmt.Sprintf("%v\n%s", err, panicked.stack)
	}
	return fmt.Sprintf("%+v%s", err, causedBy(err))
}

// causedBy describes the root cause, unless the error's text already contains it, as it does after fmt.Errorf with %w.
func causedBy(err error) string {
	root := err
	for depth := 0; depth < maxStackDepth && errors.Unwrap(root) != nil; depth++ {
		root = errors.Unwrap(root)
	}
	// Sprint survives the Error method of a nil pointer.
	if text := fmt.Sprint(root); !strings.Contains(fmt.Sprint(err), text) {
		return "; caused by " + text
	}
	return ""
}

// panicOrigin describes the innermost frames of the user's code, such as " at main.parse (main.go:5), from main.watch (main.go:8)".
// It must be called by the function that recovers from a handler's panic.
func panicOrigin() string {
	frames := handlerFrames()
	if len(frames) == 0 {
		return ""
	}
	handlerPackage := packageOf(frames[len(frames)-1].Function)
	module := handlerPackage
	if build, ok := debug.ReadBuildInfo(); ok && build.Main.Path != "" {
		module = build.Main.Path
	}
	var descriptions []string
	for _, frame := range frames {
		framePackage := packageOf(frame.Function)
		if isUserCode := framePackage == handlerPackage || framePackage == "main" || strings.HasPrefix(framePackage+"/", module+"/"); isUserCode && len(descriptions) < maxShownFrames {
			descriptions = append(descriptions, fmt.Sprintf("%s (%s:%d)", path.Base(frame.Function), path.Base(frame.File), frame.Line))
		}
	}
	return " at " + strings.Join(descriptions, ", from ")
}

// handlerFrames returns the stack frames from the panic up to the handler.
func handlerFrames() []runtime.Frame {
	const skippedFrames = 4 // Callers, this function, panicOrigin, and the function that recovers
	counters := make([]uintptr, maxStackDepth)
	stack := runtime.CallersFrames(counters[:runtime.Callers(skippedFrames, counters)])
	var frames []runtime.Frame
	for {
		frame, more := stack.Next()
		if !more || frame.Function == "aion.io/kanban.call" {
			return frames
		}
		frames = append(frames, frame)
	}
}

// packageOf returns a function's package: "example.com/watch/parse" for "example.com/watch/parse.(*Row).High".
func packageOf(function string) string {
	folder, name := path.Split(function)
	name, _, _ = strings.Cut(name, ".")
	return folder + name
}
