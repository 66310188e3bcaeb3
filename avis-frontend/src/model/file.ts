/** The part of a file that defines one microservice. */
export interface ServiceDefinition {
  /** The number of its first line, starting at 1. */
  line: number;
  text: string;
}

export const indentOf = (line: string) => line.length - line.trimStart().length;
const isBlankOrComment = (line: string) => /^\s*(#.*)?$/.test(line);

/** Returns the unquoted key in a line of a YAML mapping, or null. */
export function keyOf(line: string): string | null {
  const match = /^\s*(?:"([^"]*)"|'([^']*)'|([^\s#"'{[][^:]*?))\s*:(?:\s|$)/.exec(line);
  return match ? (match[1] ?? match[2] ?? match[3] ?? null) : null;
}

/** Extracts the lines of `services.yml` that define a microservice. Returns null if they are not found, as in flow-style YAML. */
export function definitionOf(file: string, service: string): ServiceDefinition | null {
  const lines = file.split(/\r?\n/);
  const sectionIndex = lines.findIndex((line) => indentOf(line) === 0 && keyOf(line) === "microservices");
  if (sectionIndex < 0) return null;
  // The indentation of the service names, or -1 until the first one is found.
  let nameIndent = -1;
  for (let index = sectionIndex + 1; index < lines.length; index++) {
    const line = lines[index] ?? "";
    if (isBlankOrComment(line)) continue;
    if (indentOf(line) === 0) return null;
    if (nameIndent < 0) nameIndent = indentOf(line);
    if (indentOf(line) !== nameIndent || keyOf(line) !== service) continue;
    let end = index + 1;
    while (end < lines.length && (isBlankOrComment(lines[end] ?? "") || indentOf(lines[end] ?? "") > nameIndent)) end++;
    // Exclude trailing comments and blank lines, which belong to the next service.
    while (end > index + 1 && isBlankOrComment(lines[end - 1] ?? "")) end--;
    return { line: index + 1, text: lines.slice(index, end).map((row) => row.slice(Math.min(nameIndent, indentOf(row)))).join("\n") };
  }
  return null;
}

/** Returns the keys of a top-level mapping, such as `microservices` or `devices`. */
export function keysOfSection(lines: readonly string[], sectionKey: string): string[] {
  const from = lines.findIndex((line) => indentOf(line) === 0 && keyOf(line) === sectionKey) + 1;
  const followingLines = from === 0 ? [] : lines.slice(from);
  const end = followingLines.findIndex((line) => !isBlankOrComment(line) && indentOf(line) === 0);
  const entries = (end < 0 ? followingLines : followingLines.slice(0, end)).filter((line) => !isBlankOrComment(line));
  const nameIndent = indentOf(entries[0] ?? "");
  return entries.filter((line) => indentOf(line) === nameIndent).flatMap((line) => keyOf(line) ?? []);
}

/** Returns the file's `deviceName`, or an empty string. */
export function deviceNameOf(file: string): string {
  const line = file.split(/\r?\n/).find((candidate) => indentOf(candidate) === 0 && keyOf(candidate) === "deviceName") ?? "";
  const value = line.slice(line.indexOf(":") + 1).trim();
  const quoted = /^"([^"]*)"|^'([^']*)'/.exec(value);
  return quoted ? (quoted[1] ?? quoted[2] ?? "") : value.replace(/\s+#.*$/, "");
}
