import { useCallback, useEffect, useRef, useState } from "react";
import * as api from "../api/calls";
import type { LogLine } from "../api/records";
import { watchLines } from "../api/watch";
import { toApiQuery, toSearchQuery, type LineSearch } from "../model/search";
import { catchUp, isFull, EMPTY_BUFFER, withNewer, withOlder, type LogBuffer } from "../model/logBuffer";
import { deviceNow } from "../words/plantTime";
import { useTabVisible } from "./useTabVisible";

interface LinesState {
  key: string;
  /** The loaded lines, oldest first. */
  buffer: LogBuffer;
  /** Whether the first page has loaded. */
  hasLoaded: boolean;
  /** The cursor for older lines, or null if there are none. */
  next: string | null;
  /** The time back to which the log was searched, if the search stopped early. */
  searchedBackTo: string | null;
  /** The number of consecutive empty pages. */
  emptyPageCount: number;
  busy: boolean;
  failure: string;
  /** When the live connection was lost, by the device's clock. Null while it is up. */
  disconnectedAt: number | null;
}

const PAGE_SIZE = 200;
/** Minimum interval between updates with new lines. */
const THROTTLE_MS = 250;
/** A special value of `next`. The oldest lines were evicted to make room, so paging resumes from the oldest line still loaded. */
const RESUME_AT_OLDEST = "oldest";
const initialState = (key: string): LinesState => ({
  key,
  buffer: EMPTY_BUFFER,
  hasLoaded: false,
  next: null,
  searchedBackTo: null,
  emptyPageCount: 0,
  busy: true,
  failure: "",
  disconnectedAt: null,
});

/** Returns the time 1 ms after the oldest loaded line. Lines from the same millisecond are fetched again and then deduplicated. */
const timeAfterOldest = ({ chunks }: LogBuffer) => new Date(Date.parse(chunks[0]?.lines[0]?.at ?? "") + 1).toISOString();

/** Loads the newest log lines that match a search, appends new ones live, and loads older ones on demand. */
export function useLines(search: LineSearch) {
  const [restartCount, setRestartCount] = useState(0);
  const query = toApiQuery(search);
  // Identifies the search and its restarts. A stored state with another key is outdated.
  const key = `${restartCount} ${query}`;
  const [storedState, setStoredState] = useState(() => initialState(key));
  const current = storedState.key === key ? storedState : initialState(key);
  // Whether the view follows the newest lines, as `tail -f` does.
  const isFollowing = useRef(true);
  const pendingCursor = useRef<string | null>(null);
  // The query for the live stream, or null if the search has an end time.
  const streamQuery = search.to ? null : toSearchQuery({ ...search, from: "" });
  // A hidden tab makes no requests.
  const isTabVisible = useTabVisible();

  const update = useCallback(
    (getChanges: (previous: LinesState) => Partial<LinesState>) =>
      setStoredState((latest) => {
        const previous = latest.key === key ? latest : initialState(key);
        return { ...previous, ...getChanges(previous) };
      }),
    [key],
  );

  useEffect(() => {
    if (!isTabVisible) return;
    let isCancelled = false;
    /** Live updates that are held back until the preceding lines have loaded. */
    let deferredUpdates: (() => void)[] | null = null;
    // Loads the newest page: at the start, and to catch up after a lost connection.
    const loadNewest = async () => {
      deferredUpdates ??= [];
      try {
        const page = await api.searchLines([query, `limit=${PAGE_SIZE}`].filter(Boolean).join("&"));
        if (isCancelled) return;
        const lines = [...page.lines].reverse();
        update(({ hasLoaded, buffer }) => {
          // Append the page to the loaded lines. `catchUp` returns null if a gap between them forces the view to start over.
          const mergedBuffer = hasLoaded ? catchUp(buffer, lines, isFollowing.current) : null;
          const state = { hasLoaded: true, busy: false, failure: "", disconnectedAt: null };
          if (mergedBuffer) return { ...state, buffer: mergedBuffer };
          return { ...state, buffer: withNewer(EMPTY_BUFFER, lines, 0, true), next: page.next, searchedBackTo: page.reached, emptyPageCount: 0 };
        });
      } catch (error) {
        // Don't retry an invalid query, which can come from an edited URL.
        const isInvalidQuery = error instanceof api.RequestError && error.status === 400;
        if (!isCancelled) update(({ hasLoaded }) => (hasLoaded && !isInvalidQuery ? {} : { busy: false, failure: api.errorMessage(error), disconnectedAt: null }));
        if (!isInvalidQuery) throw error;
        unsubscribe?.();
      } finally {
        deferredUpdates?.forEach((apply) => apply());
        deferredUpdates = null;
      }
    };
    let batch: { lines: LogLine[]; skippedCount: number } | null = null;
    let timer = 0;
    // Throttles updates: shows these lines at once, and collects further lines for `THROTTLE_MS`. `skippedCount` counts the lines that the
    // server skipped.
    const onLines = (lines: LogLine[], skippedCount: number) => {
      if (batch) {
        batch.lines.push(...lines);
        batch.skippedCount += skippedCount;
        return;
      }
      append(lines, skippedCount);
      const nextBatch = (batch = { lines: [], skippedCount: 0 });
      timer = window.setTimeout(() => {
        batch = null;
        if (nextBatch.lines.length + nextBatch.skippedCount > 0) onLines(nextBatch.lines, nextBatch.skippedCount);
      }, THROTTLE_MS);
    };
    const append = (lines: readonly LogLine[], skippedCount: number) => {
      const apply = () => {
        if (isCancelled) return;
        update(({ buffer, next }) => {
          const newBuffer = withNewer(buffer, lines, skippedCount, isFollowing.current);
          const hasEvicted = buffer.chunks[0]?.id !== newBuffer.chunks[0]?.id && buffer.chunks.length > 0;
          return { buffer: newBuffer, next: hasEvicted ? RESUME_AT_OLDEST : next, disconnectedAt: null };
        });
      };
      if (deferredUpdates) deferredUpdates.push(apply);
      else apply();
    };
    const onDisconnect = () => update((previous) => ({ disconnectedAt: previous.disconnectedAt ?? deviceNow() }));
    const unsubscribe = streamQuery === null ? undefined : watchLines(streamQuery, { onData: onLines, fetchOnce: loadNewest, onDisconnect });
    if (streamQuery === null) loadNewest().catch(() => {});
    return () => {
      isCancelled = true;
      window.clearTimeout(timer);
      unsubscribe?.();
    };
  }, [query, streamQuery, isTabVisible, update]);

  const loadOlder = async () => {
    const { next, buffer } = current;
    if (next === null || isFull(buffer) || pendingCursor.current === next) return;
    pendingCursor.current = next;
    update(() => ({ busy: true, failure: "" }));
    // Unlike `update`, this leaves the state of a newer search alone.
    const updateIfCurrent: typeof update = (getChanges) => setStoredState((previous) => (previous.key === key ? { ...previous, ...getChanges(previous) } : previous));
    try {
      const pageQuery = next === RESUME_AT_OLDEST ? toSearchQuery({ ...search, to: timeAfterOldest(buffer) }) : query;
      const page = await api.searchLines(
        [pageQuery, `limit=${PAGE_SIZE}`, next !== RESUME_AT_OLDEST && `page=${encodeURIComponent(next)}`].filter(Boolean).join("&"),
      );
      updateIfCurrent((previous) => ({
        // Discard the page if the cursor has moved in the meantime.
        ...(previous.next === next && {
          buffer: withOlder(previous.buffer, [...page.lines].reverse()),
          next: page.next,
          searchedBackTo: page.reached,
          emptyPageCount: page.lines.length === 0 ? previous.emptyPageCount + 1 : 0,
        }),
        busy: false,
      }));
    } catch (error) {
      updateIfCurrent(() => ({ busy: false, failure: api.errorMessage(error) }));
    } finally {
      pendingCursor.current = null;
    }
  };

  return {
    ...current,
    loadOlder: () => void loadOlder(),
    /** Restarts from the newest lines. */
    restart: () => {
      isFollowing.current = true;
      setRestartCount((previous) => previous + 1);
    },
    /** Sets whether the view follows the newest lines. */
    setFollowing: useCallback(
      (following: boolean) => {
        if (isFollowing.current === following) return;
        isFollowing.current = following;
        if (following) update(({ buffer }) => ({ buffer: { ...buffer, unreadCount: 0 } }));
      },
      [update],
    ),
  };
}
