import { useState } from "react";
import * as api from "../api/calls";
import type { Parked } from "../api/records";
import { parseJsonLine } from "../model/jsonLog";
import { plainStackTrace } from "../model/parked";
import { toPlainText } from "../model/safeText";
import { toSearchQuery } from "../model/search";
import { useWords } from "../words";
import { lineUrl } from "./route";
import { usePolled } from "./usePolled";

/** How long before the dead letter its stack trace may have been logged. It bounds the search. */
const MAX_LEAD_MS = 60_000;
const MAX_LINES = 500;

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
  const { value, failure } = usePolled(query, () => fetchTrace(query, trail.id), 0);
  if (!value) return <p className="quiet">{failure ?? (value === null ? words.noStackTrace : words.loading)}</p>;
  return (
    <>
      <pre className="text stack-trace" tabIndex={0} role="region" aria-label={words.stackTrace}>
        {toPlainText(value.text)}
      </pre>
      <a className="link" href={lineUrl(value.id, search)}>
        {words.showInLog}
      </a>
    </>
  );
}

async function fetchTrace(query: string, kanbanId: string) {
  const [line] = (await api.searchLines(query)).lines;
  if (!line) return null;
  const text = parseJsonLine(line.text)?.text ?? plainStackTrace(line, (await api.fetchLinesAround(line.id, "", MAX_LINES)).lines, kanbanId);
  return { id: line.id, text };
}
