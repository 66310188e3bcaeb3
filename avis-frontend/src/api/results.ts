import { readable } from "../model/readable";
import * as calls from "./calls";
import type { WrittenLine } from "./records";

/** An export stops fetching pages at this many results, because the browser holds them all in memory. */
const MAX_ROWS = 100_000;
const MAX_CHARACTERS = 50_000_000;
/** The query parameter for the largest page that AION returns. */
const PAGE = "limit=1000";

/** Fetches one page of a search, newest first, formatted as lines of the exported file. */
export type ResultPages = (next: string | null) => Promise<{ rows: string[]; next: string | null }>;

const joinQuery = (...parts: (string | null)[]) => parts.filter(Boolean).join("&");

const rowOf = ({ at, service, number, level, text }: WrittenLine) => readable([at, service, number, level || "-", text].join(" "));

export const linePages = (query: string): ResultPages => async (page) => {
  const { lines, next } = await calls.lines(joinQuery(query, PAGE, page && `page=${encodeURIComponent(page)}`));
  return { rows: lines.map(rowOf), next };
};

export const kanbanPages = (query: string): ResultPages => async (page) => {
  const { kanban, next } = await calls.search(joinQuery(query, PAGE, page && `next=${page}`));
  return { rows: kanban.map((one) => JSON.stringify(one)), next };
};

/**
 * Collects a search's newest results, oldest first, and reports whether they are complete.
 *
 * @param onProgress receives the running count
 * @param stop aborts after the current page
 */
export async function collect(pages: ResultPages, onProgress: (count: number) => void, stop: AbortSignal): Promise<{ rows: string[]; complete: boolean }> {
  const rows: string[] = [];
  let characters = 0;
  let next: string | null = null;
  do {
    const page = await pages(next);
    rows.push(...page.rows);
    characters += page.rows.reduce((sum, row) => sum + row.length, 0);
    next = page.next;
    onProgress(rows.length);
  } while (next !== null && rows.length < MAX_ROWS && characters < MAX_CHARACTERS && !stop.aborted);
  return { rows: rows.reverse(), complete: next === null };
}
