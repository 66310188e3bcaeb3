import { describe, expect, it } from "vitest";
import type { LogLine } from "../api/records";
import { splitAtMatches, toPlainText } from "./safeText";
import { parseLineSearch, toSearchQuery } from "./search";
import { catchUp, lineCountOf, isFull, EMPTY_BUFFER, withNewer, withOlder, type LogBuffer } from "./logBuffer";

// Tests the log viewer's buffer of at most 10,000 lines, and how it displays a line. `withNewer` takes the buffer, the
// lines, the number of lines that the server skipped, and whether the user is viewing the newest lines. `catchUp` takes
// that flag too, and returns null if the view must start over.

/** Creates lines with the ids `from` (inclusive) to `to` (exclusive). */
const lines = (from: number, to: number, text = "x"): LogLine[] =>
  Array.from({ length: to - from }, (_, index) => ({ id: `${from + index}`, at: "", service: "a", number: 1, stream: "out", level: "", text }));
const ids = ({ chunks }: LogBuffer) => chunks.flatMap((chunk) => chunk.lines.map(({ id }) => Number(id)));
const isConsecutive = (numbers: number[]) => numbers.every((one, index) => index === 0 || one === (numbers[index - 1] ?? 0) + 1);

describe("the lines in the log buffer", () => {
  it("stay in order without duplicates", () => {
    let buffer = withNewer(EMPTY_BUFFER, lines(500, 620), 0, true);
    buffer = withOlder(buffer, lines(300, 501));
    buffer = withNewer(buffer, lines(610, 900), 0, true);
    // The ids 300 to 899, stored in small chunks.
    expect([ids(buffer).length, ids(buffer)[0], isConsecutive(ids(buffer))]).toEqual([600, 300, true]);
    expect(buffer.chunks.every((chunk) => chunk.lines.length <= 100)).toBe(true);
  });

  it("are not duplicated even if the new lines overlap the whole buffer", () => {
    const buffer = withNewer(withNewer(EMPTY_BUFFER, lines(100, 300), 0, true), lines(0, 310), 0, true);
    // Only the ids 300 to 309 are added.
    expect([ids(buffer).length, ids(buffer)[0], isConsecutive(ids(buffer))]).toEqual([210, 100, true]);
  });

  it("are limited in number, and do not shift while the user has scrolled up", () => {
    let buffer = EMPTY_BUFFER;
    for (let at = 0; at < 30_000; at += 100) buffer = withNewer(buffer, lines(at, at + 100), 0, true);
    expect([lineCountOf(buffer), ids(buffer).at(-1), buffer.unreadCount]).toEqual([10_000, 29_999, 0]);
    const [first] = buffer.chunks;
    buffer = withNewer(buffer, lines(30_000, 30_100), 0, false);
    expect([buffer.chunks[0], buffer.hasDiscardedNew, buffer.unreadCount]).toEqual([first, true, 100]);
    // Once lines have been discarded, later lines are only counted: 100, this one, and 4 skipped.
    expect(withNewer(buffer, lines(30_100, 30_101), 4, false)).toMatchObject({ hasDiscardedNew: true, unreadCount: 105 });
    // Every 1,000 characters count as one more line.
    expect(isFull(withNewer(EMPTY_BUFFER, lines(0, 20, "x".repeat(600_000)), 0, true))).toBe(true);
  });

  it("record how many lines were skipped", () => {
    const buffer = withNewer(withNewer(EMPTY_BUFFER, lines(0, 10), 0, true), lines(50, 60), 40, true);
    expect(buffer.chunks.map(({ skippedCount }) => skippedCount)).toEqual([0, 40]);
  });

  it("resume after a lost connection", () => {
    const before = withNewer(EMPTY_BUFFER, lines(0, 50), 0, true);
    expect(ids(catchUp(before, lines(40, 60), true) ?? EMPTY_BUFFER)).toHaveLength(60);
    // These lines leave a gap after id 49.
    expect(catchUp(before, lines(70, 90), true)).toBeNull();
    expect(catchUp(before, lines(70, 90), false)).toMatchObject({ hasDiscardedNew: true, unreadCount: 20, chunks: before.chunks });
  });
});

describe("a line", () => {
  it("loses its terminal escapes, and shows other control characters as codes", () => {
    expect(toPlainText("\u001b[1;31mred\u001b[0m \u001b]8;;http://x\u0007link\u001b]8;;\u0007\r\n\u001b(Bnext")).toBe("red link\nnext");
    expect(toPlainText("a\u0000b\tc\rd\u202ee")).toBe("a<U+0000>b\tc<U+000D>d<U+202E>e");
    expect(toPlainText("日本語 😀 <b>")).toBe("日本語 😀 <b>");
  });

  it("is split at the matches of a search", () => {
    expect(splitAtMatches("No (file) and no (FILE)", "(file)", true).segments).toEqual([
      { text: "No ", isMatch: false },
      { text: "(file)", isMatch: true },
      { text: " and no ", isMatch: false },
      { text: "(FILE)", isMatch: true },
    ]);
    expect(splitAtMatches("", "", true).segments).toEqual([{ text: "", isMatch: false }]);
  });

  it("is truncated around the match if it is long", () => {
    // Unless its third argument is true, `splitAtMatches` keeps about 1,000 characters.
    const long = `${"x".repeat(50_000)}needle${"y".repeat(50_000)}`;
    const { segments, isTruncated } = splitAtMatches(long, "NEEDLE", false);
    expect([isTruncated, segments[1]]).toEqual([true, { text: "needle", isMatch: true }]);
    expect(segments.map(({ text }) => text).join("").length).toBeLessThan(1_100);
    expect(splitAtMatches(long, "", true)).toEqual({ segments: [{ text: long, isMatch: false }], isTruncated: false });
  });

  it("is found by a search that is stored in the URL", () => {
    const search = parseLineSearch("level=warning&service=a&number=2&key=x");
    expect(search).toEqual({ text: "", service: "a", number: "2", level: "warning", from: "", to: "" });
    expect(toSearchQuery(search)).toBe("service=a&number=2&level=warning");
  });
});
