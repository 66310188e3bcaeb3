import { useCallback, useRef, useState } from "react";
import * as api from "../api/calls";
import type { LogSection } from "../api/records";
import type { LineSearch } from "../model/search";
import { EMPTY_BUFFER, withNewer, withOlder } from "../model/logBuffer";
import { useWords } from "../words";
import { ErrorMessage } from "./ErrorMessage";
import { Lines } from "./Lines";
import { lineUrl, logsUrl, pickUrl, pickedLineUrl } from "./route";
import { useHeadline } from "./useHeadline";
import { usePolled } from "./usePolled";

interface LinePageProps {
  id: string;
  search: LineSearch;
  /** The id of the pick (a group of important log lines) from which the user opened this line. */
  pickId: string | null;
}

/** Shows a log line together with the lines that its service wrote before and after it. */
export function LinePage({ id, search, pickId }: LinePageProps) {
  const words = useWords();
  const { value, failure } = usePolled(`line ${id}`, () => loadContext(id), 0);
  const line = value?.lines.find((candidate) => candidate.id === id);
  const { timestamp } = words.format;
  const title = line ? words.linesAround(line.service, timestamp(Date.parse(line.at))) : value === null ? words.lineGone : failure ? words.noLogs : words.searching;
  useHeadline({ tone: line ? "ok" : "rest", title, detail: "", link: null });
  return (
    <main className="logs">
      <p className="where">
        {line && (
          <a className="link" href={logsUrl({ service: line.service })}>
            {words.newestLinesOf(line.service)}
          </a>
        )}
        <a className="link" href={pickId ? pickUrl(pickId) : logsUrl(search)}>
          {pickId ? words.picks.back : words.backToSearch}
        </a>
      </p>
      <ErrorMessage text={failure} />
      {value && <LineContext key={id} id={id} initialSection={value} search={search} pickId={pickId} />}
    </main>
  );
}

/**
 * Number of attempts, one second apart, to load a line. Retries are needed because a live line is displayed shortly before it is stored.
 */
const MAX_ATTEMPTS = 4;

/** Loads the lines around the given one. Returns null if the line has expired from the log. */
async function loadContext(id: string): Promise<LogSection | null> {
  for (let attempt = 1; ; attempt++) {
    const section = await api.fetchLinesAround(id).catch(api.nullIfNotFound);
    if (section || attempt === MAX_ATTEMPTS) return section;
    await new Promise((resolve) => window.setTimeout(resolve, 1_000));
  }
}

function LineContext({ id, initialSection, search, pickId }: LinePageProps & { initialSection: LogSection }) {
  const words = useWords();
  // `older` and `newer` are the cursors for the adjacent pages, or null at the log's ends.
  const [{ buffer, older, newer }, setState] = useState(() => ({ ...initialSection, buffer: withNewer(EMPTY_BUFFER, initialSection.lines, 0, true) }));
  const [failure, setFailure] = useState("");
  const [busy, setBusy] = useState(false);
  const isLoading = useRef(false);
  const loadMore = async (cursor: string, merge: typeof withOlder, direction: "older" | "newer") => {
    if (isLoading.current) return;
    isLoading.current = true;
    setBusy(true);
    try {
      const section = await api.fetchLinesAround(id, cursor);
      setState((previous) => ({ ...previous, buffer: merge(previous.buffer, section.lines), [direction]: section[direction] }));
      setFailure("");
    } catch (error) {
      setFailure(api.errorMessage(error));
    }
    isLoading.current = false;
    setBusy(false);
  };
  const loadOlder = () => void (older && loadMore(older, withOlder, "older"));
  const loadNewer = () => void (newer && loadMore(newer, (previous, lines) => withNewer(previous, lines, 0, false), "newer"));
  const hrefOf = useCallback((lineId: string) => (pickId ? pickedLineUrl(lineId, pickId) : lineUrl(lineId, search)), [search, pickId]);
  const isPaused = busy || failure !== "";
  return (
    <>
      {failure && (
        <p className="bad" role="alert">
          {failure}{" "}
          <button type="button" className="link" onClick={() => setFailure("")}>
            {words.tryAgain}
          </button>
        </p>
      )}
      <Lines
        buffer={buffer}
        label={words.logs}
        highlight={search.text}
        hrefOf={hrefOf}
        targetId={id}
        loadOlder={older && !isPaused ? loadOlder : undefined}
        loadNewer={newer && !isPaused ? loadNewer : undefined}
      />
    </>
  );
}
