import type { KeyboardEvent } from "react";
import type { RuleFault } from "../api/records";
import { useWords } from "../words";

interface TextAreaEditorProps {
  id: string;
  label: string;
  value: string;
  faults: readonly RuleFault[];
  onChange: (value: string) => void;
  /** Called on Ctrl+Enter. */
  onSubmit: () => void;
  readOnly: boolean;
}

/** Selects a line of an editor, and scrolls to it. */
export function selectLine(id: string, line: number) {
  const field = document.getElementById(id);
  if (!(field instanceof HTMLTextAreaElement)) return;
  const lines = field.value.split("\n");
  const from = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
  field.focus({ preventScroll: true });
  field.setSelectionRange(from, from + (lines[line - 1]?.length ?? 0));
  document.querySelector(`#${id}-lines > :nth-child(${line})`)?.scrollIntoView({ block: "nearest" });
}

/** Makes Esc leave only the field, rather than the page with its unsaved input. */
export function leaveOnEscape(event: KeyboardEvent<HTMLElement>) {
  if (event.key !== "Escape") return;
  event.preventDefault();
  event.currentTarget.blur();
}

/**
 * A textarea with line numbers and inline errors. A copy of the text lies beneath the textarea. The copy determines the size and the line
 * positions, so that numbers, errors and text scroll together.
 */
export function TextAreaEditor({ id, label, value, faults, onChange, onSubmit, readOnly }: TextAreaEditorProps) {
  const words = useWords();
  const lines = value.split("\n");
  return (
    <div className="editor">
      <label htmlFor={id}>{label}</label>
      <div className="sheet mono">
        <ol id={`${id}-lines`} aria-hidden="true">
          {lines.map((text, index) => {
            const lineFaults = faults.filter(({ line }) => line === index + 1);
            return (
              <li key={index} className={lineFaults.length > 0 ? "faulty" : ""}>
                <span>{text || " "}</span>
                {lineFaults.length > 0 && <b>{lineFaults.map(({ message }) => message).join(" ")}</b>}
              </li>
            );
          })}
        </ol>
        <textarea
          id={id}
          className="mono"
          spellCheck={false}
          autoCapitalize="off"
          wrap="off"
          readOnly={readOnly}
          value={value}
          aria-invalid={faults.length > 0}
          aria-describedby={`${id}-faults`}
          onChange={({ target }) => onChange(target.value)}
          onKeyDown={(event) => {
            leaveOnEscape(event);
            if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) onSubmit();
          }}
        />
      </div>
      <ul id={`${id}-faults`} className="faults">
        {faults.map(({ line, message }, index) => (
          <li key={index}>
            <button type="button" className="link bad" onClick={() => selectLine(id, line)}>
              {words.picks.fault(`${line}`, message)}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
