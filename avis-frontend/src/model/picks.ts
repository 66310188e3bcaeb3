import type { LogPick, Picks } from "../api/records";
import type { Words } from "../words";
import { offsetAt } from "../words/plantTime";
import type { StatusLine } from "./answer";

/** Within this period, a time of day is unambiguous without a date. */
const DATELESS_SPAN = 20 * 3_600_000;
const TONES = { error: "bad", warning: "note", notice: "rest" } as const;

/** Formats the start of the time range, with a date only if necessary. */
export function sinceOf({ since, until }: Pick<Picks, "since" | "until">, { format }: Words): string {
  const [from, to] = [Date.parse(since), Date.parse(until)];
  return to - from < DATELESS_SPAN ? format.clock(from, to) : format.moment(from);
}

/** Builds the headline for the list of picks (important log lines). */
export function picksHeadline(found: Picks, muted: boolean, words: Words): StatusLine {
  const { count } = words.format;
  const { lines, picks } = found;
  const headline = (tone: StatusLine["tone"], strong: string, quiet = ""): StatusLine => ({ tone, strong, quiet, about: null });
  const total = picks.length;
  if (muted) return headline("rest", total === 0 ? words.picks.noneMuted : words.picks.muted(total, count(total)));
  if (lines === 0 && total === 0) return headline("rest", words.nothingWritten);
  const outOf = words.picks.outOf(count(lines), sinceOf(found, words));
  if (total === 0) return headline("ok", words.picks.nothing, outOf);
  const worst = (["error", "warning", "notice"] as const).find((one) => picks.some(({ severity }) => severity === one)) ?? "notice";
  return headline(TONES[worst], words.picks.toRead(total, count(total)), outOf);
}

export interface Bar {
  slot: number;
  /** The height as a fraction of the highest bar. */
  part: number;
}

export function barsOf(counts: readonly number[]): Bar[] {
  const max = Math.max(1, ...counts);
  return counts.flatMap((count, slot) => (count > 0 ? [{ slot, part: count / max }] : []));
}

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** Returns an axis tick: a round time near the middle of a range, and its position from 0 to 1. Returns null if there is none. */
export function tickOf(since: number, until: number): { at: number; part: number } | null {
  const length = until - since;
  const step = length >= 4 * HOUR ? HOUR : length >= HOUR ? 10 * MINUTE : MINUTE;
  const middle = since + length / 2;
  // Round in the plant's time zone, because some zones have a half-hour offset.
  const zone = -offsetAt(middle);
  const at = Math.round((middle - zone) / step) * step + zone;
  const part = (at - since) / length;
  return part > 0.25 && part < 0.75 ? { at, part } : null;
}

/** Context lines within this time of the picked line count as related. */
const RELATED_MS = 10_000;

/** Returns up to three context lines for the collapsed view: the picked line and its related neighbours. */
export function previewLines(context: LogPick["context"]): LogPick["context"] {
  const marked = context.find((line) => line.marked) ?? context.at(-1);
  const near = context.filter(({ time }) => Math.abs(Date.parse(time) - Date.parse(marked?.time ?? "")) <= RELATED_MS);
  const from = near.findIndex((line) => line === marked) - 1;
  return near.slice(Math.max(0, Math.min(from, near.length - 3))).slice(0, 3);
}

export interface PatternWord {
  text: string;
  position: number;
  varies: boolean;
}

/** Splits a log pattern such as `retry <*> failed` into words. `<*>` stands for text that varies. */
export const wordsIn = (pattern: string): PatternWord[] =>
  pattern.split(" ").map((text, position) => ({ text, position, varies: text.includes("<*>") }));

/** Returns the longest constant part of a pattern, for use as a search text. */
export const constantOf = (pattern: string) =>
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
  place: number;
  /** The confirmation to show instead of the pick. */
  said: string;
  /** Undoes the action. Null if it can't be undone. */
  undo: (() => Promise<unknown>) | null;
}

/** A row of the list. `dismissal` is set if its pick has just been dismissed. */
export interface Row {
  pick: LogPick;
  away: DismissedPick | null;
}

/** Keeps each dismissed pick in its place, so that the user can undo the action. A pick that has recurred is shown normally. */
export function rowsOf(picks: readonly LogPick[], dismissed: readonly DismissedPick[]): Row[] {
  const away = dismissed.filter(({ pick }) => !picks.some(({ id, last }) => id === pick.id && Date.parse(last) > Date.parse(pick.last)));
  const rows: Row[] = picks.filter(({ id }) => !away.some(({ pick }) => pick.id === id)).map((pick) => ({ pick, away: null }));
  for (const one of [...away].sort((a, b) => a.place - b.place)) rows.splice(one.place, 0, { pick: one.pick, away: one });
  return rows;
}
