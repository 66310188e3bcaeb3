import type { MachineName, ShowAlarm, TagFacts, Trend, TrendQuestion } from "@aion/page";
import { toPlantIso } from "../words/plantTime";
import { HOUR_MS } from "./curve";

export type TimeRange = Pick<Trend, "from" | "to">;

/**
 * The URL parameters of a trend chart, which shows the history of up to four tags of one machine. A tag is a measured field.
 *
 * @property field the first tag; `second`, `third` and `fourth` are the others
 * @property thing the machine's name
 * @property by the field by which a dashboard groups its machines, if any
 * @property to the end time; if it is absent or 0, the chart shows the latest `span` milliseconds
 */
export type TrendParams = TrendQuestion & { second?: string; third?: string; fourth?: string; span?: number };

export type TimeParams = Pick<TrendParams, "from" | "to" | "span">;

const HASH_PREFIX = "#trend?";
/** The time to show before and after an event. */
const CONTEXT_MS = HOUR_MS / 4;
const [MIN_SPAN_MS, MAX_SPAN_MS] = [2_000, 31 * 24 * HOUR_MS];

export const toQueryString = (parameters: object) => new URLSearchParams(Object.entries(parameters).flatMap(([name, value]) => (value ? [[name, String(value)]] : []))).toString();

export const trendUrl = (params: TrendParams) => HASH_PREFIX + toQueryString(params);

export const rangeAround = (at: number) => ({ from: at - CONTEXT_MS, to: at + CONTEXT_MS });

/** Returns the link to the trend around the time when an alarm was raised. */
export const alarmTrendUrl = ({ raised, service, by, thing, field }: NonNullable<ShowAlarm["trend"]>) => trendUrl({ service, by, thing, field, ...rangeAround(raised) });

const parseTime = (text = "") => (/^\d{1,14}$/.test(text) ? Number(text) : 0);

/** Parses the time range from the parameters at the end of a URL fragment. */
export function parseTimeParams(hash: string): Required<TimeParams> {
  const { span, from, to } = Object.fromEntries(new URLSearchParams(hash.replace(/^[^?&]*/, "")));
  return { span: parseTime(span), from: parseTime(from), to: parseTime(to) };
}

/** Parses a trend's URL fragment. Returns null for any other fragment. */
export function parseTrendParams(hash: string): TrendParams | null {
  const { service, field, by = "", thing = "", second = "", third = "", fourth = "" } = Object.fromEntries(new URLSearchParams(hash.slice(HASH_PREFIX.length)));
  return hash.startsWith(HASH_PREFIX) && service && field ? { service, by, thing, field, second, third, fourth, ...parseTimeParams(hash) } : null;
}

/** Converts a tag name to its field name in a reading, such as `DB1.temp` to `DB1_temp`. Must match Limit.java. */
export const fieldOf = (tag: string) => tag.replace(/[.{}?]/g, "_").replaceAll('"', "");

export const fieldsOf = ({ field, second = "", third = "", fourth = "" }: TrendParams) => [...new Set([field, second, third, fourth])].filter(Boolean);

export const toFieldParams = ([field = "", second = "", third = "", fourth = ""]: string[]) => ({ field, second, third, fourth });

const clampSpan = (span: number) => Math.round(Math.min(MAX_SPAN_MS, Math.max(MIN_SPAN_MS, span)));

export function timeRangeOf({ from, to, span }: TimeParams, now: number): TimeRange {
  const end = to ? Math.min(to, now) : now;
  // Without a range or span, show the last 30 minutes.
  return { from: end - clampSpan(from && to ? to - from : span || HOUR_MS / 2), to: end };
}

/** Converts a time range to URL parameters. A range that reaches the present becomes a `span`, so that the chart keeps scrolling. */
export const toTimeParams = ({ from, to }: TimeRange, now: number) => (to >= now ? { from: 0, to: 0, span: clampSpan(to - from) } : { from: Math.round(from), to: Math.round(to), span: 0 });

/** Zooms by `factor` around a position from 0 (left) to 1 (right), and then pans by the fraction `shift` of the width. */
export function zoomAndPan({ from, to }: TimeRange, factor: number, anchor: number, shift = 0): TimeRange {
  const span = clampSpan((to - from) * factor);
  const end = to + (1 - anchor) * (span - (to - from)) + shift * span;
  return { from: end - span, to: end };
}

export const limitsOf = ({ limits }: TagFacts, side: "low" | "high") => [...new Set(limits.flatMap((limit) => limit[side] ?? []))].sort((a, b) => a - b);

/** Returns the distinct limits with their usual names, such as `HH 95`, the highest first. `recorded` is such a name from a past alarm. */
export function labelledLimitsOf({ limits }: TagFacts, recorded = "") {
  const labelled = limits.flatMap(({ low, high, level = "" }: TagFacts["limits"][number] & { level?: string }) =>
    ([["L", low], ["H", high]] as const).flatMap(([side, value]) => (value === null ? [] : { value, label: `${side.repeat(level.startsWith("trip") ? 2 : 1)} ${value}` })),
  );
  if (recorded) labelled.push({ value: Number(recorded.split(" ")[1]), label: recorded });
  return [...new Map(labelled.map((limit) => [limit.label, limit])).values()].sort((a, b) => b.value - a.value);
}

/** Returns the machine that a kanban comes from, as MachineId.java defines it. */
export function machineOf(service: string, metadata: Record<string, unknown>): MachineName {
  const { name, unit, source = service } = (metadata.machine ?? {}) as Partial<Record<string, string | number>>;
  return { service, by: "", thing: String(name ?? (unit === undefined ? source : `${source}/${unit}`)) };
}

export const isBooleanState = (state: unknown) => state === "true" || state === "false";

export const CSV_HEADER = "\uFEFFtime,machine,tag,value,unit";

/** Quotes a CSV cell, and keeps spreadsheets from evaluating it as a formula. */
export const csvCell = (text: string) => `"${text.replace(/^[=+\-@\t\r]/, "'$&").replaceAll('"', '""')}"`;

/**
 * Returns one page of CSV rows for the tags, newest first.
 *
 * A response may cover only the newer part of the requested range: `reached` is the earliest time that it covers. The page includes only
 * the time range that all responses cover. The returned `reached` is the start of that range, where the next page must end.
 *
 * @throws if a response covers no time at all, because the export would otherwise repeat its request forever
 */
export function csvPage(machine: string, trends: readonly (Trend & { field: string })[]) {
  const reached = Math.max(...trends.map((trend) => trend.reached));
  if (trends.some((trend) => trend.reached >= trend.to)) throw new Error("The log answered too slowly. Try again, or choose a shorter range.");
  const rows = trends.flatMap(({ field, unit, points }) => points.filter(({ at }) => at >= reached).map(({ at, mean, state }) => ({ at, cells: [csvCell(machine), csvCell(field), typeof state === "string" && !isBooleanState(state) ? csvCell(state) : mean, csvCell(unit)].join() })));
  return { reached, rows: rows.sort((a, b) => a.at - b.at).map(({ at, cells }) => `${toPlantIso(at)},${cells}`).reverse() };
}
