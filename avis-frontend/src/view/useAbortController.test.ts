import { act, createElement } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { globals, place } from "../testing/drawsNothing";
import { useAbortController } from "./useAbortController";

// `place` returns a fake DOM container, and `globals` holds the browser globals
// that React needs.

afterEach(() => vi.unstubAllGlobals());

it("aborts the running operation when its component unmounts", async () => {
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  const root = createRoot(place());
  let start: (run: AbortController) => void = () => {};
  function Part() {
    [, start] = useAbortController();
    return null;
  }
  await act(() => root.render(createElement(Part)));
  const run = new AbortController();
  await act(() => start(run));
  expect(run.signal.aborted).toBe(false);
  await act(() => root.unmount());
  expect(run.signal.aborted).toBe(true);
});
