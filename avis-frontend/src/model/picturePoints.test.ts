import { expect, it } from "vitest";
import { formatPoints, pointAt, sendersOf } from "./picturePoints";

// Tests the helpers for marking points on a camera picture. A point is "x,y", in fractions of the picture's size. An
// edge is a route from one microservice to another.

it("turns clicks into coordinates inside the picture", () => {
  const picture = { left: 100, top: 50, width: 300, height: 200 };
  const clicks = [{ clientX: 200, clientY: 170 }, { clientX: 403, clientY: 49 }];
  expect(formatPoints(clicks.map((click) => pointAt(click, picture)))).toBe("0.33,0.6 1,0");
});

it("finds indirect senders, also in a loop", () => {
  const edges = [{ from: "gate", to: "eyes" }, { from: "eyes", to: "shop" }, { from: "shop", to: "gate" }, { from: "shop", to: "today" }];
  expect([...sendersOf("shop", edges)]).toEqual(["eyes", "gate"]);
});
