import { useEffect, useEffectEvent, useLayoutEffect, useRef } from "react";
import type { FileFault } from "../api/file";
import { Editor } from "../editor/editor";
import { useWords } from "../words";
import { PHONE_QUERY, useMedia } from "./useMedia";

interface CodeFieldProps {
  label: string;
  text: string;
  /** A counter: change it to load `text` into the editor. The editor ignores other changes of `text`, which lags behind the typing. */
  edition?: number;
  /** Whether Ctrl+Z may undo the loading of this edition. */
  isUndoable?: boolean | undefined;
  /** Called after each edit. If it is omitted, the editor is read-only. */
  onChange?: (text: string) => void;
  onSubmit?: () => void;
  faults?: readonly FileFault[];
  /** A second text. The editor marks where its own text differs from that one. */
  compareWith?: string | null;
  /** The line to jump to. Pass a new object to jump again. */
  jumpTo?: { line: number; focus: boolean } | null;
}

const NO_FAULTS: readonly FileFault[] = [];

/** Wraps the services.yml editor as a React component. */
export function CodeField({ label, text, edition = 0, isUndoable = false, onChange, onSubmit, faults = NO_FAULTS, compareWith = null, jumpTo = null }: CodeFieldProps) {
  const words = useWords();
  const isPhone = useMedia(PHONE_QUERY);
  const hostRef = useRef<HTMLDivElement>(null);
  const editorRef = useRef<Editor | null>(null);
  const handleChange = useEffectEvent((next: string) => onChange?.(next));
  const handleSubmit = useEffectEvent(() => onSubmit?.());
  const getLatestText = useEffectEvent(() => text);
  const loadText = useEffectEvent(() => editorRef.current?.setText(text, isUndoable));
  const isEditable = onChange !== undefined;
  const { phrases } = words.file;
  useEffect(() => {
    if (!hostRef.current) return;
    const editor = new Editor(hostRef.current, {
      label,
      text: getLatestText(),
      onChange: isEditable ? (next) => handleChange(next) : null,
      onSubmit: () => handleSubmit(),
      phrases,
      wrapsLines: isPhone,
    });
    editorRef.current = editor;
    return () => editor.destroy();
  }, [label, phrases, isPhone, isEditable]);
  // A later effect would let a keystroke report the text from before a merge.
  useLayoutEffect(() => loadText(), [edition]);
  // The extra dependencies repeat these effects when the editor is recreated.
  useEffect(() => editorRef.current?.showFaults(faults), [faults, label, phrases, isPhone, isEditable]);
  useEffect(() => editorRef.current?.compareWith(compareWith), [compareWith, label, phrases, isPhone, isEditable]);
  useEffect(() => {
    if (jumpTo) editorRef.current?.jumpToLine(jumpTo.line, jumpTo.focus);
  }, [jumpTo, label, phrases, isPhone, isEditable]);
  return (
    <div
      className="code"
      ref={hostRef}
      // Keep the page's shortcuts, Esc and "/", from firing in the editor.
      onKeyDown={(event) => {
        if (event.key === "Escape" || event.key === "/") event.nativeEvent.stopPropagation();
      }}
    />
  );
}
