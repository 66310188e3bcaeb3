import { afterEach, expect, it, vi } from "vitest";
import { resendParked } from "./calls";
import { applyToEach } from "./bulkActions";

// Tests resending several dead letters ("parked" kanban, or messages) by id. The API answers 409 if the target queue is
// full, and 404 if the dead letter is already gone.

afterEach(() => vi.unstubAllGlobals());

/** Stubs the API with a status for each id, and returns the list that records the requested ids. */
function stubStatuses(of: Record<string, number>) {
  const requested: string[] = [];
  vi.stubGlobal("sessionStorage", { getItem: () => null });
  vi.stubGlobal("location", { search: "" });
  vi.stubGlobal("fetch", (path: string) => {
    const id = path.split("/")[2] ?? "";
    requested.push(id);
    const status = of[id] ?? 200;
    return Promise.resolve(Response.json(status === 200 ? {} : { detail: `${id} is full` }, { status }));
  });
  return requested;
}

it("resends the other kanban if one is refused or gone", async () => {
  const requested = stubStatuses({ full: 409, taken: 404 });
  const gone: string[] = [];
  expect(await applyToEach(resendParked, ["a", "full", "taken", "b"], (id) => gone.push(id), new AbortController().signal)).toEqual({ removedCount: 2, lastError: "full is full" });
  expect([requested, gone]).toEqual([["a", "full", "taken", "b"], ["a", "taken", "b"]]);
});

it("stops when AION is unavailable, and returns the error", async () => {
  const requested = stubStatuses({ b: 503 });
  expect(await applyToEach(resendParked, ["a", "b", "c"], () => {}, new AbortController().signal)).toEqual({ removedCount: 1, lastError: "b is full" });
  expect(requested).toEqual(["a", "b"]);
});

it("stops when the user cancels", async () => {
  const requested = stubStatuses({});
  const run = new AbortController();
  expect(await applyToEach(resendParked, ["a", "b", "c"], (id) => id === "b" && run.abort(), run.signal)).toEqual({ removedCount: 2, lastError: "" });
  expect(requested).toEqual(["a", "b"]);
});
