import { PageError, type ShowButton, type ShowInput, type ShowWrite } from "@aion/page";
import { useId, useRef, useState, type FormEvent } from "react";
import { visible } from "../model/readable";
import { shownValue, typedNumber } from "../model/screen";
import { useWords, type Words } from "../words";

/** A second tap within this time is ignored as accidental. */
const DOUBLE_TAP = 1_000;

interface ControlProps {
  item: ShowInput | ShowButton;
  live: boolean;
  now: number;
  send: (value: string) => Promise<unknown>;
}

/**
 * Renders an input or a button of a plant dashboard ("screen"), which sends a kanban to a microservice, and the outcome of its last use.
 */
export function Control({ item, live, now, send }: ControlProps) {
  const words = useWords();
  const id = useId();
  const [typed, setTyped] = useState("");
  const [sending, setSending] = useState(false);
  const [failure, setFailure] = useState("");
  const pressedAt = useRef(-Infinity);
  // `away` means that the target microservice is down or can't reach its machine.
  const disabled = !live || item.away;
  const label = visible(item.label);
  const input = item.kind === "input" ? item : null;
  const range = input?.min ? words.screen.range(shownValue(input.min, undefined, words) ?? "", shownValue(input.max, undefined, words) ?? "") : "";

  async function submit(event: FormEvent) {
    event.preventDefault();
    const value = input && !input.text ? typedNumber(typed, input.min, input.max) : typed;
    if (value === null) return setFailure(words.screen.typeNumber(range));
    if (sending || event.timeStamp - pressedAt.current < DOUBLE_TAP) return;
    pressedAt.current = event.timeStamp;
    setFailure("");
    setSending(true);
    try {
      await send(value);
    } catch (reason) {
      // If only the response was lost, AION may still have sent the kanban.
      setFailure(reason instanceof PageError && reason.code !== "offline" ? reason.message : words.screen.unsure);
    }
    setSending(false);
  }

  const status = live && item.away ? words.screen.away(item.service) : sending ? words.screen.sending : failure || describeWrite(item.write, now, words);
  const bad = !sending && !item.away && (failure || item.write?.state === "refused" || item.write?.state === "unknown");
  return (
    <form className={item.kind} onSubmit={(event) => void submit(event)}>
      {input && (
        <>
          <label htmlFor={id}>{label}</label>
          <input
            id={id}
            className={input.text ? "text" : undefined}
            value={typed}
            disabled={disabled}
            // A phone's numeric keypad has no minus sign.
            inputMode={input.text || !input.min || input.min.startsWith("-") ? "text" : "decimal"}
            autoComplete="off"
            aria-describedby={`${id}-range`}
            onChange={({ target }) => {
              setTyped(target.value);
              setFailure("");
            }}
          />
          <span id={`${id}-range`} className="quiet">
            {range} {visible(input.unit)}
          </span>
        </>
      )}
      <button className={input ? "plain" : undefined} disabled={disabled} aria-label={input ? words.screen.setOne(label) : undefined}>
        {input ? words.screen.set : label}
      </button>
      <p role="status" className={bad ? "bad" : "quiet"}>
        {status}
      </p>
    </form>
  );
}

function describeWrite(write: ShowWrite | undefined, now: number, { screen, format }: Words) {
  if (!write) return "";
  const at = format.when(write.at, now);
  return { sent: screen.sending, written: screen.written(at), refused: screen.refused(at, visible(write.reason)), unknown: screen.unsure }[write.state];
}
