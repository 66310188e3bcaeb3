import type { Words } from "../words/words";
import { escapeHidden } from "./safeText";

/** Parses JSON text as a number. Returns null for any other type. */
export const parseJsonNumber = (json: string) => (/^-?\d/.test(json) ? Number(json) : null);

const normalize = (text: string) => text.normalize("NFKC").toLowerCase();

/** Returns whether a text contains all words of a filter, ignoring case and full-width forms. */
export const matchesFilter = (filter: string, text: string) => normalize(filter).split(" ").every((word) => normalize(text).includes(word));

const formatCache: Record<string, Intl.NumberFormat> = {};
/** Returns a cached number format. Creating one is slow, and a table may have a thousand numbers. */
const fixedFormat = (language: string, decimals: number) =>
  (formatCache[`${language} ${decimals}`] ??= new Intl.NumberFormat(language, { minimumFractionDigits: decimals, maximumFractionDigits: decimals }));

/** Formats a JSON value for display, or returns null for JSON null. Integers keep all their digits. */
export function formatValue(json: string, decimals: number | undefined, words: Words): string | null {
  if (/^-?\d+$/.test(json)) return fixedFormat(words.language, decimals ?? 0).format(BigInt(json));
  const value: unknown = JSON.parse(json);
  if (typeof value === "number") {
    return decimals === undefined ? words.format.measurement(value) : fixedFormat(words.language, decimals).format(value);
  }
  if (typeof value === "boolean") return value ? words.screen.on : words.screen.off;
  return value === null ? null : formatExactValue(json, words);
}

const ISO_TIME = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|true|false|null|[,:]/g;

/** Formats JSON text for display: times in the plant's zone, lists without quotes, and numbers with all their digits. */
export function formatExactValue(json: string, { format, screen }: Words): string {
  const replacements: Record<string, string> = { true: screen.yes, false: screen.no, null: "–", ",": ", ", ":": ": " };
  const formatString = (value: string) => (ISO_TIME.test(value) && !Number.isNaN(Date.parse(value)) ? format.timestampWithYear(Date.parse(value)) : escapeHidden(value));
  return (/^[[{]/.test(json) ? json.slice(1, -1) : json).replace(JSON_TOKEN, (token) => replacements[token] ?? formatString(JSON.parse(token) as string));
}

/** Like `formatExactValue`, for a cell of a query result. Databases return lists and objects as JSON strings. */
export const formatCell = (value: unknown, words: Words) => formatExactValue(typeof value === "string" && isJsonListOrObject(value) ? value : JSON.stringify(value ?? null), words);

function isJsonListOrObject(text: string) {
  try {
    return /^[[{].*[\]}]$/s.test(text) && typeof JSON.parse(text) === "object";
  } catch {
    return false;
  }
}

/**
 * Normalizes a typed number. Returns null if it is invalid, outside the limits, or ambiguous like "1,500".
 *
 * @param min the lower limit, or empty if there are no limits
 */
export function normalizeNumberInput(input: string, min: string, max: string): string | null {
  // Japanese keyboards type full-width digits, and many numeric keypads have only a decimal comma.
  const normalized = input.normalize("NFKC").trim().replace(/^[−ー]/, "-").replace(/^\+/, "");
  if (!/^-?\d+([.,]\d+)?$/.test(normalized) || /^-?[1-9]\d{0,2},\d{3}$/.test(normalized)) return null;
  const text = normalized.replace(",", ".");
  return min && (Number(text) < Number(min) || Number(text) > Number(max)) ? null : text;
}
