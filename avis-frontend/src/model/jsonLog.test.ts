import { expect, it } from "vitest";
import { reformatJsonLines } from "./jsonLog";

it("shows JSON lines as time, level and message, and other lines unchanged", () => {
  const lines = [
    '{"time": "1970-01-01T00:00:05.000Z", "level": "WARNING", "message": "the PLC is away\\nagain", "service": "press", "number": 1, "flow": "f-1"}',
    '{"ts": 5, "msg": "ready", "service": "db", "port": {"tcp": 80}}',
    '{"bar": 190}',
    '{"message": "cut o',
    "plain",
  ];
  expect(reformatJsonLines(lines.join("\n"), (at) => `${at} ms`).split("\n")).toEqual([
    "5000 ms WARNING the PLC is away",
    "again  flow=f-1",
    'ready  ts=5 service=db port={"tcp":80}',
    ...lines.slice(2),
  ]);
});
