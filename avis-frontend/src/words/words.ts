import type { en } from "./en";

/** Everything that the page says, in one language. What AION itself says (reasons, causes) is English in both. */
export type Words = typeof en;

export type Language = Words["language"];
