import { describe, expect, it } from "vitest";
import { en } from "../words/en";
import { fileHeadline, draftOf, rebase } from "./fileDraft";

// Tests the editor's draft of services.yml. A draft has the stored file that it is based on, the edited text, and
// an `edition` that increases when the text is replaced. `rebase` takes the draft and the newly fetched file.

const file = (text: string, version = text) => ({ text, version });

describe("a draft, when the file on the device changes", () => {
  const typed = { ...draftOf(file("a"), "a"), text: "a mine" };

  it("follows the file if the user has typed nothing", () => {
    const before = draftOf(file("a"), "a");
    expect(rebase(before, file("b"))).toEqual({ base: file("b"), text: "b", edition: before.edition + 1 });
  });

  it("is kept if it was applied, or if only the version differs", () => {
    expect(rebase(typed, file("a mine"))).toEqual({ ...typed, base: file("a mine") });
    expect(rebase(typed, file("a", "2"))).toEqual({ ...typed, base: file("a", "2") });
    expect(rebase(typed, typed.base)).toBe(typed);
  });

  it("keeps what the user has typed while saving", () => {
    expect(rebase({ ...typed, sent: "a mi" }, file("a mi"))).toEqual({ ...typed, base: file("a mi") });
  });

  it("takes in a change of another line, whatever the line endings", () => {
    const stored = file("a\r\nb\r\nc theirs");
    expect(rebase(draftOf(file("a\nb\nc"), "a mine\nb\nc"), stored)).toEqual({ base: stored, text: "a mine\nb\nc theirs", edition: 2, isMerged: true });
  });

  it("is in conflict if both have changed the same line", () => {
    expect(rebase(typed, file("a theirs"))).toEqual([{ mine: ["a mine"], theirs: ["a theirs"] }]);
  });
});

describe("the file headline", () => {
  // The editor shows the stored file unchanged, and it has no errors ("faults").
  const valid = { stored: file("a"), isUnchanged: true, validation: { faults: [], changeCount: 0 }, failure: "" };
  const wrong = { faults: [{ severity: "ERROR" as const, line: 1, message: "", hint: "" }], changeCount: 0 };
  it.each([
    [valid, "This file is in effect. AION is running it."],
    [{ ...valid, validation: wrong }, "The file on the device has errors. The last valid file stays in effect."],
    [{ ...valid, isUnchanged: false, validation: wrong }, "The text has an error. It can't be applied yet."],
    [{ ...valid, isUnchanged: false, validation: null }, "Checking. Not applied yet."],
    [{ ...valid, isUnchanged: false, validation: { faults: [], changeCount: 2 } }, "2 changes. Not applied yet."],
    [{ ...valid, isUnchanged: false }, "Only the text differs. Not applied yet."],
    [{ ...valid, stored: file("\n") }, "There is no services.yml yet. Write one, or begin with the example."],
    [{ ...valid, failure: "timeout" }, "AION is not responding. The page keeps trying."],
  ])("%#", (facts, expected) => {
    const { title, detail } = fileHeadline(facts, en);
    expect(`${title} ${detail}`).toBe(expected);
  });
});
