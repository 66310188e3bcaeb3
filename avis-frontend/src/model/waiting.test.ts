import { expect, it } from "vitest";
import type { Service } from "../api/records";
import { capacityOf, queueQuery } from "./waiting";

// Tests the explanation of a microservice's backlog of kanban (messages). `capacityOf` takes the milliseconds per
// kanban, the arrivals per minute, the number of running copies, and the queue length.

it("says how many copies a slow microservice needs", () => {
  // One copy handles 12 a minute, so 36 plus 20 % headroom need 4. More than 999 copies are never suggested.
  expect(capacityOf(5_000, 36, 2, 38)).toEqual({ kind: "behind", handledPerMinute: 24, copiesNeeded: 4 });
  expect(capacityOf(60_000, 6_000, 1, 38)).toMatchObject({ copiesNeeded: null });
});

it("says when a microservice will catch up, and does not blame a fast one for its queue", () => {
  // The queue of 30 shrinks by 12 - 2 a minute.
  expect(capacityOf(5_000, 2, 1, 30)).toEqual({ kind: "catching up", handledPerMinute: 12, doneInMs: 180_000 });
  expect([capacityOf(2, 600, 1, 500), capacityOf(null, 36, 1, 38), capacityOf(5_000, 36, 0, 38)]).toEqual([null, null, null]);
});

it("queries only the kanban on the routes to a microservice", () => {
  const services: Service[] = [
    { name: "camera", instances: [], nextService: { default: ["reader"], blurred: ["reader@office"] } },
    { name: "reader", instances: [], nextService: { default: ["recorder"] } },
  ];
  // In the query, `from` is a sender/key that leads to this service, and `elsewhere` one that does not.
  const query = queueQuery("reader", services, [{ number: 1, waiting: 0 }, { number: 2, waiting: 38 }], 0);
  expect(decodeURIComponent(query)).toBe("count=38&at=1970-01-01T00:00:00.000Z&number=2&from=camera/default&elsewhere=camera/blurred");
});
