import type { RuleFault } from "../api/records";

/** Moves the errors of a validated text to their lines in the current text. Drops errors in edited lines until the next validation. */
export function relocateFaults<F extends RuleFault>(faults: readonly F[], validatedText: string, currentText: string): F[] {
  if (faults.length === 0) return [];
  const [before, after] = [validatedText.split("\n"), currentText.split("\n")];
  const maxCommon = Math.min(before.length, after.length);
  let commonPrefix = 0;
  while (commonPrefix < maxCommon && before[commonPrefix] === after[commonPrefix]) commonPrefix++;
  let commonSuffix = 0;
  while (commonSuffix < maxCommon - commonPrefix && before.at(-1 - commonSuffix) === after.at(-1 - commonSuffix)) commonSuffix++;
  return faults.flatMap((fault) => {
    if (fault.line <= commonPrefix) return [fault];
    return fault.line > before.length - commonSuffix ? [{ ...fault, line: fault.line + after.length - before.length }] : [];
  });
}
