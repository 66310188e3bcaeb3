import { afterEach, expect, it, vi } from "vitest";
import { resend } from "./calls";
import { changeEach } from "./eachParked";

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
  expect(await changeEach(resend, ["a", "full", "taken", "b"], (id) => gone.push(id), new AbortController().signal)).toEqual({ done: 2, refused: "full is full" });
  expect([asked, gone]).toEqual([["a", "full", "taken", "b"], ["a", "taken", "b"]]);
});

it("ends where AION no longer answers, and says why", async () => {
  const asked = answers({ b: 503 });
  expect(await changeEach(resend, ["a", "b", "c"], () => {}, new AbortController().signal)).toEqual({ done: 1, refused: "b is full" });
  expect(asked).toEqual(["a", "b"]);
});

it("ends where a person stops it", async () => {
  const asked = answers({});
  const run = new AbortController();
  expect(await changeEach(resend, ["a", "b", "c"], (id) => id === "b" && run.abort(), run.signal)).toEqual({ done: 2, refused: "" });
  expect(asked).toEqual(["a", "b"]);
});
