import { plantIso, typedTime } from "../words/plantTime";

/** A search in the kanban log, as stored in the URL. An empty field means no condition. */
export interface Search {
  text: string;
  service: string;
  key: string;
  /** An age such as `1h`, or an ISO 8601 time. */
  from: string;
  to: string;
}

/** A search in the microservices' log lines. */
export interface LineSearch extends Omit<Search, "key"> {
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

export const searchOf: (query: string) => Search = parserFor(["text", "service", "key", "from", "to"]);
export const lineSearchOf: (query: string) => LineSearch = parserFor(["text", "service", "number", "level", "from", "to"]);

/** Builds the query string for the URL and the API. The field order is fixed, so equal searches give equal strings. */
export function queryOf(search: Conditions): string {
  const params = new URLSearchParams();
  for (const field of FIELDS) if (search[field]) params.set(field, search[field]);
  return params.toString();
}

export const isEmptySearch = (search: Conditions) => queryOf(search) === "";

/** Converts a UTC time from the URL to the value of an `<input type="datetime-local">`, in the plant's time zone. */
export function toLocal(iso: string): string {
  const at = new Date(iso);
  if (Number.isNaN(at.getTime())) return "";
  return plantIso(at.getTime()).slice(0, 16);
}

export function fromLocal(local: string): string {
  const at = new Date(typedTime(local));
  return Number.isNaN(at.getTime()) ? "" : at.toISOString();
}

/** Returns whether the text is a kanban id, which is opened directly instead of being searched for. */
export const isId = (text: string) => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text.trim());

/** Returns the names that contain a text, ignoring case. An exact match comes first, and then prefix matches. */
export function namesLike(text: string, names: readonly string[]): string[] {
  const wanted = text.trim().toLowerCase();
  const rank = (name: string) => (name.toLowerCase() === wanted ? 0 : name.toLowerCase().startsWith(wanted) ? 1 : 2);
  return wanted ? names.filter((name) => name.toLowerCase().includes(wanted)).sort((one, other) => rank(one) - rank(other)) : [];
}
