import { createElement, Suspense, type ComponentType } from "react";
import { prerenderToNodeStream } from "react-dom/static";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { lazyComponent } from "./lazyComponent";

const draw = async (part: ComponentType) => {
  const { prelude } = await prerenderToNodeStream(createElement(Suspense, null, createElement(part)));
  return text(prelude as NodeJS.ReadableStream);
};
const shown = (load: () => Promise<{ default: ComponentType }>) => draw(lazyComponent(load));

it("asks the user to reload if a lazy component fails to load", async () => {
  expect(await shown(() => Promise.resolve({ default: () => "here" }))).toContain("here");
  expect(await shown(() => Promise.reject(new TypeError("Failed to fetch dynamically imported module")))).toContain("Load the page again");
});

it("retries immediately, and again each time the component is opened", async () => {
  let failures = 1;
  const load = () => (failures-- > 0 ? Promise.reject(new TypeError("Failed to fetch")) : Promise.resolve({ default: () => "here" }));
  expect(await shown(load)).toContain("here");
  failures = 2;
  const part = lazyComponent(load);
  expect(await draw(part)).toContain("Load the page again");
  expect(await draw(part)).toContain("here");
});
