import { tryStorage } from "./storage";

const STORAGE_KEY = "aion.drafts";
/** The entry of `drafts` that holds the name of the user who wrote them. No page has this name. */
const OWNER_KEY = "signed in as";

/** Unsaved input by page, which survives navigation to other pages. */
const drafts = new Map<string, unknown>(restoreDrafts());

/** Returns a page's draft, or null. */
export const getDraft = <D>(page: string) => (drafts.get(page) ?? null) as D | null;

export function storeDraft(page: string, draft: unknown) {
  if (draft === null) drafts.delete(page);
  else drafts.set(page, draft);
}

/** Discards the drafts if a different user has signed in. A sign-in with a code counts as the user with the empty name. */
export function setDraftOwner(name: string) {
  if (drafts.has(OWNER_KEY) && drafts.get(OWNER_KEY) !== name) drafts.clear();
  drafts.set(OWNER_KEY, name);
}

/** Saves the drafts in this tab's session storage, so that they survive the next page load. */
export function persistDrafts() {
  tryStorage(() => sessionStorage.setItem(STORAGE_KEY, JSON.stringify([...drafts])));
}

/** Reads and removes the drafts that `persistDrafts` saved before this page load. */
function restoreDrafts(): [string, unknown][] {
  try {
    const json = sessionStorage.getItem(STORAGE_KEY);
    sessionStorage.removeItem(STORAGE_KEY);
    return json ? (JSON.parse(json) as [string, unknown][]) : [];
  } catch {
    return [];
  }
}
