import { useEffect, useEffectEvent, useRef } from "react";
import * as calls from "../api/calls";
import type { LoggedKanban, Service } from "../api/records";
import { kanbanPages } from "../api/results";
import type { StatusLine, Facts } from "../model/answer";
import { summary } from "../model/metadata";
import { visible } from "../model/readable";
import { isEmptySearch, queryOf, type Search } from "../model/search";
import { BY_HAND } from "../model/timeline";
import { machineOf } from "../model/trend";
import { useWords, type Words } from "../words";
import { deviceNow } from "../words/plantTime";
import { Failure } from "./Failure";
import { toFlow, toSend } from "./route";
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
const NEWEST_POLL_MS = 5_000;

interface KanbanPageProps {
  search: Search;
  services: readonly Service[];
  facts: Facts | undefined;
  canEdit: boolean;
}

/** Searches the kanban log. Shows the newest results first and loads more on scrolling. `canEdit` is whether the user may make changes. */
export function KanbanPage({ search, services, facts, canEdit }: KanbanPageProps) {
  const words = useWords();
  const found = useSearch(queryOf(search));
  // `next` is the cursor for older results.
  const { kanban, next, busy, failure, vain, heard, oldest, more } = found;
  const all = isEmptySearch(search);
  const newest = usePolled(`newest ${all}`, async () => (all ? (await calls.search("limit=1")).kanban[0] : undefined), all ? NEWEST_POLL_MS : 0);
  useHeadline(pageHeadline(search, found, newest, facts, words));
  const full = kanban.length >= MAX_RESULTS;
  const autoLoads = next !== null && !failure && !full && vain < MAX_EMPTY_PAGES;

  const end = useRef<HTMLDivElement>(null);
  const loadOlder = useEffectEvent(more);
  useEffect(() => {
    if (!end.current || !autoLoads || busy) return;
    // Create a new observer after each page: its initial callback reports whether the end of the list is still in view.
    const observer = new IntersectionObserver(([entry]) => entry?.isIntersecting && loadOlder(), { rootMargin: "400px" });
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [autoLoads, busy, kanban.length]);

  return (
    <main>
      <div className="log">
        <SearchForm search={search} services={services}>
          {heard !== null && <span className="quiet">{words.asOf(words.format.when(heard))}</span>}
          {oldest && <span className="quiet">{words.logReaches(words.format.moment(Date.parse(oldest)))}</span>}
          <button type="button" className="link" onClick={found.again}>
            {words.refresh}
          </button>
          <SaveResults key={queryOf(search)} pages={kanbanPages(queryOf(search))} name="aion-kanban.jsonl" />
          {canEdit && (
            <a className="link" href={toSend()}>
              {words.sendTitle}
            </a>
          )}
        </SearchForm>
        <ol className="found" aria-label={words.kanban} aria-busy={busy}>
          {kanban.map((one) => (
            <Row key={one.id} kanban={one} />
          ))}
        </ol>
        <div ref={end} className="end">
          <Failure text={failure} />
          {full && <p className="quiet">{words.enough}</p>}
          {busy && <p className="quiet">{words.loading}</p>}
          {!busy && !full && next !== null && (
            <button type="button" className="plain" onClick={more}>
              {failure ? words.tryAgain : words.older}
            </button>
          )}
        </div>
      </div>
    </main>
  );
}

/** Builds the headline: the number of results or, without search conditions, the newest kanban. */
function pageHeadline(
  search: Search,
  { kanban, next, reached, busy, failure }: ReturnType<typeof useSearch>,
  polled: Polled<LoggedKanban | undefined>,
  facts: Facts | undefined,
  words: Words,
): StatusLine {
  const { count, when, moment } = words.format;
  const newest = polled.value ?? kanban[0];
  const back = reached ? words.searchedBack(moment(Date.parse(reached))) : "";
  if (facts?.logLag && !failure) return logBehind(facts.logLag, words);
  if (!newest) {
    if (failure) return { tone: "stale", strong: words.searchFailed, quiet: "", about: null };
    if (busy) return { tone: "rest", strong: words.searching, quiet: back, about: null };
    return { tone: "rest", strong: isEmptySearch(search) ? words.logEmpty : words.noneFound, quiet: back, about: null };
  }
  if (!isEmptySearch(search)) {
    return { tone: "ok", strong: words.foundKanban(count(kanban.length), next !== null), quiet: next === null ? "" : back, about: null };
  }
  if (polled.failure && polled.heard) return { tone: "stale", strong: words.noNews(when(polled.heard)), quiet: words.tryingAgain, about: null };
  const dead = facts?.dead ?? 0;
  const strong = words.newest(nameOf(newest.service, words), newest.at ? when(Date.parse(newest.at)) : "");
  return { tone: "ok", strong, quiet: dead > 0 ? words.givenUp(count(dead)) : "", about: dead > 0 ? "parked" : null, changing: true };
}

/** Returns the headline for a kanban log that lags behind. It takes precedence over other headlines about the log. */
export const logBehind = (lag: number, words: Words): StatusLine => ({
  tone: "note",
  strong: words.logBehind(words.format.span(lag)),
  quiet: words.notStoredYet,
  about: null,
});

export const nameOf = (service: string, words: Words) => (service === BY_HAND ? words.byHand : visible(service));

/** Times more recent than this are shown without a date. */
const DATELESS_SPAN = 20 * 3_600_000;
const isRecent = (time: number) => deviceNow() - time < DATELESS_SPAN;

function Row({ kanban }: { kanban: LoggedKanban }) {
  const words = useWords();
  // `bodyError` is the reason why the log lacks the kanban's body, or empty.
  const { id, flow, service, number, key, at, metadata, fileList, bad } = kanban;
  const { thing } = machineOf(service, metadata);
  const time = at ? Date.parse(at) : 0;
  const { seconds, moment, count } = words.format;
  return (
    <li>
      <a href={toFlow(flow, id)}>
        <time className="mono" dateTime={at ?? ""}>
          {isRecent(time) ? seconds(time) : moment(time)}
        </time>
        <b>
          {nameOf(service, words)}
          {number > 1 && <span className="quiet"> {number}</span>}
          {thing !== service && <span className="quiet"> {visible(thing)}</span>}
        </b>
        <span className="quiet key">{visible(key)}</span>
        <span className="what">{visible(bad) || summary(metadata) || <span className="quiet">{words.nothingIn}</span>}</span>
        {fileList.length > 0 && <span className="quiet">{words.fileCount(count(fileList.length))}</span>}
      </a>
    </li>
  );
}
