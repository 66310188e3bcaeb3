import { useCallback } from "react";
import * as calls from "../api/calls";
import type { Service, LogWriter } from "../api/records";
import type { StatusLine } from "../model/answer";
import { isEmptySearch, type LineSearch } from "../model/search";
import { countOf, isFull } from "../model/written";
import { useWords, type Words } from "../words";
import { Failure } from "./Failure";
import { LineForm } from "./LineForm";
import { Lines } from "./Lines";
import { toLine, toLogs } from "./route";
import { useHeadline } from "./useHeadline";
import { usePolled } from "./usePolled";
import { useLines } from "./useLines";

/** Number of consecutive empty result pages after which the search continues only on request. */
const MAX_EMPTY_PAGES = 3;
const WRITERS_POLL_MS = 10_000;
const NO_WRITERS: readonly LogWriter[] = [];

/** Shows and searches the live log of all microservices, with the newest lines at the bottom. */
export function LogsPage({ search, services }: { search: LineSearch; services: readonly Service[] }) {
  const words = useWords();
  const found = useLines(search);
  // `next` is the cursor for older lines.
  const { written, next, busy, failure, vain, begun } = found;
  // The services that have stored log lines.
  const writers = usePolled("writers", calls.writers, WRITERS_POLL_MS).value ?? NO_WRITERS;
  useHeadline(pageHeadline(search, found, writers, words));
  const hrefOf = useCallback((id: string) => toLine(id, search), [search]);
  const full = isFull(written);
  const autoLoads = next !== null && !busy && !full && !failure && vain < MAX_EMPTY_PAGES;
  return (
    <main className="logs">
      <LineForm search={search} services={services} writers={writers} />
      <Lines
        // Remount for each search, so that the view starts at the newest line.
        key={toLogs(search)}
        written={written}
        label={words.logs}
        highlight={search.text}
        hrefOf={hrefOf}
        loadOlder={autoLoads ? found.older : undefined}
        onFollow={found.follow}
        reload={found.again}
        before={
          <div className="end">
            <Failure text={failure} />
            {busy && <p className="quiet">{words.loading}</p>}
            {full && next !== null && <p className="quiet">{words.enough}</p>}
            {!busy && !full && !autoLoads && (next !== null || failure) && (
              <button type="button" className="plain" onClick={begun ? found.older : found.again}>
                {failure ? words.tryAgain : words.olderLines}
              </button>
            )}
          </div>
        }
      />
    </main>
  );
}

/** Builds the headline: a connection problem, the number of results or, without search conditions, the size of the log. */
function pageHeadline(search: LineSearch, found: ReturnType<typeof useLines>, writers: readonly LogWriter[], words: Words): StatusLine {
  const { count, when, moment } = words.format;
  const { written, next, reached, busy, failure, begun, lost } = found;
  const headline = (tone: StatusLine["tone"], strong: string, quiet = ""): StatusLine => ({ tone, strong, quiet, about: null });
  if (lost !== null) return begun ? headline("stale", words.noNewLines(when(lost)), words.tryingAgain) : headline("stale", words.noLogs, words.tryingAgain);
  const back = reached ? words.searchedBack(moment(Date.parse(reached))) : "";
  const lines = countOf(written);
  if (lines === 0) {
    if (failure) return headline("stale", words.noLogs);
    if (busy || !begun) return headline("rest", words.searching, back);
    return headline("rest", isEmptySearch(search) ? words.nothingWritten : words.noLineFound, back);
  }
  if (!isEmptySearch(search)) return headline("ok", words.foundLines(count(lines), next !== null), next === null ? "" : back);
  const all = writers.reduce((sum, writer) => sum + writer.lines, 0);
  const oldest = Math.min(...writers.map((writer) => Date.parse(writer.oldest)));
  return all > 0 ? headline("ok", words.linesSince(count(all), moment(oldest))) : headline("ok", words.logs);
}
