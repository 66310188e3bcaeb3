import { indent, keyOf, namesBelow } from "./file";

/** The parts of the JSON Schema of services.yml that completion uses. */
export interface Schema {
  description?: string;
  default?: unknown;
  enum?: unknown[];
  type?: string | string[];
  properties?: Record<string, Schema>;
  additionalProperties?: boolean | Schema;
  items?: Schema;
  /** The value's own schema, followed by the alternative `${value:name}`. */
  anyOf?: Schema[];
  $ref?: string;
  $defs?: Record<string, Schema>;
}

export interface Option {
  label: string;
  /** The description. */
  info: string;
  /** The text that replaces what was typed. */
  insert: string;
  /** Whether to open the next completion after inserting this one. */
  goesOn: boolean;
}

export interface Options {
  /** The column at which the text to replace starts. */
  from: number;
  options: Option[];
}

/** The keys that lead to a position, outermost first. `[]` stands for a list item. */
type Path = string[];

interface Row {
  /** The column of a list item's dash, or -1. */
  dash: number;
  /** The column at which the content starts. */
  column: number;
  key: string;
  /** Whether a value follows the colon. */
  value: boolean;
}

function rowOf(line: string): Row | null {
  const [before = "", space = "", dashed = ""] = /^(\s*)((?:- +)?)/.exec(line) ?? [];
  const rest = line.slice(before.length);
  if (!rest || rest.startsWith("#")) return null;
  return { dash: dashed ? space.length : -1, column: before.length, key: keyOf(rest) ?? "", value: /:\s+[^\s#]/.test(rest) };
}

/**
 * Returns the path of the key in the given line, and the sibling keys that already exist. `dashColumn` and `column` are as in `ParsedLine`.
 */
function contextAt(lines: readonly string[], at: number, dash: number, column: number): { path: Path; beside: Set<string> } {
  const path: Path = [];
  const beside = new Set<string>();
  // Walk upwards through the parents. `level` is the column whose parent is wanted, and `inListItem` is whether a list's dash is there.
  let level = column;
  let inListItem = dash >= 0;
  if (inListItem) {
    path.unshift("[]");
    level = dash;
  }
  for (let up = at - 1; up >= 0 && (level > 0 || inListItem); up--) {
    const line = lines[up] ?? "";
    // Skip more deeply indented lines without parsing them. They are the majority in a large file.
    const row = indent(line) > (path.length === 0 ? column : level) ? null : rowOf(line);
    if (!row) continue;
    const sibling = path.length === 0 && row.column === column;
    if (sibling) beside.add(row.key);
    // A parent line starts the enclosing list item, or is a key without a value, or is both (`- key:`). YAML allows a list's dashes in the
    // same column as its key.
    if (row.dash >= 0 && row.column === level && !inListItem) {
      path.unshift("[]");
      [level, inListItem] = [row.dash, true];
    } else if (row.key && !row.value && row.dash < 0 && (row.column < level || (inListItem && row.column === level))) {
      path.unshift(row.key);
      [level, inListItem] = [row.column, false];
    } else if (row.key && !row.value && row.dash >= 0 && row.column < level) {
      path.unshift("[]", row.key);
      [level, inListItem] = [row.dash, true];
    }
  }
  // The loop does not run for a top-level key, so collect its earlier siblings here.
  if (level === 0 && path.length === 0) lines.slice(0, at).forEach((line) => beside.add(rowOf(line)?.column === 0 ? (rowOf(line)?.key ?? "") : ""));
  for (let down = at + 1; down < lines.length; down++) {
    const row = rowOf(lines[down] ?? "");
    if (!row) continue;
    if (row.column < column || row.dash >= 0 && row.column <= column) break;
    if (row.column === column) beside.add(row.key);
  }
  return { path, beside };
}

function schemaAt(root: Schema, path: Path): Schema | undefined {
  const resolve = (schema: Schema | undefined) => (schema?.$ref ? root.$defs?.[schema.$ref.replace("#/$defs/", "")] : schema);
  return path.reduce<Schema | undefined>((schema, step) => {
    if (step === "[]") return resolve(schema?.items);
    const others = schema?.additionalProperties;
    return resolve(schema?.properties?.[step] ?? (typeof others === "object" ? others : undefined));
  }, root);
}

const hasType = ({ type }: Schema, wanted: string) => type === wanted || (Array.isArray(type) && type.includes(wanted));

/** Returns the text to insert for a key. For a mapping or list, it also starts the next line. */
function textToInsert(key: string, schema: Schema, column: number): string {
  const inner = `\n${" ".repeat(column + 2)}`;
  if (schema.$ref || hasType(schema, "object")) return `${key}:${inner}`;
  return hasType(schema, "array") ? `${key}:${inner}- ` : `${key}: `;
}

/** Returns the values to suggest. Booleans are offered only as yes and no, although the schema allows more spellings. */
function valuesOf(schema: Schema | undefined): string[] {
  const all = (schema?.anyOf?.[0] ?? schema)?.enum ?? [];
  if (all.includes(true)) return ["yes", "no"];
  if (all.length > 0) return all.filter((value) => typeof value === "string");
  return schema?.default === undefined ? [] : [`${schema.default as string | number}`];
}

const simpleOption = (label: string, info = ""): Option => ({ label, info, insert: label, goesOn: false });

/** Returns the completions at a position: keys, values, or the names of the file's microservices and devices. */
export function optionsAt(lines: readonly string[], at: number, column: number, root: Schema): Options | null {
  const head = (lines[at] ?? "").slice(0, column);
  if (/(^|\s)#/.test(head)) return null;
  const names = (key: string) => (key === "device" ? namesBelow(lines, "devices") : key === "name" ? namesBelow(lines, "microservices") : []);
  // Matches a value being typed in flow style, such as `{name: cam`.
  const inBraces = /[{,]\s*(\w+):\s*([^\s,{}]*)$/.exec(head);
  if (inBraces) return { from: column - (inBraces[2] ?? "").length, options: names(inBraces[1] ?? "").map((name) => simpleOption(name)) };
  // Splits a line such as `  - name: cam` into indentation, dash, key, colon and value.
  const [, space = "", dashed = "", typed = "", colon, value = ""] = /^(\s*)(- +)?([^\s:]*)(\s*:\s+)?(\S*)$/.exec(head) ?? [];
  // The lengths add up only if the pattern has matched.
  if (space.length + dashed.length + typed.length + (colon ?? "").length + value.length !== column) return null;
  const keyColumn = space.length + dashed.length;
  const { path, beside } = contextAt(lines, at, dashed ? space.length : -1, keyColumn);
  if (colon) {
    const known = names(path.at(-1) === "[]" ? typed : "");
    const options = known.length > 0 ? known : valuesOf(schemaAt(root, [...path, typed]));
    return { from: column - value.length, options: options.map((option) => simpleOption(option)) };
  }
  const schema = schemaAt(root, path);
  const keys = Object.entries(schema?.properties ?? {}).filter(([key]) => !beside.has(key));
  const options = keys.map(([key, { ...property }]) => {
    const insert = textToInsert(key, property, keyColumn);
    return { label: key, info: (property.description ?? "").replaceAll("`", ""), insert, goesOn: !insert.endsWith("- ") };
  });
  return { from: keyColumn, options: options.length > 0 ? options : valuesOf(dashed ? schema : undefined).map((one) => simpleOption(one)) };
}
