import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";

const SOURCES = dirname(fileURLToPath(import.meta.url));

/** Returns the page's own modules that a module imports, including type imports and dynamic imports. */
const importsOf = (file: string) =>
  [...readFileSync(file, "utf8").matchAll(/(?:from |import\()"(\.[^"]*)"/g)].flatMap(([, path = ""]) =>
    [".ts", ".tsx", "/index.ts"].map((ending) => join(dirname(file), path) + ending).filter(existsSync),
  );

it("has no import cycles", () => {
  const checked = new Set<string>();
  const cycles: string[] = [];
  const visit = (file: string, way: readonly string[]) => {
    if (way.includes(file)) cycles.push([...way.slice(way.indexOf(file)), file].map((one) => relative(SOURCES, one)).join(" > "));
    if (checked.has(file)) return;
    checked.add(file);
    importsOf(file).forEach((next) => visit(next, [...way, file]));
  };
  visit(join(SOURCES, "main.tsx"), []);
  expect(checked).toContain(join(SOURCES, "editor/editor.ts"));
  expect(cycles).toEqual([]);
});
