import { RangeSet, StateEffect, StateField, type Extension, type Range, type Text } from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, gutterLineClass, WidgetType, type DecorationSet } from "@codemirror/view";
import type { FileFault } from "../api/file";

/** Replaces the marked errors and warnings. */
export const setFaults = StateEffect.define<readonly FileFault[]>();

class MessageWidget extends WidgetType {
  constructor(private readonly text: string) {
    super();
  }
  override eq(other: MessageWidget) {
    return other.text === this.text;
  }
  override toDOM() {
    const message = document.createElement("span");
    message.className = "fault";
    message.textContent = this.text;
    return message;
  }
}

class FaultGutterMarker extends GutterMarker {
  constructor(override readonly elementClass: string) {
    super();
  }
}

const MARKS_BY_SEVERITY = {
  error: { line: Decoration.line({ class: "error" }), gutter: new FaultGutterMarker("error") },
  warning: { line: Decoration.line({ class: "warning" }), gutter: new FaultGutterMarker("warning") },
};

interface FaultMarks {
  lines: DecorationSet;
  gutter: RangeSet<GutterMarker>;
}

function buildMarks(faults: readonly FileFault[], doc: Text): FaultMarks {
  const lines: Range<Decoration>[] = [];
  const gutter: Range<GutterMarker>[] = [];
  for (const lineNumber of new Set(faults.map(({ line }) => line))) {
    if (lineNumber > doc.lines) continue;
    const lineFaults = faults.filter(({ line }) => line === lineNumber);
    const marks = MARKS_BY_SEVERITY[lineFaults.some(({ severity }) => severity === "ERROR") ? "error" : "warning"];
    const { from, to } = doc.line(lineNumber);
    const text = lineFaults.map(({ message }) => message).join(" ");
    lines.push(marks.line.range(from), Decoration.widget({ widget: new MessageWidget(text), side: 1 }).range(to));
    gutter.push(marks.gutter.range(from));
  }
  return { lines: Decoration.set(lines, true), gutter: RangeSet.of(gutter, true) };
}

const faultField = StateField.define<FaultMarks>({
  create: () => ({ lines: Decoration.none, gutter: RangeSet.empty }),
  update: (marks, { effects, changes, newDoc }) => {
    const replacement = effects.find((effect) => effect.is(setFaults));
    if (replacement) return buildMarks(replacement.value as readonly FileFault[], newDoc);
    return changes.empty ? marks : { lines: marks.lines.map(changes), gutter: marks.gutter.map(changes) };
  },
  provide: (field) => [EditorView.decorations.from(field, ({ lines }) => lines), gutterLineClass.from(field, ({ gutter }) => gutter)],
});

/** Shows each error and warning at the end of its line. */
export const faultLines: Extension = faultField;
