import { expect, it } from "vitest";
import { collectResults, type PageFetcher } from "./results";

// Tests the export of paginated search results, which is limited to 100,000 rows. The callback gets the row count so
// far.

const neverAborted = new AbortController().signal;

it("collects all pages of a search, oldest first, and continues after an empty page", async () => {
  const pages = [["c", "b"], [], ["a"]];
  const read: PageFetcher = async (next) => ({ rows: pages[Number(next)] ?? [], next: Number(next) < 2 ? `${Number(next) + 1}` : null });
  expect(await collectResults(read, () => {}, neverAborted)).toEqual({ rows: ["a", "b", "c"], complete: true });
});

it("stops at its limit or when the user cancels, and reports an incomplete result", async () => {
  const endless: PageFetcher = async () => ({ rows: Array<string>(1_000).fill("line"), next: "more" });
  const all = await collectResults(endless, () => {}, neverAborted);
  expect([all.rows.length, all.complete]).toEqual([100_000, false]);
  const run = new AbortController();
  expect((await collectResults(endless, (count) => count === 2_000 && run.abort(), run.signal)).rows).toHaveLength(2_000);
});
