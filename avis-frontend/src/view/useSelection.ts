import { useState } from "react";

/** Returns the existing selection, or the first value if there is none. Changes to the list never replace a selection. */
export const selectionOf = (previous: string, values: readonly string[]) => previous || (values[0] ?? "");

/** Returns the selection, or an empty string if it is no longer in the list, so that a different target is never used silently. */
export const ifListed = (selection: string, values: readonly string[]) => (values.includes(selection) ? selection : "");

/** Holds a selection from a list that can change at any time. Selecting the empty string resets it to the first value. */
export function useSelection(values: readonly string[], initial = "") {
  const [previous, select] = useState(initial);
  const selection = selectionOf(previous, values);
  if (selection !== previous) select(selection);
  return [ifListed(selection, values), select] as const;
}
