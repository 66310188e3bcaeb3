import { expect, it } from "vitest";
import { wallZoom } from "./wall";

// Tests the zoom factor that fits the 1280 x 720 layout to a wall screen. `wallZoom` takes the window size,
// the screen size, and whether the browser reports full-screen mode. It returns null for a normal window.

const size = (width: number, height: number) => ({ width, height });
/** Returns the zoom of a window that fills a screen of this size. */
const filling = (width: number, height: number) => wallZoom(size(width, height), size(width, height), false);

it("zooms if the window covers the screen, even if the browser does not report full-screen mode", () => {
  expect([filling(1920, 1080), filling(3840, 2160), filling(3440, 1440)]).toEqual([1.5, 3, 2]);
  expect(wallZoom(size(1024, 768), size(1024, 768), true)).toBe(1);
});

it("does not zoom a desktop window or a phone", () => {
  expect([wallZoom(size(1920, 950), size(1920, 1080), false), filling(390, 844)]).toEqual([null, null]);
});
