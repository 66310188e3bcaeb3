import { useCallback, useEffect, useRef, useState } from "react";
import * as calls from "../api/calls";
import type { WrittenLine } from "../api/records";
import { watchLines } from "../api/watch";
import { queryOf, type LineSearch } from "../model/search";
import { catchUp, isFull, EMPTY_BUFFER, withNewer, withOlder, type LogBuffer } from "../model/written";
import { deviceNow } from "../words/plantTime";
import { useTabVisible } from "./useTabVisible";

interface LinesState {
  key: string;
  /** The loaded lines, oldest first. */
  written: LogBuffer;
  /** Whether the first page has loaded. */
  begun: boolean;
  /** The cursor for older lines, or null if there are none. */
  next: string | null;
  /** The time back to which the log was searched, if the search stopped early. */
  reached: string | null;
  /** The number of consecutive empty pages. */
  vain: number;
  busy: boolean;
  failure: string;
  /** When the live connection was lost, by the device's clock. Null while it is up. */
  lost: number | null;
}

const PAGE = 200;
/** Minimum interval between updates with new lines. */
const THROTTLE_MS = 250;
/** A special value of `next`. The oldest lines were evicted to make room, so paging resumes from the oldest line still loaded. */
const AT_OLDEST = "oldest";
const initialState = (key: string): LinesState => ({
  key,
  written: EMPTY_BUFFER,
  begun: false,
  next: null,
  reached: null,
  vain: 0,
  busy: true,
  failure: "",
  lost: null,
});

/** Returns the time 1 ms after the oldest loaded line. Lines from the same millisecond are fetched again and then deduplicated. */
const justAfter = ({ chunks }: LogBuffer) => new Date(Date.parse(chunks[0]?.lines[0]?.at ?? "") + 1).toISOString();

/** Loads the newest log lines that match a search, appends new ones live, and loads older ones on demand. */
export function useLines(search: LineSearch) {
  const [round, setRound] = useState(0);
  const query = queryOf(search);
  // Identifies the search and its restarts. A stored state with another key is outdated.
  const key = `${round} ${query}`;
  const [stored, store] = useState(() => initialState(key));
  const current = stored.key === key ? stored : initialState(key);
  // Whether the view follows the newest lines, as `tail -f` does.
  const follows = useRef(true);
  const pendingCursor = useRef<string | null>(null);
  // The query for the live stream, or null if the search has an end time.
  const live = search.to ? null : queryOf({ ...search, from: "" });
  // A hidden tab makes no requests.
  const visible = useTabVisible();

  const update = useCallback(
    (next: (before: LinesState) => Partial<LinesState>) =>
      store((newest) => {
        const before = newest.key === key ? newest : initialState(key);
        return { ...before, ...next(before) };
      }),
    [key],
  );

  useEffect(() => {
    if (!visible) return;
    let ended = false;
    /** Live updates that are held back until the preceding lines have loaded. */
    let held: (() => void)[] | null = null;
    // Loads the newest page: at the start, and to catch up after a lost connection.
    const ask = async () => {
      held ??= [];
      try {
        const page = await calls.lines([query, `limit=${PAGE}`].filter(Boolean).join("&"));
        if (ended) return;
        const lines = [...page.lines].reverse();
        update(({ begun, written }) => {
          // Append the page to the loaded lines. `catchUp` returns null if a gap between them forces the view to start over.
          const joined = begun ? catchUp(written, lines, follows.current) : null;
          const state = { begun: true, busy: false, failure: "", lost: null };
          if (joined) return { ...state, written: joined };
          return { ...state, written: withNewer(EMPTY_BUFFER, lines, 0, true), next: page.next, reached: page.reached, vain: 0 };
        });
      } catch (failure) {
        // Don't retry an invalid query, which can come from an edited URL.
        const invalid = failure instanceof calls.RequestError && failure.status === 400;
        if (!ended) update(({ begun }) => (begun && !invalid ? {} : { busy: false, failure: calls.errorMessage(failure), lost: null }));
        if (!invalid) throw failure;
        unsubscribe?.();
      } finally {
        held?.forEach((apply) => apply());
        held = null;
      }
    };
    let waiting: { lines: WrittenLine[]; left: number } | null = null;
    let timer = 0;
    // Throttles updates: shows these lines at once, and collects further lines for `THROTTLE_MS`. `skippedCount` counts the lines that the
    // server skipped.
    const heard = (lines: WrittenLine[], left: number) => {
      if (waiting) {
        waiting.lines.push(...lines);
        waiting.left += left;
        return;
      }
      append(lines, left);
      const more = (waiting = { lines: [], left: 0 });
      timer = window.setTimeout(() => {
        waiting = null;
        if (more.lines.length + more.left > 0) heard(more.lines, more.left);
      }, THROTTLE_MS);
    };
    const append = (lines: readonly WrittenLine[], left: number) => {
      const apply = () => {
        if (ended) return;
        update(({ written, next }) => {
          const newer = withNewer(written, lines, left, follows.current);
          const dropped = written.chunks[0]?.id !== newer.chunks[0]?.id && written.chunks.length > 0;
          return { written: newer, next: dropped ? AT_OLDEST : next, lost: null };
        });
      };
      if (held) held.push(apply);
      else apply();
    };
    const lost = () => update((before) => ({ lost: before.lost ?? deviceNow() }));
    const unsubscribe = live === null ? undefined : watchLines(live, { heard, ask, lost });
    if (live === null) ask().catch(() => {});
    return () => {
      ended = true;
      window.clearTimeout(timer);
      unsubscribe?.();
    };
  }, [query, live, visible, update]);

  const older = async () => {
    const { next, written } = current;
    if (next === null || isFull(written) || pendingCursor.current === next) return;
    pendingCursor.current = next;
    update(() => ({ busy: true, failure: "" }));
    // Unlike `update`, this leaves the state of a newer search alone.
    const finish: typeof update = (change) => store((before) => (before.key === key ? { ...before, ...change(before) } : before));
    try {
      const from = next === AT_OLDEST ? queryOf({ ...search, to: justAfter(written) }) : query;
      const page = await calls.lines(
        [from, `limit=${PAGE}`, next !== AT_OLDEST && `page=${encodeURIComponent(next)}`].filter(Boolean).join("&"),
      );
      finish((before) => ({
        // Discard the page if the cursor has moved in the meantime.
        ...(before.next === next && {
          written: withOlder(before.written, [...page.lines].reverse()),
          next: page.next,
          reached: page.reached,
          vain: page.lines.length === 0 ? before.vain + 1 : 0,
        }),
        busy: false,
      }));
    } catch (failure) {
      finish(() => ({ busy: false, failure: calls.errorMessage(failure) }));
    } finally {
      pendingCursor.current = null;
    }
  };

  return {
    ...current,
    older: () => void older(),
    /** Restarts from the newest lines. */
    again: () => {
      follows.current = true;
      setRound((before) => before + 1);
    },
    /** Sets whether the view follows the newest lines. */
    follow: useCallback(
      (following: boolean) => {
        if (follows.current === following) return;
        follows.current = following;
        if (following) update(({ written }) => ({ written: { ...written, unread: 0 } }));
      },
      [update],
    ),
  };
}
