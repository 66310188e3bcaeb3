import { toPlantIso, parseLocalInput } from "../words/plantTime";

/** A search in the kanban log, as stored in the URL. An empty field means no condition. */
export interface KanbanSearch {
  text: string;
  service: string;
  key: string;
  /** An age such as `1h`, or an ISO 8601 time. */
  from: string;
  to: string;
}

/** A search in the microservices' log lines. */
export interface LineSearch extends Omit<KanbanSearch, "key"> {
  /** The instance number. */
  number: string;
  /** The minimum level. */
  level: string;
}

const FIELDS = ["text", "service", "number", "key", "level", "from", "to"] as const;
type Field = (typeof FIELDS)[number];
type Conditions = Partial<Record<Field, string>>;

const parserFor = <Name extends Field>(names: readonly Name[]) => (query: string) => {
  const params = new URLSearchParams(query);
  return Object.fromEntries(names.map((name) => [name, (params.get(name) ?? "").trim()])) as Record<Name, string>;
};

export const parseKanbanSearch: (query: string) => KanbanSearch = parserFor(["text", "service", "key", "from", "to"]);
export const parseLineSearch: (query: string) => LineSearch = parserFor(["text", "service", "number", "level", "from", "to"]);

/** Builds the query string for the URL and the API. The field order is fixed, so equal searches give equal strings. */
export function toSearchQuery(search: Conditions): string {
  const params = new URLSearchParams();
  for (const field of FIELDS) if (search[field]) params.set(field, search[field]);
  return params.toString();
}

export const isEmptySearch = (search: Conditions) => toSearchQuery(search) === "";

const UNIT_MS: Record<string, number> = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Converts an age such as `15m` to milliseconds. Returns NaN for any other text. */
export const ageMs = (age: string) => Number(age.slice(0, -1)) * (UNIT_MS[age.slice(-1)] ?? NaN);

/** Builds the query string for the API. The API counts an age back from now, but the form counts it back from `to`. */
export function toApiQuery(search: Conditions): string {
  const from = new Date(Date.parse(search.to ?? "") - ageMs(search.from ?? ""));
  return toSearchQuery(Number.isNaN(from.getTime()) ? search : { ...search, from: from.toISOString() });
}

const isDateTimeInput = (value: string) => /^\d{4}-\d\d-\d\dT\d\d:\d\d$/.test(value);

/** Converts a time from the URL to the value of an `<input type="datetime-local">`, in the plant's time zone. Keeps a typed value. */
export function toDateTimeInput(time: string): string {
  if (isDateTimeInput(time)) return time;
  return Number.isNaN(Date.parse(time)) ? "" : toPlantIso(Date.parse(time)).slice(0, 16);
}

/** Converts a typed time to UTC, and keeps any other value. In an hour that occurs twice, the end of a range is the later time. */
export const fromDateTimeInput = (value: string, isEnd = false) => (isDateTimeInput(value) ? new Date(parseLocalInput(value, isEnd)).toISOString() : value);

/** Returns whether the text is a kanban id, which is opened directly instead of being searched for. */
export const isKanbanId = (text: string) => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text.trim());

/** Returns the names that contain a text, ignoring case. An exact match comes first, and then prefix matches. */
export function matchingNames(text: string, names: readonly string[]): string[] {
  const searchText = text.trim().toLowerCase();
  const rank = (name: string) => (name.toLowerCase() === searchText ? 0 : name.toLowerCase().startsWith(searchText) ? 1 : 2);
  return searchText ? names.filter((name) => name.toLowerCase().includes(searchText)).sort((a, b) => rank(a) - rank(b)) : [];
}
