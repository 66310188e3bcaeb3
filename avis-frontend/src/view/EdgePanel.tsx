import { useRef } from "react";
import * as api from "../api/calls";
import type { LoggedKanban } from "../api/records";
import { edgeId, type Graph } from "../model/graph";
import type { LiveState } from "../model/live";
import { toSearchQuery } from "../model/search";
import { useWords } from "../words";
import { KanbanContent } from "./KanbanContent";
import { Fact } from "./Fact";
import { KanbanFiles } from "./Files";
import { StaleDataNotice } from "./StaleDataNotice";
import { Panel, PanelSection } from "./Panel";
import { flowUrl, serviceUrl } from "./route";
import { waitingText } from "./statusText";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 2_000;
/** How many of the sender's latest kanban are checked for one with this edge's connection keys. */
const RECENT_COUNT = 200;
/** The interval for searching the log by key. Such a search may scan all of the sender's output. */
const SEARCH_INTERVAL_MS = 60_000;

/** The minimum time to show a kanban with files. */
const MIN_DISPLAY_MS = 10_000;
/** The maximum wait for a kanban's pictures, which may be megabytes each. */
const MAX_LOAD_MS = 60_000;

interface LatestKanbanState {
  kanban: LoggedKanban | undefined;
  /** When this kanban was first shown, from `performance.now()`. Each successful search of the log also resets it. */
  shownAt: number;
  /** The time back to which the log was searched, or null if the search is complete. */
  searchedBackTo: string | null;
  /** The position at which the search continues for each connection key, or null if the search for that key is complete. */
  cursors: readonly (string | null)[];
  /** The time of the last search, from `performance.now()`. */
  searchedAt: number;
  /** The last search's error message, or empty. */
  failure: string;
}

const INITIAL_STATE: LatestKanbanState = { kanban: undefined, shownAt: -Infinity, searchedBackTo: null, cursors: [], searchedAt: -Infinity, failure: "" };

/** Shows the traffic on one edge, the route from one microservice to another: its rate and its latest kanban. */
export function EdgePanel({ from, to, graph, live }: { from: string; to: string; graph: Graph; live: LiveState }) {
  const words = useWords();
  const edge = graph.edges.find(({ id }) => id === edgeId(from, to));
  const keys = edge?.keys ?? [];
  const filesRef = useRef<HTMLDivElement>(null);
  const { value, failure, receivedAt } = usePolled<LatestKanbanState>(
    `kanban ${from} ${to} ${keys.join(" ")}`,
    async (previous) => (previous && shouldKeepShowing(previous, [...(filesRef.current?.querySelectorAll("img") ?? [])]) ? previous : findLatest(from, keys, previous)),
    POLL_INTERVAL_MS,
  );
  const title = `${from} → ${to}`;
  if (!edge) {
    return (
      <Panel title={title}>
        <p>{words.noLongerExists(title)}</p>
      </Panel>
    );
  }
  const kanban = value?.kanban;
  const target = live.nodes.get(to);
  return (
    <Panel title={title}>
      <p className="quiet">{words.keys(keys.join(", "))}</p>
      <PanelSection title={words.metricsTitle}>
        <dl>
          <Fact name={words.finished} value={words.format.rate(live.edges.get(edge.id)?.rate ?? 0)} />
          {target && (
            <div>
              <dt>
                {words.waiting} (
                <a className="link" href={serviceUrl(to)}>
                  {to}
                </a>
                )
              </dt>
              <dd>{waitingText(target, words)}</dd>
            </div>
          )}
        </dl>
      </PanelSection>
      <PanelSection title={words.latestKanban} aside={kanban?.at && words.format.eventTime(Date.parse(kanban.at))}>
        {kanban ? (
          <>
            <div ref={filesRef}>
              {kanban.fileList.length > 0 && <KanbanFiles id={kanban.id} />}
              <KanbanContent id={kanban.id} service={kanban.service} metadata={kanban.metadata} at={kanban.at} bodyError={kanban.bad} />
            </div>
            <a className="link" href={flowUrl(kanban.flow, kanban.id)}>
              {words.openFlow}
            </a>
            <StaleDataNotice failure={failure} receivedAt={receivedAt} />
          </>
        ) : value ? (
          <p className="quiet">
            {value.failure || (value.searchedBackTo ? words.searchedBack(words.format.dateTime(Date.parse(value.searchedBackTo))) : words.noKanban)}
          </p>
        ) : (
          <p className="quiet">{failure ?? words.loading}</p>
        )}
      </PanelSection>
    </Panel>
  );
}

/** Returns whether to keep showing a kanban, to give its files time to load and be seen. */
export function shouldKeepShowing({ kanban, shownAt }: Pick<LatestKanbanState, "shownAt"> & { kanban?: { fileList: string[] } | undefined }, pictures: readonly { complete: boolean }[]) {
  const shownForMs = performance.now() - shownAt;
  if (!kanban || kanban.fileList.length === 0) return false;
  return shownForMs < MIN_DISPLAY_MS || (shownForMs < MAX_LOAD_MS && pictures.some(({ complete }) => !complete));
}

/** Finds an edge's latest kanban among the sender's recent output. For a rare key, searches further back one page at a time. */
export async function findLatest(from: string, keys: readonly string[], previous = INITIAL_STATE): Promise<LatestKanbanState> {
  const recentKanban = await api.fetchLatestKanban(from, RECENT_COUNT);
  const kanban = recentKanban.find(({ key }) => keys.includes(key || "default"));
  if (kanban) return { ...previous, kanban, shownAt: kanban.id === previous.kanban?.id ? previous.shownAt : performance.now() };
  const sinceSearchMs = performance.now() - previous.searchedAt;
  if (sinceSearchMs < SEARCH_INTERVAL_MS) return previous;
  // Continue with older pages only while nothing has been found. After a long pause, as in a hidden tab, restart from the newest page,
  // because a kanban may have been sent in the meantime.
  const cursors = previous.kanban || sinceSearchMs > 2 * SEARCH_INTERVAL_MS ? [] : previous.cursors;
  try {
    const pages = await Promise.all(
      keys.map((key, index) => api.searchKanban(`${toSearchQuery({ service: from, key })}&limit=1${cursors[index] ? `&next=${cursors[index]}` : ""}`)),
    );
    const results = pages.flatMap((page) => page.kanban).sort((a, b) => ((a.at ?? "") < (b.at ?? "") ? 1 : -1));
    return {
      kanban: results[0] ?? previous.kanban,
      shownAt: performance.now(),
      searchedBackTo: pages.find(({ reached }, index) => reached && cursors[index] !== null)?.reached ?? null,
      cursors: pages.map((page, index) => (cursors[index] === null ? null : page.next)),
      searchedAt: performance.now(),
      failure: "",
    };
  } catch (error) {
    // Wait the full interval after a failure too, so that a slow log is not searched constantly.
    return { ...previous, cursors, searchedAt: performance.now(), failure: api.errorMessage(error) };
  }
}
