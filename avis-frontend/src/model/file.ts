/** The part of a file that defines one microservice. */
export interface Definition {
  /** The number of its first line, starting at 1. */
  line: number;
  text: string;
}

export const indent = (line: string) => line.length - line.trimStart().length;
const isBlank = (line: string) => /^\s*(#.*)?$/.test(line);

/** Returns the unquoted key in a line of a YAML mapping, or null. */
export function keyOf(line: string): string | null {
  const match = /^\s*(?:"([^"]*)"|'([^']*)'|([^\s#"'{[][^:]*?))\s*:(?:\s|$)/.exec(line);
  return match ? (match[1] ?? match[2] ?? match[3] ?? null) : null;
}

/** Extracts the lines of `services.yml` that define a microservice. Returns null if they are not found, as in flow-style YAML. */
export function definitionOf(file: string, service: string): Definition | null {
  const lines = file.split(/\r?\n/);
  const top = lines.findIndex((line) => indent(line) === 0 && keyOf(line) === "microservices");
  if (top < 0) return null;
  // The indentation of the service names, or -1 until the first one is found.
  let depth = -1;
  for (let at = top + 1; at < lines.length; at++) {
    const line = lines[at] ?? "";
    if (isBlank(line)) continue;
    if (indent(line) === 0) return null;
    if (depth < 0) depth = indent(line);
    if (indent(line) !== depth || keyOf(line) !== service) continue;
    let end = at + 1;
    while (end < lines.length && (isBlank(lines[end] ?? "") || indent(lines[end] ?? "") > depth)) end++;
    // Exclude trailing comments and blank lines, which belong to the next service.
    while (end > at + 1 && isBlank(lines[end - 1] ?? "")) end--;
    return { line: at + 1, text: lines.slice(at, end).map((row) => row.slice(Math.min(depth, indent(row)))).join("\n") };
  }
  return null;
}

/** Returns the keys of a top-level mapping, such as `microservices` or `devices`. */
export function namesBelow(lines: readonly string[], top: string): string[] {
  const from = lines.findIndex((line) => indent(line) === 0 && keyOf(line) === top) + 1;
  const below = from === 0 ? [] : lines.slice(from);
  const end = below.findIndex((line) => !isBlank(line) && indent(line) === 0);
  const entries = (end < 0 ? below : below.slice(0, end)).filter((line) => !isBlank(line));
  const depth = indent(entries[0] ?? "");
  return entries.filter((line) => indent(line) === depth).flatMap((line) => keyOf(line) ?? []);
}

/** Returns the file's `deviceName`, or an empty string. */
export function deviceOf(file: string): string {
  const line = file.split(/\r?\n/).find((one) => indent(one) === 0 && keyOf(one) === "deviceName") ?? "";
  const value = line.slice(line.indexOf(":") + 1).trim();
  const quoted = /^"([^"]*)"|^'([^']*)'/.exec(value);
  return quoted ? (quoted[1] ?? quoted[2] ?? "") : value.replace(/\s+#.*$/, "");
}
