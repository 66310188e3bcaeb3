import { PageError, type ShowButton, type ShowInput, type ShowWrite } from "@aion/page";
import { useId, useRef, useState, type FormEvent } from "react";
import { escapeHidden } from "../model/safeText";
import { formatValue, normalizeNumberInput } from "../model/screen";
import { useWords, type Words } from "../words";

/** A second tap within this time is ignored as accidental. */
const DOUBLE_TAP_MS = 1_000;

interface ControlProps {
  item: ShowInput | ShowButton;
  isOnline: boolean;
  now: number;
  send: (value: string) => Promise<unknown>;
}

/**
 * Renders an input or a button of a plant dashboard ("screen"), with the outcome of its last use. Using the control sends a kanban to a
 * microservice.
 */
export function Control({ item, isOnline, now, send }: ControlProps) {
  const words = useWords();
  const id = useId();
  const [inputText, setInputText] = useState("");
  const [isSending, setIsSending] = useState(false);
  const [failure, setFailure] = useState("");
  const pressedAt = useRef(-Infinity);
  // `away` means that the target microservice is down or can't reach its machine.
  const disabled = !isOnline || item.away;
  const label = escapeHidden(item.label);
  const input = item.kind === "input" ? item : null;
  const range = input?.min ? words.screen.range(formatValue(input.min, undefined, words) ?? "", formatValue(input.max, undefined, words) ?? "") : "";

  async function submit(event: FormEvent) {
    event.preventDefault();
    const value = input && !input.text ? normalizeNumberInput(inputText, input.min, input.max) : inputText;
    if (value === null) return setFailure(words.screen.enterNumber(range));
    if (isSending || event.timeStamp - pressedAt.current < DOUBLE_TAP_MS) return;
    pressedAt.current = event.timeStamp;
    setFailure("");
    setIsSending(true);
    try {
      await send(value);
    } catch (error) {
      // If only the response was lost, AION may still have sent the kanban.
      setFailure(error instanceof PageError && error.code !== "offline" ? error.message : words.screen.unconfirmed);
    }
    setIsSending(false);
  }

  const outcome = isSending ? words.screen.sending : failure || describeWrite(item.write, now, words);
  // An outage must not hide whether a value still waits for the broker.
  const isUndelivered = Boolean(item.write?.qos) && item.write?.state !== "written";
  const status = isOnline && item.away ? `${words.screen.unreachable(item.service)} ${isUndelivered ? outcome : ""}`.trim() : outcome;
  const showsError = !isSending && (!item.away || isUndelivered) && (failure || item.write?.state === "refused" || item.write?.state === "unknown");
  return (
    <form className={item.kind} onSubmit={(event) => void submit(event)}>
      {input && (
        <>
          <label htmlFor={id}>{label}</label>
          <input
            id={id}
            className={input.text ? "text" : undefined}
            value={inputText}
            disabled={disabled}
            // A phone's numeric keypad has no minus sign.
            inputMode={input.text || !input.min || input.min.startsWith("-") ? "text" : "decimal"}
            autoComplete="off"
            aria-describedby={`${id}-range`}
            onChange={({ target }) => {
              setInputText(target.value);
              setFailure("");
            }}
          />
          <span id={`${id}-range`} className="quiet">
            {range} {escapeHidden(input.unit)}
          </span>
        </>
      )}
      <button className={input ? "plain" : undefined} disabled={disabled} aria-label={input ? words.screen.setLabel(label) : undefined}>
        {input ? words.screen.set : label}
      </button>
      <p role="status" className={showsError ? "bad" : "quiet"}>
        {status}
      </p>
    </form>
  );
}

function describeWrite(write: ShowWrite | undefined, now: number, { screen, format }: Words) {
  if (!write) return "";
  const at = format.eventTime(write.at, now);
  // With QoS 0, the broker confirms nothing.
  const written = write.qos === "1" ? screen.arrived(at) : screen.written(at);
  return { sent: write.qos ? screen.waitsForBroker(at) : screen.sending, written, refused: screen.refused(at, { reason: escapeHidden(write.reason), cause: write.cause }), unknown: write.qos ? screen.expired : screen.unconfirmed }[write.state];
}
