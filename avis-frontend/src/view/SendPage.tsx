import { useEffect, useState } from "react";
import * as calls from "../api/calls";
import { getDraft, storeDraft } from "../api/drafts";
import type { Service } from "../api/records";
import { takesKanban } from "../model/state";
import { useWords } from "../words";
import { leaveOnEscape } from "./Editor";
import { Failure } from "./Failure";
import { navigate, toFlow } from "./route";
import { useSelection } from "./useSelection";

interface SendPageProps {
  /** The services, or null until they have loaded. */
  services: readonly Service[] | null;
  /** The service that the URL names. */
  chosen: string | null;
  canEdit: boolean;
}

/** The recipient of the most recent draft. The metadata text is stored separately for each service. */
interface Draft {
  service: string;
  number: string;
  key: string;
}

const PAGE = "send";
const EMPTY = "{\n  \n}";
const draftKey = (service: string) => `${PAGE} ${service}`;
/** Returns the metadata text, or null if it is blank or the unchanged template. */
export const typedIn = (metadata: string) => (metadata === EMPTY || !metadata.trim() ? null : metadata);

/**
 * Lets the user send a kanban manually, and opens its flow once RabbitMQ has accepted it. `canEdit` is whether the user may make changes.
 */
export function SendPage({ services, chosen, canEdit }: SendPageProps) {
  const words = useWords();
  const [draft] = useState(() => getDraft<Draft>(PAGE));
  const receivers = services?.filter(takesKanban) ?? [];
  const [picked, pick] = useSelection(
    receivers.map(({ name }) => name),
    chosen ?? draft?.service ?? "",
  );
  const service = receivers.find(({ name }) => name === picked);
  // Restore the draft's instance number and connection key, unless the URL names another service.
  const restored = chosen === null || chosen === draft?.service ? draft : null;
  const numbers = service ? numbersOf(service) : [];
  const [number, pickNumber] = useSelection(numbers, restored?.number);
  const keys = service ? keysTo(service.name, services ?? []) : [];
  const [key, pickKey] = useSelection(keys, restored?.key);
  const [typed, setTyped] = useState({ service: "", metadata: EMPTY });
  // Keep the text if the selected service has been removed.
  const receiver = picked || typed.service;
  const metadata = typed.service === receiver ? typed.metadata : (getDraft<string>(draftKey(receiver)) ?? EMPTY);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const fault = faultIn(metadata);
  useEffect(() => {
    // No service is selected until the services have loaded.
    if (!picked) return;
    const text = typedIn(metadata);
    storeDraft(draftKey(picked), text);
    storeDraft(PAGE, text && { service: picked, number, key });
  }, [picked, number, key, metadata]);
  const ready = service && number && (key || keys.length === 0) && fault === null && !busy;
  const send = async () => {
    if (!ready) return;
    setBusy(true);
    setFailure("");
    try {
      const { flow } = await calls.send(service.name, Number(number), key, metadata);
      // Clear the draft directly, because the user may have left the page. Keep it if it was edited during the request.
      if (getDraft<string>(draftKey(picked)) === metadata) {
        storeDraft(draftKey(picked), null);
        storeDraft(PAGE, null);
      }
      navigate(toFlow(flow));
    } catch (reason) {
      setFailure(calls.errorMessage(reason));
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
        {receivers.length === 0 && services && <p>{words.noService}</p>}
        {receivers.length > 0 && canEdit && (
          <>
            <div className="row">
              <label className="wide">
                {words.sendTo}
                <Values
                  autoFocus
                  value={picked}
                  values={receivers.map(({ name }) => name)}
                  pick={(name) => {
                    pick(name);
                    // Carry the text over to the newly selected service, unless that service has its own draft.
                    if (getDraft<string>(draftKey(name)) === null) setTyped({ service: name, metadata });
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
                onChange={({ target }) => setTyped({ service: receiver, metadata: target.value })}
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
  /** The selected value, or an empty string if it no longer exists. */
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

/** Returns the connection keys that route to a service. A microservice may behave differently for each key. */
export function keysTo(service: string, services: readonly Service[]): string[] {
  const keys = services.flatMap(({ nextService }) => Object.entries(nextService).flatMap(([key, names]) => (names.includes(service) ? [key] : [])));
  return [...new Set(keys)].sort();
}

/** Validates metadata text. Returns null for a JSON object, an empty string for other JSON, and the parser's message for invalid JSON. */
export function faultIn(text: string): string | null {
  try {
    const value = JSON.parse(text) as unknown;
    return typeof value === "object" && value !== null && !Array.isArray(value) ? null : "";
  } catch (failure) {
    return failure instanceof Error ? failure.message : String(failure);
  }
}
