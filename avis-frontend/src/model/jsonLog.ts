import { parseExactly } from "./exactJson";

const MESSAGE_FIELDS = ["message", "msg"];
const TIME_FIELDS = ["time", "timestamp", "@timestamp", "ts"];
const LEVEL_FIELDS = ["level", "severity", "log.level"];
/** Fields that AION's clients add to every line. The page shows them separately, so they are removed from a line that has both. */
const CLIENT_FIELDS = ["service", "number"];

/** A parsed JSON log line. */
export interface JsonLogLine {
  /** Null if the line has no recognizable timestamp. */
  at: number | null;
  level: string;
  /** The message, the other fields as `name=value`, and then any stack trace. */
  text: string;
}

/** Parses a JSON log line. Returns null if the line is not a JSON object or has no message. */
export function parseJsonLine(line: string): JsonLogLine | null {
  if (!line.startsWith("{")) return null;
  let fields: Record<string, unknown>;
  try {
    fields = parseExactly(line) as Record<string, unknown>;
  } catch {
    return null;
  }
  const remainingFields = new Map(Object.entries(fields));
  // Returns the first of the named fields that holds an accepted string, and removes it from `remainingFields`.
  const takeField = (names: readonly string[], accepts: (value: string) => boolean = () => true) => {
    const name = names.find((candidate) => typeof fields[candidate] === "string" && accepts(fields[candidate]));
    if (name) remainingFields.delete(name);
    return name ? String(fields[name]) : null;
  };
  const message = takeField(MESSAGE_FIELDS);
  if (message === null) return null;
  const time = takeField(TIME_FIELDS, (value) => /^\d{4}-/.test(value) && !Number.isNaN(Date.parse(value)));
  const level = takeField(LEVEL_FIELDS) ?? "";
  const stackTrace = takeField(["stack_trace"]);
  if (CLIENT_FIELDS.every((name) => remainingFields.has(name))) CLIENT_FIELDS.forEach((name) => remainingFields.delete(name));
  const others = [...remainingFields].map(([name, value]) => ` ${name}=${typeof value === "string" ? value : JSON.stringify(value)}`);
  return { at: time ? Date.parse(time) : null, level, text: message + (others.length > 0 ? " " : "") + others.join("") + (stackTrace ? `\n${stackTrace.trimEnd()}` : "") };
}

/** Reformats each JSON line of a program's output as time, level and text. */
export const reformatJsonLines = (output: string, formatTime: (at: number) => string) =>
  output
    .split("\n")
    .map((line) => {
      const parsed = parseJsonLine(line);
      return parsed ? [parsed.at !== null && formatTime(parsed.at), parsed.level, parsed.text].filter(Boolean).join(" ") : line;
    })
    .join("\n");
