import { RequestError, sendChange, sendRequest, fetchJson } from "./calls";
import { ifMatch, type StoredFile } from "./file";
import type { Picks, RuleFault } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/** The API for picks (important log lines). Modifying requests need the user's credentials. */
const pickUrl = (id: string) => `api/picks/${encodeURIComponent(id)}`;
const YAML_TYPE = "application/yaml";

/** Fetches the picks of the last 24 hours. */
export const fetchPicks = () => fetchJson<Picks>("api/picks");

/** Fetches the muted picks of the whole retention period. */
export async function fetchMutedPicks(): Promise<Picks> {
  const page = await fetchJson<Picks>("api/picks?muted=true&from=30d");
  return { ...page, picks: page.picks.filter(({ muted }) => muted) };
}

/** Hides a pick until it recurs. */
export const acknowledge = (id: string): Promise<unknown> => sendChange(`${pickUrl(id)}/acknowledge`, "POST");
export const unacknowledge = (id: string): Promise<unknown> => sendChange(`${pickUrl(id)}/acknowledge`, "DELETE");

/** Mutes a pick for a duration such as `1h`, or permanently if `duration` is empty. */
export const mute = (id: string, duration: string): Promise<unknown> => sendChange(`${pickUrl(id)}/mute`, "POST", JSON.stringify(duration ? { for: duration } : {}));
export const unmute = (id: string): Promise<unknown> => sendChange(`${pickUrl(id)}/mute`, "DELETE");

export const mergeGroups = (groups: string[]): Promise<unknown> => sendChange("api/picks/groups/merge", "POST", JSON.stringify({ groups }));

const splitUrl = (group: string) => `api/picks/groups/${encodeURIComponent(group)}/split`;

/** Splits a group of similar log lines by the word at `position` in their common pattern. */
export const splitGroup = (group: string, position: number): Promise<unknown> => sendChange(splitUrl(group), "POST", JSON.stringify({ position }));
export const undoSplit = (group: string): Promise<unknown> => sendChange(splitUrl(group), "DELETE");
/** Separates merged groups again. The API expresses this as a split without a position. */
export const undoMerge = (group: string): Promise<unknown> => sendChange(splitUrl(group), "POST", "{}");

/** The text of the rules that select picks from the log lines, with its errors and warnings (`faults`). */
export type Rules = View<Api.PickRulesContent, "text", {
  faults: RuleFault[];
}>;

/** The result of a dry run of the rules: the picks that they would have produced, and their errors. */
export type RuleTrial = Omit<Picks, "other"> & Pick<Rules, "faults">;

export async function fetchRules(): Promise<Rules & StoredFile> {
  const response = await sendRequest("api/picks/rules");
  return { ...((await response.json()) as Rules), version: response.headers.get("etag") };
}

/** Fetches the picks that the rules would have produced. Invalid rules return only their errors. */
export async function tryRules(text: string): Promise<RuleTrial> {
  const trial = (await (await sendChange("api/picks/rules/try", "POST", text, YAML_TYPE)).json()) as Omit<RuleTrial, "until">;
  return { ...trial, until: new Date().toISOString() };
}

/** Saves the rules unless they have an error, or the stored rules no longer have this version. Saved rules may still have warnings. */
export async function saveRules(text: string, version: string | null): Promise<Rules & { saved: boolean }> {
  try {
    return { ...((await (await sendChange("api/picks/rules", "PUT", text, YAML_TYPE, ifMatch(version))).json()) as Rules), saved: true };
  } catch (error) {
    if (error instanceof RequestError && error.status === 422) return { ...(error.responseBody as Rules), saved: false };
    throw error;
  }
}
