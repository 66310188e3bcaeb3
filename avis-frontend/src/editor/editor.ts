import { closeCompletion, completionStatus } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { indentUnit } from "@codemirror/language";
import { diff, getChunks, unifiedMergeView } from "@codemirror/merge";
import { search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState, Transaction } from "@codemirror/state";
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import type { FileFault } from "../api/file";
import { completion } from "./completion";
import { faultLines, setFaults } from "./faults";
import { editorTheme } from "./theme";

export interface EditorSettings {
  label: string;
  text: string;
  /** Called after each edit. Null makes the editor read-only. */
  onChange: ((text: string) => void) | null;
  /** Called on Ctrl+Enter. */
  onSubmit: () => void;
  /** Translations of CodeMirror's own texts. */
  phrases: Record<string, string>;
  wrapsLines: boolean;
}

/** Handles Esc: closes the completion list, or else leaves the editor. Tab indents, so keyboard users would otherwise be trapped. */
function handleEscape(view: EditorView): boolean {
  if (completionStatus(view.state) === "active") return closeCompletion(view);
  view.contentDOM.blur();
  return true;
}

/** A YAML editor. It uses a shadow root, because elsewhere CodeMirror injects inline styles, which the Content Security Policy forbids. */
export class Editor {
  private readonly view: EditorView;
  /** Holds the diff extension while another text is being compared. */
  private readonly diffCompartment = new Compartment();
  // The last text exchanged with the caller. It keeps `setText` and `onChange` from triggering each other.
  private syncedText: string;

  constructor(host: HTMLElement, { label, text, onChange, onSubmit, phrases, wrapsLines }: EditorSettings) {
    const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    this.syncedText = text;
    const state = EditorState.create({
      doc: text,
      extensions: [
        EditorState.phrases.of(phrases),
        // Without a tabindex, accessibility checkers report the editable area as unreachable by keyboard.
        EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
        keymap.of([
          { key: "Mod-Enter", run: () => (onSubmit(), true) },
          { key: "Escape", run: handleEscape },
          indentWithTab,
          ...searchKeymap,
          ...defaultKeymap,
          ...historyKeymap,
        ]),
        lineNumbers(),
        history(),
        drawSelection(),
        highlightActiveLine(),
        search({ top: true }),
        indentUnit.of("  "),
        yaml(),
        editorTheme,
        faultLines,
        wrapsLines ? EditorView.lineWrapping : [],
        onChange ? completion : [EditorState.readOnly.of(true)],
        this.diffCompartment.of([]),
        EditorView.updateListener.of((update) => {
          if (!update.docChanged) return;
          const editedText = update.state.doc.toString();
          if (editedText === this.syncedText) return;
          this.syncedText = editedText;
          onChange?.(editedText);
        }),
      ],
    });
    this.view = new EditorView({ state, parent: root, root });
  }

  /** Shows a text that has changed externally. Replaces only the differences, to preserve the cursor and scroll position. */
  setText(text: string, isUndoable: boolean) {
    if (text === this.syncedText) return;
    this.syncedText = text;
    const { state } = this.view;
    const differences = diff(state.doc.toString(), text, { scanLimit: 500 });
    const changes = state.changes(differences.map(({ fromA, toA, fromB, toB }) => ({ from: fromA, to: toA, insert: text.slice(fromB, toB) })));
    this.view.dispatch({ changes, effects: this.view.scrollSnapshot().map(changes) ?? [], annotations: [Transaction.addToHistory.of(isUndoable), isolateHistory.of("full")] });
  }

  showFaults(faults: readonly FileFault[]) {
    this.view.dispatch({ effects: setFaults.of(faults) });
  }

  /** Shows the differences to another text, and goes to the first one. */
  compareWith(other: string | null) {
    this.view.dispatch({ effects: this.diffCompartment.reconfigure(other === null ? [] : unifiedMergeView({ original: other, mergeControls: false, collapseUnchanged: {} })) });
    const [first] = getChunks(this.view.state)?.chunks ?? [];
    if (!first) return;
    const from = Math.min(first.fromB, this.view.state.doc.length);
    this.view.dispatch({ effects: EditorView.scrollIntoView(from, { y: "center" }) });
  }

  /** Moves the cursor to a line. */
  jumpToLine(line: number, shouldFocus: boolean) {
    const { from } = this.view.state.doc.line(Math.min(line, this.view.state.doc.lines));
    const docLine = this.view.state.doc.lineAt(from);
    const start = from + (docLine.text.length - docLine.text.trimStart().length);
    this.view.dispatch({ selection: { anchor: start }, effects: EditorView.scrollIntoView(start, { y: "start", yMargin: 48 }) });
    if (shouldFocus) this.view.focus();
  }

  destroy() {
    this.view.destroy();
  }
}
