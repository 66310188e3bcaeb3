import { useCallback, useEffect, useRef, useState } from "react";
import * as api from "../api/calls";
import type { LoggedKanban } from "../api/records";
import { deviceNow } from "../words/plantTime";

interface SearchResults {
  /** Identifies the search. It changes with the query, and when the search is repeated. */
  key: string;
  kanban: readonly LoggedKanban[];
  /** The cursor for older results. It is empty before the first page, and null at the end. */
  next: string | null;
  /** The time back to which the log has been searched. */
  searchedBackTo: string | null;
  /** The time of the oldest kanban in the log. */
  oldest?: string | null;
  /** The number of consecutive empty pages. */
  emptyPageCount: number;
  busy: boolean;
  failure: string;
  /** When the first page arrived, by the device's clock. Null until then. */
  receivedAt: number | null;
}

const PAGE_SIZE = 50;
const initialState = (key: string): SearchResults => ({ key, kanban: [], next: "", searchedBackTo: null, emptyPageCount: 0, busy: true, failure: "", receivedAt: null });

/** Searches the kanban log page by page, newest first. */
export function useSearch(query: string) {
  const [restartCount, setRestartCount] = useState(0);
  const key = `${restartCount} ${query}`;
  const [storedResults, setStoredResults] = useState(() => initialState(key));
  const results = storedResults.key === key ? storedResults : initialState(key);
  const lastRequestKey = useRef("");

  const loadPage = useCallback(
    async (previous: SearchResults) => {
      const requestKey = `${previous.key} ${previous.next}`;
      if (previous.next === null || lastRequestKey.current === requestKey) return;
      lastRequestKey.current = requestKey;
      setStoredResults({ ...previous, busy: true, failure: "" });
      const update = (changes: Partial<SearchResults>) => {
        // Ignore the response if another search has started in the meantime.
        if (lastRequestKey.current === requestKey) setStoredResults({ ...previous, busy: false, failure: "", ...changes });
      };
      try {
        const page = await api.searchKanban([query, `limit=${PAGE_SIZE}`, previous.next && `next=${previous.next}`].filter(Boolean).join("&"));
        const loadedIds = new Set(previous.kanban.map(({ id }) => id));
        const newKanban = page.kanban.filter(({ id }) => !loadedIds.has(id));
        update({
          kanban: [...previous.kanban, ...newKanban],
          next: page.next,
          searchedBackTo: page.reached,
          oldest: page.oldest ?? null,
          emptyPageCount: newKanban.length === 0 ? previous.emptyPageCount + 1 : 0,
          receivedAt: previous.receivedAt ?? deviceNow(),
        });
      } catch (error) {
        update({ failure: api.errorMessage(error) });
        lastRequestKey.current = "";
      }
    },
    [query],
  );
  useEffect(() => void loadPage(initialState(key)), [loadPage, key]);
  return { ...results, loadMore: () => void loadPage(results), restart: () => setRestartCount((previous) => previous + 1) };
}
