import { expect, it } from "vitest";
import type { Service } from "../api/records";
import { capacityOf, queueQuery } from "./waiting";

it("says how many copies a slow microservice needs", () => {
  expect(capacityOf(5_000, 36, 2, 38)).toEqual({ kind: "behind", handledPerMinute: 24, copiesNeeded: 4 });
  expect(capacityOf(60_000, 6_000, 1, 38)).toMatchObject({ copiesNeeded: null });
});

it("says when a microservice will catch up, and does not blame a fast one for its queue", () => {
  expect(capacityOf(5_000, 2, 1, 30)).toEqual({ kind: "catching up", handledPerMinute: 12, doneInMs: 180_000 });
  expect([capacityOf(2, 600, 1, 500), capacityOf(null, 36, 1, 38), capacityOf(5_000, 36, 0, 38)]).toEqual([null, null, null]);
});

it("queries only the kanban on the routes to a microservice", () => {
  const services: Service[] = [
    { name: "camera", instances: [], nextService: { default: ["reader"], blurred: ["reader@office"] } },
    { name: "reader", instances: [], nextService: { default: ["recorder"] } },
  ];
  const query = queueQuery("reader", services, [{ number: 1, waiting: 0 }, { number: 2, waiting: 38 }], 0);
  expect(decodeURIComponent(query)).toBe("count=38&at=1970-01-01T00:00:00.000Z&number=2&from=camera/default&elsewhere=camera/blurred");
});
