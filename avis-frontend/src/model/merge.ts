import { diff3Merge } from "node-diff3";

/** Lines that two users have changed in different ways. */
export interface Conflict {
  mine: string[];
  theirs: string[];
}

/** A part of a merged text: lines that need no decision, or a conflict. */
export type MergePart = string[] | Conflict;

export const isConflict = (part: MergePart): part is Conflict => !Array.isArray(part);

/** Merges two edits of the text `base`. */
export function merge(mine: string, base: string, theirs: string): MergePart[] {
  // diff3 takes seconds on a large file with many equal lines. So merge blocks first, each of which starts with a rare line.
  const repeated = new Set(base.split("\n").sort().filter((line, index, sorted) => line === sorted[index + 1]));
  const blocksOf = (text: string) => text.replace(/\n(?=([^\n]*))/g, (lineBreak, line: string) => (repeated.has(line) ? lineBreak : "\r")).split("\r");
  return diff3Merge(blocksOf(mine), blocksOf(base), blocksOf(theirs)).flatMap(({ ok = [], conflict }) =>
    conflict ? mergeLines(linesOf(conflict.a), linesOf(conflict.o), linesOf(conflict.b)) : [linesOf(ok)],
  );
}

const linesOf = (blocks: string[]) => blocks.flatMap((block) => block.split("\n"));

function mergeLines(mine: string[], base: string[], theirs: string[]): MergePart[] {
  return diff3Merge(mine, base, theirs).map(({ ok = [], conflict }) => {
    if (!conflict) return ok;
    // diff3 also reports changes of adjacent lines as a conflict.
    const { a, o, b } = conflict;
    const areDifferentLines = a.length === o.length && b.length === o.length && o.every((line, index) => a[index] === line || b[index] === line);
    return areDifferentLines ? a.map((line, index) => (line === o[index] ? (b[index] ?? line) : line)) : { mine: a, theirs: b };
  });
}
