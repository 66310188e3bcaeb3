import type { LogPick, Picks } from "../api/records";
import type { Words } from "../words";
import { offsetAt } from "../words/plantTime";
import type { Headline } from "./headline";

/** Within this period, a time of day is unambiguous without a date. */
const DATELESS_SPAN_MS = 20 * 3_600_000;
const TONES = { error: "bad", warning: "note", notice: "rest" } as const;

/** Formats the start of the time range, with a date only if necessary. */
export function rangeStartText({ since, until }: Pick<Picks, "since" | "until">, { format }: Words): string {
  const [from, to] = [Date.parse(since), Date.parse(until)];
  return to - from < DATELESS_SPAN_MS ? format.timeOrDate(from, to) : format.dateTime(from);
}

/** Builds the headline for the list of picks (important log lines). */
export function picksHeadline(page: Picks, showsMuted: boolean, words: Words): Headline {
  const { count } = words.format;
  const { lines, picks } = page;
  const headline = (tone: Headline["tone"], title: string, detail = ""): Headline => ({ tone, title, detail, link: null });
  const total = picks.length;
  if (showsMuted) return headline("rest", total === 0 ? words.picks.noneMuted : words.picks.mutedCount(total, count(total)));
  if (lines === 0 && total === 0) return headline("rest", words.nothingWritten);
  const outOf = words.picks.outOf(count(lines), rangeStartText(page, words));
  if (total === 0) return headline("ok", words.picks.noPicks, outOf);
  const worstSeverity = (["error", "warning", "notice"] as const).find((candidate) => picks.some(({ severity }) => severity === candidate)) ?? "notice";
  return headline(TONES[worstSeverity], words.picks.pickCount(total, count(total)), outOf);
}

/** A bar of a histogram over time. `slot` is the index of its time interval. */
export interface HistogramBar {
  slot: number;
  /** The height as a fraction of the highest bar. */
  heightFraction: number;
}

export function barsOf(counts: readonly number[]): HistogramBar[] {
  const max = Math.max(1, ...counts);
  return counts.flatMap((count, slot) => (count > 0 ? [{ slot, heightFraction: count / max }] : []));
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** Returns an axis tick: a round time near the middle of a range, and its position from 0 to 1. Returns null if there is none. */
export function middleTickOf(since: number, until: number): { at: number; position: number } | null {
  const length = until - since;
  const step = length >= 4 * HOUR_MS ? HOUR_MS : length >= HOUR_MS ? 10 * MINUTE_MS : MINUTE_MS;
  const middle = since + length / 2;
  // Round in the plant's time zone, because some zones have a half-hour offset.
  const zoneShift = -offsetAt(middle);
  const at = Math.round((middle - zoneShift) / step) * step + zoneShift;
  const position = (at - since) / length;
  return position > 0.25 && position < 0.75 ? { at, position } : null;
}

/** Context lines within this time of the picked line count as related. */
const RELATED_WINDOW_MS = 10_000;

/** Returns up to three context lines for the collapsed view: the picked line and its related neighbours. */
export function previewLines(context: LogPick["context"]): LogPick["context"] {
  const pickedLine = context.find((line) => line.marked) ?? context.at(-1);
  const relatedLines = context.filter(({ time }) => Math.abs(Date.parse(time) - Date.parse(pickedLine?.time ?? "")) <= RELATED_WINDOW_MS);
  const startIndex = relatedLines.findIndex((line) => line === pickedLine) - 1;
  // Start one line before the picked line, or earlier if fewer than three lines would remain.
  return relatedLines.slice(Math.max(0, Math.min(startIndex, relatedLines.length - 3))).slice(0, 3);
}

export interface PatternWord {
  text: string;
  position: number;
  varies: boolean;
}

/** Splits a log pattern such as `retry <*> failed` into words. `<*>` stands for text that varies. */
export const splitPattern = (pattern: string): PatternWord[] =>
  pattern.split(" ").map((text, position) => ({ text, position, varies: text.includes("<*>") }));

/** Returns the longest constant part of a pattern, for use as a search text. */
export const longestConstantOf = (pattern: string) =>
  pattern
    // Patterns encode a space within a word as a non-breaking space.
    .replaceAll("\u00a0", " ")
    .split("<*>")
    .map((part) => part.trim())
    .reduce((longest, part) => (part.length > longest.length ? part : longest), "");

/** A pick that the user has just acknowledged or muted. */
export interface DismissedPick {
  pick: LogPick;
  /** Its former index in the list. */
  index: number;
  /** The confirmation to show instead of the pick. */
  notice: string;
  /** Undoes the action. Null if it can't be undone. */
  undo: (() => Promise<unknown>) | null;
}

/** A row of the list. `dismissal` is set if its pick has just been dismissed. */
export interface PickListRow {
  pick: LogPick;
  dismissal: DismissedPick | null;
}

/** Keeps each dismissed pick in its place, so that the user can undo the action. A pick that has recurred is shown normally. */
export function pickRowsOf(picks: readonly LogPick[], dismissed: readonly DismissedPick[]): PickListRow[] {
  const stillDismissed = dismissed.filter(({ pick }) => !picks.some(({ id, last }) => id === pick.id && Date.parse(last) > Date.parse(pick.last)));
  const rows: PickListRow[] = picks.filter(({ id }) => !stillDismissed.some(({ pick }) => pick.id === id)).map((pick) => ({ pick, dismissal: null }));
  for (const dismissal of [...stillDismissed].sort((a, b) => a.index - b.index)) rows.splice(dismissal.index, 0, { pick: dismissal.pick, dismissal });
  return rows;
}
