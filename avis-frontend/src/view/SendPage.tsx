import { useEffect, useState } from "react";
import * as api from "../api/calls";
import { getDraft, storeDraft } from "../api/drafts";
import type { Service } from "../api/records";
import { hasInputQueue } from "../model/state";
import { useWords } from "../words";
import { leaveOnEscape } from "./TextAreaEditor";
import { ErrorMessage } from "./ErrorMessage";
import { navigate, flowUrl } from "./route";
import { useSelection } from "./useSelection";

interface SendPageProps {
  /** The services, or null until they have loaded. */
  services: readonly Service[] | null;
  /** The service that the URL names. */
  requestedService: string | null;
  canEdit: boolean;
}

/**
 * The recipient of the most recent draft: the service, its instance number and the connection key. The metadata text is stored separately
 * for each service.
 */
interface RecipientDraft {
  service: string;
  number: string;
  key: string;
}

const DRAFT_KEY = "send";
const METADATA_TEMPLATE = "{\n  \n}";
const metadataDraftKey = (service: string) => `${DRAFT_KEY} ${service}`;
/** Returns the metadata text, or null if it is blank or the unchanged template. */
export const editedMetadata = (metadata: string) => (metadata === METADATA_TEMPLATE || !metadata.trim() ? null : metadata);

/**
 * Lets the user send a kanban manually, and opens its flow once RabbitMQ has accepted it. `canEdit` is whether the user may make changes.
 */
export function SendPage({ services, requestedService, canEdit }: SendPageProps) {
  const words = useWords();
  const [draft] = useState(() => getDraft<RecipientDraft>(DRAFT_KEY));
  const receivers = services?.filter(hasInputQueue) ?? [];
  const [selectedName, selectName] = useSelection(
    receivers.map(({ name }) => name),
    requestedService ?? draft?.service ?? "",
  );
  const service = receivers.find(({ name }) => name === selectedName);
  // Restore the draft's instance number and connection key, unless the URL names another service.
  const restoredDraft = requestedService === null || requestedService === draft?.service ? draft : null;
  const instanceNumbers = service ? instanceNumbersOf(service) : [];
  const [number, selectNumber] = useSelection(instanceNumbers, restoredDraft?.number);
  const keys = service ? connectionKeysTo(service.name, services ?? []) : [];
  const [key, selectKey] = useSelection(keys, restoredDraft?.key);
  const [input, setInput] = useState({ service: "", metadata: METADATA_TEMPLATE });
  // Keep the text if the selected service has been removed.
  const receiver = selectedName || input.service;
  const metadata = input.service === receiver ? input.metadata : (getDraft<string>(metadataDraftKey(receiver)) ?? METADATA_TEMPLATE);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const jsonError = validateMetadata(metadata);
  useEffect(() => {
    // No service is selected until the services have loaded.
    if (!selectedName) return;
    const text = editedMetadata(metadata);
    storeDraft(metadataDraftKey(selectedName), text);
    storeDraft(DRAFT_KEY, text && { service: selectedName, number, key });
  }, [selectedName, number, key, metadata]);
  const canSend = service && number && (key || keys.length === 0) && jsonError === null && !busy;
  const send = async () => {
    if (!canSend) return;
    setBusy(true);
    setFailure("");
    try {
      const { flow } = await api.sendKanban(service.name, Number(number), key, metadata);
      // Clear the draft directly, because the user may have left the page. Keep it if it was edited during the request.
      if (getDraft<string>(metadataDraftKey(selectedName)) === metadata) {
        storeDraft(metadataDraftKey(selectedName), null);
        storeDraft(DRAFT_KEY, null);
      }
      navigate(flowUrl(flow));
    } catch (error) {
      setFailure(api.errorMessage(error));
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
          <p className="quiet">{words.sendHelp}</p>
        </div>
        {receivers.length === 0 && services && <p>{words.noService}</p>}
        {receivers.length > 0 && !canEdit && <p>{words.sendReadOnly}</p>}
        {receivers.length > 0 && canEdit && (
          <>
            <div className="row">
              <label className="wide">
                {words.sendTo}
                <RequiredSelect
                  autoFocus
                  value={selectedName}
                  values={receivers.map(({ name }) => name)}
                  onSelect={(name) => {
                    selectName(name);
                    // Carry the text over to the newly selected service, unless that service has its own draft.
                    if (getDraft<string>(metadataDraftKey(name)) === null) setInput({ service: name, metadata });
                    selectNumber("");
                    selectKey("");
                  }}
                />
              </label>
              {(instanceNumbers.length > 1 || (service && !number)) && (
                <label>
                  {words.instanceNumber}
                  <RequiredSelect value={number} values={instanceNumbers} onSelect={selectNumber} />
                </label>
              )}
              {(keys.some((candidate) => candidate !== "default") || (keys.length > 0 && !key)) && (
                <label>
                  {words.connectionKey}
                  <RequiredSelect value={key} values={keys} onSelect={selectKey} />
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
                aria-invalid={jsonError !== null}
                aria-describedby="fault"
                onChange={({ target }) => setInput({ service: receiver, metadata: target.value })}
                onKeyDown={(event) => {
                  leaveOnEscape(event);
                  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) event.currentTarget.form?.requestSubmit();
                }}
              />
            </label>
            <p id="fault" className="fault" role="status">
              {jsonError === null ? "" : jsonError ? words.notJson(jsonError) : words.mustBeObject}
            </p>
            <ErrorMessage text={failure} />
            <p className="act">
              <button type="submit" disabled={!canSend}>
                {words.send}
              </button>
            </p>
          </>
        )}
      </form>
    </main>
  );
}

interface RequiredSelectProps {
  /** The selected value, or an empty string if it no longer exists. */
  value: string;
  values: readonly string[];
  onSelect: (value: string) => void;
  autoFocus?: boolean;
}

function RequiredSelect({ value, values, onSelect, autoFocus = false }: RequiredSelectProps) {
  return (
    <select required autoFocus={autoFocus} value={value} onChange={({ target }) => onSelect(target.value)}>
      {!value && <option value="" />}
      {values.map((option) => (
        <option key={option}>{option}</option>
      ))}
    </select>
  );
}

const instanceNumbersOf = ({ instances }: Service) =>
  Array.from({ length: Math.max(1, ...instances.map(({ number }) => number)) }, (_, index) => `${index + 1}`);

/** Returns the connection keys that route to a service. A microservice may behave differently for each key. */
export function connectionKeysTo(service: string, services: readonly Service[]): string[] {
  const keys = services.flatMap(({ nextService }) => Object.entries(nextService).flatMap(([key, names]) => (names.includes(service) ? [key] : [])));
  return [...new Set(keys)].sort();
}

/** Validates metadata text. Returns null for a JSON object, an empty string for other JSON, and the parser's message for invalid JSON. */
export function validateMetadata(text: string): string | null {
  try {
    const value = JSON.parse(text) as unknown;
    return typeof value === "object" && value !== null && !Array.isArray(value) ? null : "";
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
