import { describe, expect, it } from "vitest";
import type { DiskState } from "../api/disk";
import { en } from "../words/en";
import { diskHeadline } from "./disk";

const GB = 1_000_000_000;
const disks = (...some: Partial<DiskState>[]) => ({
  fullPercent: 80,
  enoughPercent: 70,
  disks: some.map((one) => ({
    folders: ["Data"],
    bytes: 100 * GB,
    freeBytes: 60 * GB,
    inodes: 1_000,
    freeInodes: 900,
    hoursUntilFull: null,
    staysFull: false,
    ...one,
  })),
});
/** Returns "tone: text" for disks with these overrides. The tone "rest" is neutral, and "note" asks for attention. */
const headlineText = (...some: Partial<DiskState>[]) => {
  const { tone, title, detail } = diskHeadline(disks(...some), en);
  return `${tone}: ${title} ${detail}`.trim();
};

describe("the disk headline", () => {
  it("says how full the disk is, and when it will be full", () => {
    expect(headlineText({})).toBe("ok: The disk is 40 % full. At 80 % disk usage, AION starts deleting the files that its rules allow it to delete.");
    expect(headlineText({ hoursUntilFull: 300 })).toBe("ok: The disk is 40 % full. At the current rate, it will be full in 12 d.");
    expect(headlineText({ inodes: 1_000, freeInodes: 100 })).toContain("90 % full");
    expect(headlineText({ freeBytes: 72.8 * GB })).toContain("28 % full");
    expect(headlineText()).toBe("rest: AION has no data yet.");
  });

  it("warns if the disk fills within a day, or if the rules allow too few deletions", () => {
    expect(headlineText({ hoursUntilFull: 25 })).toMatch(/^ok: /);
    expect(headlineText({}, { hoursUntilFull: 5.2 })).toBe("note: The disk will be full in 5 h. The disk is 40 % full.");
    expect(headlineText({ hoursUntilFull: 2, freeBytes: 9 * GB, staysFull: true })).toBe(
      "note: The disk stays 91 % full. The rules allow too few deletions to keep disk usage below 80 %.",
    );
  });
});
