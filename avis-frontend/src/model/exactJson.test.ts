import { expect, it } from "vitest";
import { parseExactly } from "./exactJson";

it("keeps all digits of a large integer, and changes nothing else", () => {
  expect(parseExactly('{"code": 340123450000000017, "list": [-9007199254740993]}')).toEqual({ code: "340123450000000017", list: ["-9007199254740993"] });
  const others = String.raw`[9007199254740991, 0.30000000000000004, 12345678901234567890e-19, "a\\", "\" 340123450000000017"]`;
  expect(parseExactly(others)).toEqual(JSON.parse(others));
});
