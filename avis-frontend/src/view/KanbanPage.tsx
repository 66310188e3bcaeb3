import { useEffect, useEffectEvent, useRef } from "react";
import * as api from "../api/calls";
import type { LoggedKanban, Service } from "../api/records";
import { kanbanPageFetcher } from "../api/results";
import type { Headline, DeviceFacts } from "../model/headline";
import { summarizeMetadata } from "../model/metadata";
import { escapeHidden } from "../model/safeText";
import { isEmptySearch, toApiQuery, type KanbanSearch } from "../model/search";
import { MANUAL_SENDER } from "../model/timeline";
import { machineOf } from "../model/trend";
import { useWords, type Words } from "../words";
import { deviceNow } from "../words/plantTime";
import { ErrorMessage } from "./ErrorMessage";
import { flowUrl, sendUrl } from "./route";
import { SaveResults } from "./SaveResults";
import { SearchForm } from "./SearchForm";
import { useHeadline } from "./useHeadline";
import { usePolled, type Polled } from "./usePolled";
import { useSearch } from "./useSearch";

/** Maximum number of results to load, which keeps the page responsive. */
const MAX_RESULTS = 1_000;
/** Number of consecutive empty result pages after which the search continues only on request. */
const MAX_EMPTY_PAGES = 3;
/** How often the headline polls for a newer kanban. The list is not refreshed, so it stays still while being read. */
const NEWEST_POLL_INTERVAL_MS = 5_000;

interface KanbanPageProps {
  search: KanbanSearch;
  services: readonly Service[];
  facts: DeviceFacts | undefined;
  canEdit: boolean;
}

/** Searches the kanban log. Shows the newest results first and loads more on scrolling. `canEdit` is whether the user may make changes. */
export function KanbanPage({ search, services, facts, canEdit }: KanbanPageProps) {
  const words = useWords();
  const results = useSearch(toApiQuery(search));
  // `next` is the cursor for older results.
  const { kanban, next, busy, failure, emptyPageCount, receivedAt, oldest, loadMore } = results;
  const isUnfiltered = isEmptySearch(search);
  const newest = usePolled(`newest ${isUnfiltered}`, async () => (isUnfiltered ? (await api.searchKanban("limit=1")).kanban[0] : undefined), isUnfiltered ? NEWEST_POLL_INTERVAL_MS : 0);
  useHeadline(pageHeadline(search, results, newest, facts, words));
  const isAtLimit = kanban.length >= MAX_RESULTS;
  const shouldAutoLoad = next !== null && !failure && !isAtLimit && emptyPageCount < MAX_EMPTY_PAGES;

  const listEnd = useRef<HTMLDivElement>(null);
  const onEndVisible = useEffectEvent(loadMore);
  useEffect(() => {
    if (!listEnd.current || !shouldAutoLoad || busy) return;
    // Create a new observer after each page: its initial callback reports whether the end of the list is still in view.
    const observer = new IntersectionObserver(([entry]) => entry?.isIntersecting && onEndVisible(), { rootMargin: "400px" });
    observer.observe(listEnd.current);
    return () => observer.disconnect();
  }, [shouldAutoLoad, busy, kanban.length]);

  return (
    <main>
      <div className="log">
        <SearchForm search={search} services={services}>
          {receivedAt !== null && <span className="quiet">{words.asOf(words.format.eventTime(receivedAt))}</span>}
          {oldest && <span className="quiet">{words.logReaches(words.format.dateTime(Date.parse(oldest)))}</span>}
          <button type="submit" className="link" onClick={results.restart}>
            {words.refresh}
          </button>
          <SaveResults key={toApiQuery(search)} fetchPage={kanbanPageFetcher(toApiQuery(search))} fileName="aion-kanban.jsonl" />
          {canEdit && (
            <a className="link" href={sendUrl()}>
              {words.sendTitle}
            </a>
          )}
        </SearchForm>
        <ol className="found" aria-label={words.kanban} aria-busy={busy}>
          {kanban.map((entry) => (
            <Row key={entry.id} kanban={entry} />
          ))}
        </ol>
        <div ref={listEnd} className="end">
          <ErrorMessage text={failure} />
          {isAtLimit && <p className="quiet">{words.resultLimitReached}</p>}
          {busy && <p className="quiet">{words.loading}</p>}
          {!busy && !isAtLimit && next !== null && (
            <button type="button" className="plain" onClick={loadMore}>
              {failure ? words.tryAgain : words.loadOlder}
            </button>
          )}
        </div>
      </div>
    </main>
  );
}

/** Builds the headline: the number of results or, without search conditions, the newest kanban. */
function pageHeadline(
  search: KanbanSearch,
  { kanban, next, searchedBackTo, busy, failure }: ReturnType<typeof useSearch>,
  polled: Polled<LoggedKanban | undefined>,
  facts: DeviceFacts | undefined,
  words: Words,
): Headline {
  const { count, eventTime, dateTime } = words.format;
  const newest = polled.value ?? kanban[0];
  const searchedBackText = searchedBackTo ? words.searchedBack(dateTime(Date.parse(searchedBackTo))) : "";
  if (facts?.logLagMs && !failure) return logLagHeadline(facts.logLagMs, words);
  if (!newest) {
    if (failure) return { tone: "stale", title: words.searchFailed, detail: "", link: null };
    if (busy) return { tone: "rest", title: words.searching, detail: searchedBackText, link: null };
    return { tone: "rest", title: isEmptySearch(search) ? words.logEmpty : words.noneFound, detail: searchedBackText, link: null };
  }
  if (!isEmptySearch(search)) {
    return { tone: "ok", title: words.foundKanban(count(kanban.length), next !== null), detail: next === null ? "" : searchedBackText, link: null };
  }
  if (polled.failure && polled.receivedAt) return { tone: "stale", title: words.noUpdatesSince(eventTime(polled.receivedAt)), detail: words.tryingAgain, link: null };
  const dead = facts?.dead ?? 0;
  const title = words.newestKanban(senderLabel(newest.service, words), newest.at ? eventTime(Date.parse(newest.at)) : "");
  return { tone: "ok", title, detail: dead > 0 ? words.givenUp(count(dead)) : "", link: dead > 0 ? "parked" : null, isVolatile: true };
}

/** Returns the headline for a kanban log that lags behind. It takes precedence over other headlines about the log. */
export const logLagHeadline = (lagMs: number, words: Words): Headline => ({
  tone: "note",
  title: words.logBehind(words.format.roughDuration(lagMs)),
  detail: words.notStoredYet,
  link: null,
});

export const senderLabel = (service: string, words: Words) => (service === MANUAL_SENDER ? words.byHand : escapeHidden(service));

/** Times more recent than this are shown without a date. */
const DATELESS_SPAN_MS = 20 * 3_600_000;
const isRecent = (time: number) => deviceNow() - time < DATELESS_SPAN_MS;

function Row({ kanban }: { kanban: LoggedKanban }) {
  const words = useWords();
  // `bodyError` is the reason why the log lacks the kanban's body, or empty.
  const { id, flow, service, number: instanceNumber, key, at, metadata, fileList, bad: bodyError } = kanban;
  // `thing` is the name of the machine that the kanban comes from. It defaults to the service's name.
  const { thing } = machineOf(service, metadata);
  const time = at ? Date.parse(at) : 0;
  const { timeOfDay, dateTime, count } = words.format;
  return (
    <li>
      <a href={flowUrl(flow, id)}>
        <time className="mono" dateTime={at ?? ""}>
          {isRecent(time) ? timeOfDay(time) : dateTime(time)}
        </time>
        <b>
          {senderLabel(service, words)}
          {instanceNumber > 1 && <span className="quiet"> {instanceNumber}</span>}
          {thing !== service && <span className="quiet"> {escapeHidden(thing)}</span>}
        </b>
        <span className="quiet key">{escapeHidden(key)}</span>
        <span className="what">{escapeHidden(bodyError) || summarizeMetadata(metadata) || <span className="quiet">{words.noOutputKanban}</span>}</span>
        {fileList.length > 0 && <span className="quiet">{words.fileCount(count(fileList.length))}</span>}
      </a>
    </li>
  );
}
