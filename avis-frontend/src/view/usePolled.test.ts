import { act, createElement } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { RequestError } from "../api/calls";
import { globals, page, place } from "../testing/drawsNothing";
import { usePolled } from "./usePolled";

// Tests the hook that loads a value. With an interval of 0, it loads once, and retries a transient
// failure every 5 s. `page` is a fake document, and `place` returns a fake DOM container.

beforeEach(() => {
  vi.useFakeTimers();
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const setVisibility = (state: string) =>
  act(async () => {
    page.visibilityState = state;
    page.dispatchEvent(new Event("visibilitychange"));
    await vi.advanceTimersByTimeAsync(0);
  });
const wait = (milliseconds: number) => act(() => vi.advanceTimersByTimeAsync(milliseconds));

/** Mounts a component that requests a value once. */
async function mountPolled(load: () => Promise<string>) {
  const shown: { value?: string | undefined } = {};
  const root = createRoot(place());
  function Part() {
    const { value } = usePolled("one", load, 0);
    shown.value = value;
    return null;
  }
  await act(async () => {
    root.render(createElement(Part));
    await vi.advanceTimersByTimeAsync(0);
  });
  return { shown, end: () => act(() => root.unmount()) };
}

it("requests once even on a hidden page, but retries only while the page is visible", async () => {
  await setVisibility("hidden");
  const load = vi.fn(() => Promise.reject<string>(new RequestError("no", 503)));
  const { shown, end } = await mountPolled(load);
  await wait(60_000);
  expect(load).toHaveBeenCalledTimes(1);
  await setVisibility("visible");
  expect(load).toHaveBeenCalledTimes(2);
  load.mockImplementation(() => Promise.resolve("here"));
  await wait(5_000);
  expect([shown.value, load.mock.calls.length]).toEqual(["here", 3]);
  await wait(60_000);
  expect(load).toHaveBeenCalledTimes(3);
  await end();
});

it("retries after a lost connection, but not after a 404", async () => {
  await setVisibility("visible");
  for (const [reason, calls] of [
    [new TypeError("Failed to fetch"), 2],
    [new RequestError("no", 404), 1],
  ] as const) {
    const load = vi.fn(() => Promise.reject<string>(reason));
    const { end } = await mountPolled(load);
    await wait(5_500);
    expect(load).toHaveBeenCalledTimes(calls);
    await end();
  }
});
