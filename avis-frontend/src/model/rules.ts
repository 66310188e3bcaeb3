import type { RuleFault } from "../api/records";

/** Edited rules, and the stored text on which they are based. */
export interface RulesDraft {
  text: string;
  /** The stored text on which the draft is based. */
  known: string;
}

/** Returns the existing draft or starts one. A draft keeps its base, so that another user's save is not silently overwritten. */
export const ensureDraft = (draft: RulesDraft | null, stored: string): RulesDraft => draft ?? { text: stored, known: stored };

/** Moves the errors of a validated text to their lines in the current text. Drops errors in edited lines until the next validation. */
export function relocateFaults<F extends RuleFault>(faults: readonly F[], checked: string, current: string): F[] {
  if (faults.length === 0) return [];
  const [before, after] = [checked.split("\n"), current.split("\n")];
  const maxCommon = Math.min(before.length, after.length);
  let prefix = 0;
  while (prefix < maxCommon && before[prefix] === after[prefix]) prefix++;
  let suffix = 0;
  while (suffix < maxCommon - prefix && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  return faults.flatMap((fault) => {
    if (fault.line <= prefix) return [fault];
    return fault.line > before.length - suffix ? [{ ...fault, line: fault.line + after.length - before.length }] : [];
  });
}
