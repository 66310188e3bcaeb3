import { useEffect, useEffectEvent, useRef } from "react";
import type { FileFault } from "../api/file";
import { Editor, type ComparedText } from "../editor/editor";
import { useWords } from "../words";
import { PHONE, useMedia } from "./useMedia";

interface CodeFieldProps {
  label: string;
  text: string;
  /** Change this to load `text` into the editor. Otherwise the editor ignores `text`, which lags behind the typing. */
  edition?: number;
  /** Called after each edit. If it is omitted, the editor is read-only. */
  change?: (text: string) => void;
  submit?: () => void;
  faults?: readonly FileFault[];
  /** Shows the differences to this text. */
  compareWith?: ComparedText | null;
  /** The line to jump to. Pass a new object to jump again. */
  jumpTo?: { line: number; focus: boolean } | null;
}

const NONE: readonly FileFault[] = [];

/** Wraps the services.yml editor as a React component. */
export function CodeField({ label, text, edition = 0, change, submit, faults = NONE, compareWith = null, jumpTo = null }: CodeFieldProps) {
  const words = useWords();
  const phone = useMedia(PHONE);
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor | null>(null);
  const changed = useEffectEvent((next: string) => change?.(next));
  const submitted = useEffectEvent(() => submit?.());
  const latest = useEffectEvent(() => text);
  const editable = change !== undefined;
  const { phrases } = words.file;
  useEffect(() => {
    if (!host.current) return;
    const created = new Editor(host.current, {
      label,
      text: latest(),
      change: editable ? (next) => changed(next) : null,
      submit: () => submitted(),
      phrases,
      wraps: phone,
    });
    editor.current = created;
    return () => created.end();
  }, [label, phrases, phone, editable]);
  useEffect(() => editor.current?.show(latest()), [edition]);
  // The extra dependencies repeat these effects when the editor is recreated.
  useEffect(() => editor.current?.mark(faults), [faults, label, phrases, phone, editable]);
  useEffect(() => editor.current?.compare(compareWith), [compareWith, label, phrases, phone, editable]);
  useEffect(() => {
    if (jumpTo) editor.current?.open(jumpTo.line, jumpTo.focus);
  }, [jumpTo, label, phrases, phone, editable]);
  return (
    <div
      className="code"
      ref={host}
      // Keep the page's shortcuts, Esc and "/", from firing in the editor.
      onKeyDown={(event) => {
        if (event.key === "Escape" || event.key === "/") event.nativeEvent.stopPropagation();
      }}
    />
  );
}
