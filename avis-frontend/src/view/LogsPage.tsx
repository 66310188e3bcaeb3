import { useCallback } from "react";
import * as api from "../api/calls";
import type { Service, LogWriter } from "../api/records";
import type { Headline } from "../model/headline";
import { isEmptySearch, type LineSearch } from "../model/search";
import { lineCountOf, isFull } from "../model/logBuffer";
import { useWords, type Words } from "../words";
import { ErrorMessage } from "./ErrorMessage";
import { LineForm } from "./LineForm";
import { Lines } from "./Lines";
import { lineUrl, logsUrl } from "./route";
import { useHeadline } from "./useHeadline";
import { usePolled } from "./usePolled";
import { useLines } from "./useLines";

/** Number of consecutive empty result pages after which the search continues only on request. */
const MAX_EMPTY_PAGES = 3;
const WRITERS_POLL_INTERVAL_MS = 10_000;
const NO_WRITERS: readonly LogWriter[] = [];

/** Shows and searches the live log of all microservices, with the newest lines at the bottom. */
export function LogsPage({ search, services }: { search: LineSearch; services: readonly Service[] }) {
  const words = useWords();
  const results = useLines(search);
  // `next` is the cursor for older lines.
  const { buffer, next, busy, failure, emptyPageCount, hasLoaded } = results;
  // The services that have stored log lines.
  const writers = usePolled("writers", api.fetchLogWriters, WRITERS_POLL_INTERVAL_MS).value ?? NO_WRITERS;
  useHeadline(pageHeadline(search, results, writers, words));
  const hrefOf = useCallback((id: string) => lineUrl(id, search), [search]);
  const isAtLimit = isFull(buffer);
  const shouldAutoLoad = next !== null && !busy && !isAtLimit && !failure && emptyPageCount < MAX_EMPTY_PAGES;
  return (
    <main className="logs">
      <LineForm search={search} services={services} writers={writers} />
      <Lines
        // Remount for each search, so that the view starts at the newest line.
        key={logsUrl(search)}
        buffer={buffer}
        label={words.logs}
        highlight={search.text}
        hrefOf={hrefOf}
        loadOlder={shouldAutoLoad ? results.loadOlder : undefined}
        onFollow={results.setFollowing}
        reload={results.restart}
        header={
          <div className="end">
            <ErrorMessage text={failure} />
            {busy && <p className="quiet">{words.loading}</p>}
            {isAtLimit && next !== null && <p className="quiet">{words.resultLimitReached}</p>}
            {!busy && !isAtLimit && !shouldAutoLoad && (next !== null || failure) && (
              <button type="button" className="plain" onClick={hasLoaded ? results.loadOlder : results.restart}>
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
function pageHeadline(search: LineSearch, results: ReturnType<typeof useLines>, writers: readonly LogWriter[], words: Words): Headline {
  const { count, eventTime, dateTime } = words.format;
  const { buffer, next, searchedBackTo, busy, failure, hasLoaded, disconnectedAt } = results;
  const headline = (tone: Headline["tone"], title: string, detail = ""): Headline => ({ tone, title, detail, link: null });
  if (disconnectedAt !== null) return hasLoaded ? headline("stale", words.noNewLines(eventTime(disconnectedAt)), words.tryingAgain) : headline("stale", words.noLogs, words.tryingAgain);
  const searchedBackText = searchedBackTo ? words.searchedBack(dateTime(Date.parse(searchedBackTo))) : "";
  const lineCount = lineCountOf(buffer);
  if (lineCount === 0) {
    if (failure) return headline("stale", words.noLogs);
    if (busy || !hasLoaded) return headline("rest", words.searching, searchedBackText);
    return headline("rest", isEmptySearch(search) ? words.nothingWritten : words.noLineFound, searchedBackText);
  }
  if (!isEmptySearch(search)) return headline("ok", words.foundLines(count(lineCount), next !== null), next === null ? "" : searchedBackText);
  const totalLines = writers.reduce((sum, writer) => sum + writer.lines, 0);
  const oldest = Math.min(...writers.map((writer) => Date.parse(writer.oldest)));
  return totalLines > 0 ? headline("ok", words.linesSince(count(totalLines), dateTime(oldest))) : headline("ok", words.logs);
}
