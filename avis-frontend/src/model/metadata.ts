import { escapeHidden } from "./safeText";

/** A row in the metadata tree. Nested values follow their parent, with a greater depth. */
export interface MetadataRow {
  path: string;
  /** The path as a list of keys. */
  keys: string[];
  name: string;
  value: unknown;
  depth: number;
}

const MAX_ROWS = 100;
const MAX_DEPTH = 4;

const isNonEmptyObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value) && Object.keys(value).length > 0;

/** Flattens metadata into at most 100 rows, and reports whether there are more. */
export function metadataRowsOf(metadata: Record<string, unknown>): { rows: MetadataRow[]; hasMore: boolean } {
  const rows: MetadataRow[] = [];
  const addRows = (values: Record<string, unknown>, depth: number, parentKeys: string[]) => {
    for (const [name, value] of Object.entries(values)) {
      if (rows.length > MAX_ROWS) return;
      const isNested = isNonEmptyObject(value) && depth < MAX_DEPTH;
      const keys = [...parentKeys, name];
      rows.push({ path: `/${keys.join("/")}`, keys, name: escapeHidden(name), value: isNested ? undefined : value, depth });
      if (isNested) addRows(value, depth + 1, keys);
    }
  };
  addRows(metadata, 0, []);
  return { rows: rows.slice(0, MAX_ROWS), hasMore: rows.length > MAX_ROWS };
}

/** A reference to a payload, which is stored in the cache or a file (see docs/clients/cache.md). */
export interface PayloadReference {
  name: string;
  bytes: number;
}

export const PAYLOADS_KEY = "aion-payloads";

export function payloadsOf(metadata: Record<string, unknown>): PayloadReference[] {
  const references = metadata[PAYLOADS_KEY];
  if (!isNonEmptyObject(references)) return [];
  return Object.entries(references).flatMap(([name, reference]) =>
    isNonEmptyObject(reference) && typeof reference.bytes === "number" ? [{ name: escapeHidden(name), bytes: reference.bytes }] : [],
  );
}

/** Summarizes metadata on one line, for lists. */
export function summarizeMetadata(metadata: Record<string, unknown>, maxLength = 160): string {
  const entries: string[] = [];
  let length = 0;
  const addEntry = (value: unknown, name: string) => {
    if (length > maxLength) return;
    if (isNonEmptyObject(value)) return Object.entries(value).forEach(([childName, child]) => addEntry(child, childName));
    const text = `${escapeHidden(name)} ${formatMetadataValue(value)}`;
    length += text.length;
    entries.push(text);
  };
  Object.entries(metadata).forEach(([name, value]) => name !== PAYLOADS_KEY && addEntry(value, name));
  const summary = entries.join(", ");
  return summary.length > maxLength ? `${summary.slice(0, maxLength)} …` : summary;
}

/** Formats a value, rounding decimal numbers to five significant digits. */
export function formatMetadataValue(value: unknown): string {
  if (typeof value === "number" && !Number.isInteger(value)) return String(Number(value.toPrecision(5)));
  return escapeHidden(typeof value === "string" ? value : (JSON.stringify(value) ?? ""));
}
