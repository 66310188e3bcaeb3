import { expect, it } from "vitest";
import { videoFrameOf } from "./videoFrame";

// Tests parsing a live video frame: a line with the id, a line of JSON with the detected bounding boxes, and the JPEG
// bytes.

const picture = [0xff, 0xd8, 10, 0];
const frameBytes = (metadata: object) => new Uint8Array([...new TextEncoder().encode(`id-1\n${JSON.stringify(metadata)}\n`), ...picture]);

it("splits a frame into id, boxes and picture", () => {
  const frame = videoFrameOf(frameBytes({ boxes: [{ label: "人", score: 0.904, box: [0.1, 0.2, 0.3, 0.4] }] }));
  expect(frame).toEqual({ id: "id-1", boxes: [{ text: "人 90%", left: 0.1, top: 0.2, right: 0.3, bottom: 0.4 }], picture: new Uint8Array(picture) });
});

it("omits invalid boxes", () => {
  expect(videoFrameOf(frameBytes({ boxes: "none" })).boxes).toEqual([]);
  const boxes = [null, 7, { box: [0, 0, 1] }, { box: [0, 0, 1, "1"] }, { label: {}, box: [0, 0, 1, 1] }];
  expect(videoFrameOf(frameBytes({ boxes })).boxes).toEqual([{ text: "", left: 0, top: 0, right: 1, bottom: 1 }]);
});
