import { useState } from "react";
import * as api from "../api/calls";
import type { Parked } from "../api/records";
import { parseJsonLine } from "../model/jsonLog";
import { toPlainText } from "../model/safeText";
import { toSearchQuery } from "../model/search";
import { useWords } from "../words";
import { lineUrl } from "./route";
import { usePolled } from "./usePolled";

/** How long before the dead letter its stack trace may have been logged. It bounds the search. */
const MAX_LEAD_MS = 60_000;

/** Shows the stack trace that a client has logged for a dead letter. Searches the log only when the user opens it. */
export function StackTrace({ parked }: { parked: Parked }) {
  const words = useWords();
  const [isOpen, setIsOpen] = useState(false);
  return (
    parked.queue === "dead" && parked.service && (
      <details onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
        <summary>{words.stackTrace}</summary>
        {isOpen && <LoggedTrace parked={parked} />}
      </details>
    )
  );
}

function LoggedTrace({ parked: { service, trail, at } }: { parked: Parked }) {
  const words = useWords();
  // The text is part of the clients' protocol.
  const search = { service, text: `the handler failed on kanban ${trail.id} of flow`, from: at ? new Date(Date.parse(at) - MAX_LEAD_MS).toISOString() : "" };
  const query = `${toSearchQuery(search)}&limit=1`;
  const { value, failure } = usePolled(query, () => api.searchLines(query), 0);
  const [line] = value?.lines ?? [];
  if (!line) return <p className="quiet">{failure ?? (value ? words.noStackTrace : words.loading)}</p>;
  return (
    <>
      <pre className="text stack-trace" tabIndex={0} role="region" aria-label={words.stackTrace}>
        {toPlainText(parseJsonLine(line.text)?.text ?? line.text)}
      </pre>
      <a className="link" href={lineUrl(line.id, search)}>
        {words.showInLog}
      </a>
    </>
  );
}
