import { useRef } from "react";
import * as calls from "../api/calls";
import type { LoggedKanban } from "../api/records";
import { edgeId, type Graph } from "../model/graph";
import type { Live } from "../model/live";
import { queryOf } from "../model/search";
import { useWords } from "../words";
import { Content } from "./Content";
import { Fact } from "./Fact";
import { KanbanFiles } from "./Files";
import { StaleDataNotice } from "./StaleDataNotice";
import { Panel, Part } from "./Panel";
import { toFlow, toService } from "./route";
import { waitingText } from "./says";
import { usePolled } from "./usePolled";

const POLL_MS = 2_000;
/** How many of the sender's latest kanban are checked for one with this edge's connection keys. */
const RECENT_COUNT = 200;
/** The interval for searching the log by key. Such a search may scan all of the sender's output. */
const SEARCH_MS = 60_000;

/** The minimum time to show a kanban with files. */
const MIN_DISPLAY_MS = 10_000;
/** The maximum wait for a kanban's pictures, which may be megabytes each. */
const MAX_LOAD_MS = 60_000;

interface Latest {
  kanban: LoggedKanban | undefined;
  /** When this kanban was first shown, from `performance.now()`. */
  since: number;
  /** The time back to which the log was searched, or null if the search is complete. */
  reached: string | null;
  /** The cursor for each key, or null if the search for that key is complete. */
  next: readonly (string | null)[];
  /** The time of the last search, from `performance.now()`. */
  searched: number;
  /** The last search's error message, or empty. */
  failure: string;
}

const NOTHING: Latest = { kanban: undefined, since: -Infinity, reached: null, next: [], searched: -Infinity, failure: "" };

/** Shows the traffic on one edge, the route from one microservice to another: its rate and its latest kanban. */
export function EdgePanel({ from, to, graph, live }: { from: string; to: string; graph: Graph; live: Live }) {
  const words = useWords();
  const edge = graph.edges.find(({ id }) => id === edgeId(from, to));
  const keys = edge?.keys ?? [];
  const files = useRef<HTMLDivElement>(null);
  const { value, failure, heard } = usePolled<Latest>(
    `kanban ${from} ${to} ${keys.join(" ")}`,
    async (before) => (before && keepsShowing(before, [...(files.current?.querySelectorAll("img") ?? [])]) ? before : findLatest(from, keys, before)),
    POLL_MS,
  );
  const title = `${from} → ${to}`;
  if (!edge) {
    return (
      <Panel title={title}>
        <p>{words.gone(title)}</p>
      </Panel>
    );
  }
  const kanban = value?.kanban;
  const target = live.nodes.get(to);
  return (
    <Panel title={title}>
      <p className="quiet">{words.keys(keys.join(", "))}</p>
      <Part title={words.numbers}>
        <dl>
          <Fact name={words.finished} value={words.format.rate(live.edges.get(edge.id)?.rate ?? 0)} />
          {target && (
            <div>
              <dt>
                {words.waiting} (
                <a className="link" href={toService(to)}>
                  {to}
                </a>
                )
              </dt>
              <dd>{waitingText(target, words)}</dd>
            </div>
          )}
        </dl>
      </Part>
      <Part title={words.latestKanban} beside={kanban?.at && words.format.when(Date.parse(kanban.at))}>
        {kanban ? (
          <>
            <div ref={files}>
              {kanban.fileList.length > 0 && <KanbanFiles id={kanban.id} />}
              <Content id={kanban.id} service={kanban.service} metadata={kanban.metadata} at={kanban.at} bad={kanban.bad} />
            </div>
            <a className="link" href={toFlow(kanban.flow, kanban.id)}>
              {words.openFlow}
            </a>
            <StaleDataNotice failure={failure} heard={heard} />
          </>
        ) : value ? (
          <p className="quiet">
            {value.failure || (value.reached ? words.searchedBack(words.format.moment(Date.parse(value.reached))) : words.noKanban)}
          </p>
        ) : (
          <p className="quiet">{failure ?? words.loading}</p>
        )}
      </Part>
    </Panel>
  );
}

/** Returns whether to keep showing a kanban, to give its files time to load and be seen. */
export function keepsShowing({ kanban, since }: Pick<Latest, "since"> & { kanban?: { fileList: string[] } | undefined }, pictures: readonly { complete: boolean }[]) {
  const shown = performance.now() - since;
  if (!kanban || kanban.fileList.length === 0) return false;
  return shown < MIN_DISPLAY_MS || (shown < MAX_LOAD_MS && pictures.some(({ complete }) => !complete));
}

/** Finds an edge's latest kanban among the sender's recent output. For a rare key, searches further back one page at a time. */
export async function findLatest(from: string, keys: readonly string[], before = NOTHING): Promise<Latest> {
  const finished = await calls.latestOutput(from, RECENT_COUNT);
  const kanban = finished.find(({ key }) => keys.includes(key || "default"));
  if (kanban) return { ...before, kanban, since: kanban.id === before.kanban?.id ? before.since : performance.now() };
  const since = performance.now() - before.searched;
  if (since < SEARCH_MS) return before;
  // Continue with older pages only while nothing has been found. Also restart from the newest page after a long pause, as in a hidden tab,
  // because a newer kanban may have been missed.
  const next = before.kanban || since > 2 * SEARCH_MS ? [] : before.next;
  try {
    const pages = await Promise.all(
      keys.map((key, index) => calls.search(`${queryOf({ service: from, key })}&limit=1${next[index] ? `&next=${next[index]}` : ""}`)),
    );
    const found = pages.flatMap((page) => page.kanban).sort((one, other) => ((one.at ?? "") < (other.at ?? "") ? 1 : -1));
    return {
      kanban: found[0] ?? before.kanban,
      since: performance.now(),
      reached: pages.find(({ reached }, index) => reached && next[index] !== null)?.reached ?? null,
      next: pages.map((page, index) => (next[index] === null ? null : page.next)),
      searched: performance.now(),
      failure: "",
    };
  } catch (reason) {
    // Wait the full interval after a failure too, so that a slow log is not searched constantly.
    return { ...before, next, searched: performance.now(), failure: calls.errorMessage(reason) };
  }
}
