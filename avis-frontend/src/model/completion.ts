import { indentOf, keyOf, keysOfSection } from "./file";

/** The parts of the JSON Schema of services.yml that completion uses. */
export interface Schema {
  description?: string;
  default?: unknown;
  enum?: unknown[];
  type?: string | string[];
  properties?: Record<string, Schema>;
  additionalProperties?: boolean | Schema;
  items?: Schema;
  /** The alternatives for a value. The first is the value's own schema, and the second allows the placeholder `${value:name}` instead. */
  anyOf?: Schema[];
  $ref?: string;
  $defs?: Record<string, Schema>;
}

export interface CompletionOption {
  label: string;
  /** The description. */
  info: string;
  /** The text that replaces what was typed. */
  insert: string;
  /** Whether to open the next completion after inserting this one. */
  opensNext: boolean;
}

export interface Completions {
  /** The column at which the text to replace starts. */
  from: number;
  options: CompletionOption[];
}

/** The keys that lead to a position, outermost first. `[]` stands for a list item. */
type KeyPath = string[];

interface ParsedLine {
  /** The column of a list item's dash, or -1. */
  dashColumn: number;
  /** The column at which the content starts. */
  column: number;
  key: string;
  /** Whether a value follows the colon. */
  hasValue: boolean;
}

function parseLine(line: string): ParsedLine | null {
  const [prefix = "", indentation = "", dashPrefix = ""] = /^(\s*)((?:- +)?)/.exec(line) ?? [];
  const content = line.slice(prefix.length);
  if (!content || content.startsWith("#")) return null;
  return { dashColumn: dashPrefix ? indentation.length : -1, column: prefix.length, key: keyOf(content) ?? "", hasValue: /:\s+[^\s#]/.test(content) };
}

/**
 * Returns the path of the key in the given line, and the sibling keys that already exist. `dashColumn` and `column` are as in `ParsedLine`.
 */
function contextAt(lines: readonly string[], lineIndex: number, dashColumn: number, column: number): { path: KeyPath; siblingKeys: Set<string> } {
  const path: KeyPath = [];
  const siblingKeys = new Set<string>();
  // Walk upwards through the parents. `level` is the column of the current entry, whose parent the loop looks for. `inListItem` is whether
  // that entry starts with a list's dash.
  let level = column;
  let inListItem = dashColumn >= 0;
  if (inListItem) {
    path.unshift("[]");
    level = dashColumn;
  }
  for (let i = lineIndex - 1; i >= 0 && (level > 0 || inListItem); i--) {
    const line = lines[i] ?? "";
    // Skip more deeply indented lines without parsing them. They are the majority in a large file.
    const parsed = indentOf(line) > (path.length === 0 ? column : level) ? null : parseLine(line);
    if (!parsed) continue;
    const isSibling = path.length === 0 && parsed.column === column;
    if (isSibling) siblingKeys.add(parsed.key);
    // A parent line starts the enclosing list item, or is a key without a value, or is both (`- key:`). YAML allows a list's dashes in the
    // same column as its key.
    if (parsed.dashColumn >= 0 && parsed.column === level && !inListItem) {
      path.unshift("[]");
      [level, inListItem] = [parsed.dashColumn, true];
    } else if (parsed.key && !parsed.hasValue && parsed.dashColumn < 0 && (parsed.column < level || (inListItem && parsed.column === level))) {
      path.unshift(parsed.key);
      [level, inListItem] = [parsed.column, false];
    } else if (parsed.key && !parsed.hasValue && parsed.dashColumn >= 0 && parsed.column < level) {
      path.unshift("[]", parsed.key);
      [level, inListItem] = [parsed.dashColumn, true];
    }
  }
  // The loop does not run for a top-level key, so collect its earlier siblings here.
  if (level === 0 && path.length === 0) lines.slice(0, lineIndex).forEach((line) => siblingKeys.add(parseLine(line)?.column === 0 ? (parseLine(line)?.key ?? "") : ""));
  for (let i = lineIndex + 1; i < lines.length; i++) {
    const parsed = parseLine(lines[i] ?? "");
    if (!parsed) continue;
    if (parsed.column < column || parsed.dashColumn >= 0 && parsed.column <= column) break;
    if (parsed.column === column) siblingKeys.add(parsed.key);
  }
  return { path, siblingKeys };
}

function schemaAt(root: Schema, path: KeyPath): Schema | undefined {
  const resolve = (schema: Schema | undefined) => (schema?.$ref ? root.$defs?.[schema.$ref.replace("#/$defs/", "")] : schema);
  return path.reduce<Schema | undefined>((schema, step) => {
    if (step === "[]") return resolve(schema?.items);
    const additional = schema?.additionalProperties;
    return resolve(schema?.properties?.[step] ?? (typeof additional === "object" ? additional : undefined));
  }, root);
}

const hasType = ({ type }: Schema, name: string) => type === name || (Array.isArray(type) && type.includes(name));

/** Returns the text to insert for a key. For a mapping or list, it also starts the next line. */
function textToInsert(key: string, schema: Schema, column: number): string {
  const nextLineStart = `\n${" ".repeat(column + 2)}`;
  if (schema.$ref || hasType(schema, "object")) return `${key}:${nextLineStart}`;
  return hasType(schema, "array") ? `${key}:${nextLineStart}- ` : `${key}: `;
}

/** Returns the values to suggest. Booleans are offered only as yes and no, although the schema allows more spellings. */
function valuesOf(schema: Schema | undefined): string[] {
  const allowedValues = (schema?.anyOf?.[0] ?? schema)?.enum ?? [];
  if (allowedValues.includes(true)) return ["yes", "no"];
  if (allowedValues.length > 0) return allowedValues.filter((value) => typeof value === "string");
  return schema?.default === undefined ? [] : [`${schema.default as string | number}`];
}

const simpleOption = (label: string, info = ""): CompletionOption => ({ label, info, insert: label, opensNext: false });

/** Returns the completions at a position: keys, values, or the names of the file's microservices and devices. */
export function optionsAt(lines: readonly string[], lineIndex: number, column: number, root: Schema): Completions | null {
  const beforeCursor = (lines[lineIndex] ?? "").slice(0, column);
  if (/(^|\s)#/.test(beforeCursor)) return null;
  const namesFor = (key: string) => (key === "device" ? keysOfSection(lines, "devices") : key === "name" ? keysOfSection(lines, "microservices") : []);
  // Matches a value being typed in flow style, such as `{name: cam`.
  const flowStyleMatch = /[{,]\s*(\w+):\s*([^\s,{}]*)$/.exec(beforeCursor);
  if (flowStyleMatch) return { from: column - (flowStyleMatch[2] ?? "").length, options: namesFor(flowStyleMatch[1] ?? "").map((name) => simpleOption(name)) };
  // Splits a line such as `  - name: cam` into indentation, dash, key, colon and value.
  const [, indentation = "", dashPrefix = "", typedKey = "", colon, value = ""] = /^(\s*)(- +)?([^\s:]*)(\s*:\s+)?(\S*)$/.exec(beforeCursor) ?? [];
  // The lengths add up only if the pattern has matched.
  if (indentation.length + dashPrefix.length + typedKey.length + (colon ?? "").length + value.length !== column) return null;
  const keyColumn = indentation.length + dashPrefix.length;
  const { path, siblingKeys } = contextAt(lines, lineIndex, dashPrefix ? indentation.length : -1, keyColumn);
  if (colon) {
    const names = namesFor(path.at(-1) === "[]" ? typedKey : "");
    const options = names.length > 0 ? names : valuesOf(schemaAt(root, [...path, typedKey]));
    return { from: column - value.length, options: options.map((option) => simpleOption(option)) };
  }
  const schema = schemaAt(root, path);
  const keys = Object.entries(schema?.properties ?? {}).filter(([key]) => !siblingKeys.has(key));
  const options = keys.map(([key, { ...property }]) => {
    const insert = textToInsert(key, property, keyColumn);
    return { label: key, info: (property.description ?? "").replaceAll("`", ""), insert, opensNext: !insert.endsWith("- ") };
  });
  return { from: keyColumn, options: options.length > 0 ? options : valuesOf(dashPrefix ? schema : undefined).map((choice) => simpleOption(choice)) };
}
