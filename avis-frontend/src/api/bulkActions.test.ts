import { afterEach, expect, it, vi } from "vitest";
import { resendParked } from "./calls";
import { applyToEach } from "./bulkActions";

afterEach(() => vi.unstubAllGlobals());

/** AION with these answers: a status for each id. */
function answers(of: Record<string, number>) {
  const asked: string[] = [];
  vi.stubGlobal("sessionStorage", { getItem: () => null });
  vi.stubGlobal("location", { search: "" });
  vi.stubGlobal("fetch", (path: string) => {
    const id = path.split("/")[2] ?? "";
    asked.push(id);
    const status = of[id] ?? 200;
    return Promise.resolve(Response.json(status === 200 ? {} : { detail: `${id} is full` }, { status }));
  });
  return asked;
}

it("sends the others again where one is refused or gone", async () => {
  const asked = answers({ full: 409, taken: 404 });
  const gone: string[] = [];
  expect(await applyToEach(resendParked, ["a", "full", "taken", "b"], (id) => gone.push(id), new AbortController().signal)).toEqual({ removedCount: 2, lastError: "full is full" });
  expect([asked, gone]).toEqual([["a", "full", "taken", "b"], ["a", "taken", "b"]]);
});

it("ends where AION no longer answers, and says why", async () => {
  const asked = answers({ b: 503 });
  expect(await applyToEach(resendParked, ["a", "b", "c"], () => {}, new AbortController().signal)).toEqual({ removedCount: 1, lastError: "b is full" });
  expect(asked).toEqual(["a", "b"]);
});

it("ends where a person stops it", async () => {
  const asked = answers({});
  const run = new AbortController();
  expect(await applyToEach(resendParked, ["a", "b", "c"], (id) => id === "b" && run.abort(), run.signal)).toEqual({ removedCount: 2, lastError: "" });
  expect(asked).toEqual(["a", "b"]);
});
