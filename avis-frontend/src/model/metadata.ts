import { visible } from "./readable";

/** A line of metadata: values within others stand below them, a step to the right. */
export interface MetadataRow {
  path: string;
  /** The keys that lead to it. */
  keys: string[];
  name: string;
  value: unknown;
  depth: number;
}

const MOST = 100;
const DEEPEST = 4;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value) && Object.keys(value).length > 0;

/** The first lines of metadata, and whether there are more. */
export function rowsOf(metadata: Record<string, unknown>): { rows: MetadataRow[]; more: boolean } {
  const rows: MetadataRow[] = [];
  const add = (values: Record<string, unknown>, depth: number, above: string[]) => {
    for (const [name, value] of Object.entries(values)) {
      if (rows.length > MOST) return;
      const opens = isObject(value) && depth < DEEPEST;
      const keys = [...above, name];
      rows.push({ path: `/${keys.join("/")}`, keys, name: visible(name), value: opens ? undefined : value, depth });
      if (opens) add(value, depth + 1, keys);
    }
  };
  add(metadata, 0, []);
  return { rows: rows.slice(0, MOST), more: rows.length > MOST };
}

/** A reference to a payload, which microservices hand on through the cache or a file: docs/clients/cache.md. */
export interface PayloadFact {
  name: string;
  bytes: number;
}

export const PAYLOADS = "aion-payloads";

export function payloadsOf(metadata: Record<string, unknown>): PayloadFact[] {
  const references = metadata[PAYLOADS];
  if (!isObject(references)) return [];
  return Object.entries(references).flatMap(([name, reference]) =>
    isObject(reference) && typeof reference.bytes === "number" ? [{ name: visible(name), bytes: reference.bytes }] : [],
  );
}

/** Metadata in one line, for a list. */
export function summary(metadata: Record<string, unknown>, longest = 160): string {
  const words: string[] = [];
  let length = 0;
  const add = (value: unknown, name: string) => {
    if (length > longest) return;
    if (isObject(value)) return Object.entries(value).forEach(([inner, one]) => add(one, inner));
    const text = `${visible(name)} ${plainValue(value)}`;
    length += text.length;
    words.push(text);
  };
  Object.entries(metadata).forEach(([name, value]) => name !== PAYLOADS && add(value, name));
  const all = words.join(", ");
  return all.length > longest ? `${all.slice(0, longest)} …` : all;
}

/** A value as text. Numbers of sensors have more digits than anybody reads. */
export function plainValue(value: unknown): string {
  if (typeof value === "number" && !Number.isInteger(value)) return String(Number(value.toPrecision(5)));
  return visible(typeof value === "string" ? value : (JSON.stringify(value) ?? ""));
}
