import { useCallback, useRef, useState } from "react";
import * as calls from "../api/calls";
import type { LogSection } from "../api/records";
import type { LineSearch } from "../model/search";
import { EMPTY_BUFFER, withNewer, withOlder } from "../model/written";
import { useWords } from "../words";
import { Failure } from "./Failure";
import { Lines } from "./Lines";
import { toLine, toLogs, toPick, toPickedLine } from "./route";
import { useHeadline } from "./useHeadline";
import { usePolled } from "./usePolled";

interface LinePageProps {
  id: string;
  search: LineSearch;
  /** The id of the pick (a group of important log lines) from which the user opened this line. */
  pick: string | null;
}

/** Shows a log line together with the lines that its service wrote before and after it. */
export function LinePage({ id, search, pick }: LinePageProps) {
  const words = useWords();
  const { value, failure } = usePolled(`line ${id}`, () => loadContext(id), 0);
  const line = value?.lines.find((one) => one.id === id);
  const { stamp } = words.format;
  const strong = line ? words.around(line.service, stamp(Date.parse(line.at))) : value === null ? words.lineGone : failure ? words.noLogs : words.searching;
  useHeadline({ tone: line ? "ok" : "rest", strong, quiet: "", about: null });
  return (
    <main className="logs">
      <p className="where">
        {line && (
          <a className="link" href={toLogs({ service: line.service })}>
            {words.newestOf(line.service)}
          </a>
        )}
        <a className="link" href={pick ? toPick(pick) : toLogs(search)}>
          {pick ? words.picks.back : words.backToSearch}
        </a>
      </p>
      <Failure text={failure} />
      {value && <LineContext key={id} id={id} first={value} search={search} pick={pick} />}
    </main>
  );
}

/**
 * Number of attempts, one second apart, to load a line. Retries are needed because a live line is displayed shortly before it is stored.
 */
const TRIES = 4;

/** Loads the lines around the given one. Returns null if the line has expired from the log. */
async function loadContext(id: string): Promise<LogSection | null> {
  for (let tried = 1; ; tried++) {
    const section = await calls.linesAround(id).catch(calls.nullIfNotFound);
    if (section || tried === TRIES) return section;
    await new Promise((resolve) => window.setTimeout(resolve, 1_000));
  }
}

function LineContext({ id, first, search, pick }: LinePageProps & { first: LogSection }) {
  const words = useWords();
  // `older` and `newer` are the cursors for the adjacent pages, or null at the log's ends.
  const [{ written, older, newer }, store] = useState(() => ({ ...first, written: withNewer(EMPTY_BUFFER, first.lines, 0, true) }));
  const [failure, setFailure] = useState("");
  const [busy, setBusy] = useState(false);
  const loading = useRef(false);
  const loadMore = async (page: string, join: typeof withOlder, next: "older" | "newer") => {
    if (loading.current) return;
    loading.current = true;
    setBusy(true);
    try {
      const section = await calls.linesAround(id, page);
      store((before) => ({ ...before, written: join(before.written, section.lines), [next]: section[next] }));
      setFailure("");
    } catch (reason) {
      setFailure(calls.errorMessage(reason));
    }
    loading.current = false;
    setBusy(false);
  };
  const moreOlder = () => void (older && loadMore(older, withOlder, "older"));
  const moreNewer = () => void (newer && loadMore(newer, (before, lines) => withNewer(before, lines, 0, false), "newer"));
  const hrefOf = useCallback((line: string) => (pick ? toPickedLine(line, pick) : toLine(line, search)), [search, pick]);
  const paused = busy || failure !== "";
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
        written={written}
        label={words.logs}
        highlight={search.text}
        hrefOf={hrefOf}
        hit={id}
        loadOlder={older && !paused ? moreOlder : undefined}
        loadNewer={newer && !paused ? moreNewer : undefined}
      />
    </>
  );
}
