import { expect, it } from "vitest";
import { collectResults, type PageFetcher } from "./results";

const never = new AbortController().signal;

it("collects all pages of a search, oldest first, also past a page without a result", async () => {
  const pages = [["c", "b"], [], ["a"]];
  const read: PageFetcher = async (next) => ({ rows: pages[Number(next)] ?? [], next: Number(next) < 2 ? `${Number(next) + 1}` : null });
  expect(await collectResults(read, () => {}, never)).toEqual({ rows: ["a", "b", "c"], complete: true });
});

it("ends at its limit or when somebody stops it, and says that there are more", async () => {
  const endless: PageFetcher = async () => ({ rows: Array<string>(1_000).fill("line"), next: "more" });
  const all = await collectResults(endless, () => {}, never);
  expect([all.rows.length, all.complete]).toEqual([100_000, false]);
  const run = new AbortController();
  expect((await collectResults(endless, (count) => count === 2_000 && run.abort(), run.signal)).rows).toHaveLength(2_000);
});
