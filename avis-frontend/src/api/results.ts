import { toPlainText } from "../model/safeText";
import * as api from "./calls";
import type { LogLine } from "./records";

/** An export stops fetching pages at either limit, because the browser holds all results in memory. */
const MAX_ROWS = 100_000;
const MAX_CHARACTERS = 50_000_000;
/** The query parameter for the largest page that AION returns. */
const LIMIT_PARAMETER = "limit=1000";

/** Fetches one page of a search, newest first, formatted as lines of the exported file. */
export type PageFetcher = (next: string | null) => Promise<{ rows: string[]; next: string | null }>;

const joinQuery = (...parts: (string | null)[]) => parts.filter(Boolean).join("&");

const rowOf = ({ at, service, number, level, text }: LogLine) => toPlainText([at, service, number, level || "-", text].join(" "));

export const linePageFetcher = (query: string): PageFetcher => async (cursor) => {
  const { lines, next } = await api.searchLines(joinQuery(query, LIMIT_PARAMETER, cursor && `page=${encodeURIComponent(cursor)}`));
  return { rows: lines.map(rowOf), next };
};

export const kanbanPageFetcher = (query: string): PageFetcher => async (cursor) => {
  const { kanban, next } = await api.searchKanban(joinQuery(query, LIMIT_PARAMETER, cursor && `next=${cursor}`));
  return { rows: kanban.map((entry) => JSON.stringify(entry)), next };
};

/**
 * Fetches a search's pages, starting with the newest. Returns the rows oldest first, and whether the search reached its end.
 *
 * @param onProgress receives the running count
 * @param signal aborts after the current page
 */
export async function collectResults(fetchPage: PageFetcher, onProgress: (count: number) => void, signal: AbortSignal): Promise<{ rows: string[]; complete: boolean }> {
  const rows: string[] = [];
  let characters = 0;
  let next: string | null = null;
  do {
    const page = await fetchPage(next);
    rows.push(...page.rows);
    characters += page.rows.reduce((sum, row) => sum + row.length, 0);
    next = page.next;
    onProgress(rows.length);
  } while (next !== null && rows.length < MAX_ROWS && characters < MAX_CHARACTERS && !signal.aborted);
  return { rows: rows.reverse(), complete: next === null };
}
