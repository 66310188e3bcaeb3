import { useEffect, useState } from "react";
import * as calls from "../api/calls";
import { draftOn, keepDraft } from "../api/drafts";
import type { Service } from "../api/records";
import { takesKanban } from "../model/state";
import { useWords } from "../words";
import { leaveOnEscape } from "./Editor";
import { Failure } from "./Failure";
import { open, toFlow } from "./route";
import { usePick } from "./usePick";

interface SendPageProps {
  /** Null before AION has answered. */
  services: readonly Service[] | null;
  chosen: string | null;
  changes: boolean;
}

/** For whom something was typed last. The text has a draft of its own for each service. */
interface Draft {
  service: string;
  number: string;
  key: string;
}

const PAGE = "send";
const EMPTY = "{\n  \n}";
const textFor = (service: string) => `${PAGE} ${service}`;
/** Null where there is nothing to keep. */
export const typedIn = (metadata: string) => (metadata === EMPTY || !metadata.trim() ? null : metadata);

/** Sends a kanban by hand. Its flow opens when RabbitMQ has it. */
export function SendPage({ services, chosen, changes }: SendPageProps) {
  const words = useWords();
  const [draft] = useState(() => draftOn<Draft>(PAGE));
  const takers = services?.filter(takesKanban) ?? [];
  const [picked, pick] = usePick(
    takers.map(({ name }) => name),
    chosen ?? draft?.service ?? "",
  );
  const service = takers.find(({ name }) => name === picked);
  const same = chosen === null || chosen === draft?.service ? draft : null;
  const numbers = service ? numbersOf(service) : [];
  const [number, pickNumber] = usePick(numbers, same?.number);
  const keys = service ? keysTo(service.name, services ?? []) : [];
  const [key, pickKey] = usePick(keys, same?.key);
  const [typed, type] = useState({ service: "", metadata: EMPTY });
  // Where the service is gone, the text stays.
  const receiver = picked || typed.service;
  const metadata = typed.service === receiver ? typed.metadata : (draftOn<string>(textFor(receiver)) ?? EMPTY);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const fault = faultIn(metadata);
  useEffect(() => {
    // Before AION has answered, nobody is picked.
    if (!picked) return;
    const text = typedIn(metadata);
    keepDraft(textFor(picked), text);
    keepDraft(PAGE, text && { service: picked, number, key });
  }, [picked, number, key, metadata]);
  const ready = service && number && (key || keys.length === 0) && fault === null && !busy;
  const send = async () => {
    if (!ready) return;
    setBusy(true);
    setFailure("");
    try {
      const { flow } = await calls.send(service.name, Number(number), key, metadata);
      // Also where the page was left meanwhile; what was typed since then stays.
      if (draftOn<string>(textFor(picked)) === metadata) {
        keepDraft(textFor(picked), null);
        keepDraft(PAGE, null);
      }
      open(toFlow(flow));
    } catch (reason) {
      setFailure(calls.whyFailed(reason));
      setBusy(false);
    }
  };
  return (
    <main>
      <form
        className="send"
        onSubmit={(event) => {
          event.preventDefault();
          void send();
        }}
      >
        <div>
          <h2>{words.sendTitle}</h2>
          <p className="quiet">{words.sendMeans}</p>
        </div>
        {takers.length === 0 && services && <p>{words.noService}</p>}
        {takers.length > 0 && changes && (
          <>
            <div className="row">
              <label className="wide">
                {words.sendTo}
                <Values
                  autoFocus
                  value={picked}
                  values={takers.map(({ name }) => name)}
                  pick={(name) => {
                    pick(name);
                    // What was typed goes along, unless something waits there already.
                    if (draftOn<string>(textFor(name)) === null) type({ service: name, metadata });
                    pickNumber("");
                    pickKey("");
                  }}
                />
              </label>
              {(numbers.length > 1 || (service && !number)) && (
                <label>
                  {words.number}
                  <Values value={number} values={numbers} pick={pickNumber} />
                </label>
              )}
              {(keys.some((one) => one !== "default") || (keys.length > 0 && !key)) && (
                <label>
                  {words.connectionKey}
                  <Values value={key} values={keys} pick={pickKey} />
                </label>
              )}
            </div>
            <label>
              {words.metadata}
              <textarea
                className="mono"
                rows={8}
                spellCheck={false}
                value={metadata}
                aria-invalid={fault !== null}
                aria-describedby="fault"
                onChange={({ target }) => type({ service: receiver, metadata: target.value })}
                onKeyDown={(event) => {
                  leaveOnEscape(event);
                  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) event.currentTarget.form?.requestSubmit();
                }}
              />
            </label>
            <p id="fault" className="fault" role="status">
              {fault === null ? "" : fault ? words.notJson(fault) : words.object}
            </p>
            <Failure text={failure} />
            <p className="act">
              <button type="submit" disabled={!ready}>
                {words.send}
              </button>
            </p>
          </>
        )}
      </form>
    </main>
  );
}

interface ValuesProps {
  /** Empty where the picked one is gone. */
  value: string;
  values: readonly string[];
  pick: (value: string) => void;
  autoFocus?: boolean;
}

function Values({ value, values, pick, autoFocus = false }: ValuesProps) {
  return (
    <select required autoFocus={autoFocus} value={value} onChange={({ target }) => pick(target.value)}>
      {!value && <option value="" />}
      {values.map((one) => (
        <option key={one}>{one}</option>
      ))}
    </select>
  );
}

const numbersOf = ({ instances }: Service) =>
  Array.from({ length: Math.max(1, ...instances.map(({ number }) => number)) }, (_, index) => `${index + 1}`);

/** The connection keys under which others hand to it; a microservice may do something else for each. */
export function keysTo(service: string, services: readonly Service[]): string[] {
  const keys = services.flatMap(({ nextService }) => Object.entries(nextService).flatMap(([key, names]) => (names.includes(service) ? [key] : [])));
  return [...new Set(keys)].sort();
}

/** What is wrong with metadata: nothing (null), it is JSON but no object (empty), or what the browser says. */
export function faultIn(text: string): string | null {
  try {
    const value = JSON.parse(text) as unknown;
    return typeof value === "object" && value !== null && !Array.isArray(value) ? null : "";
  } catch (failure) {
    return failure instanceof Error ? failure.message : String(failure);
  }
}
