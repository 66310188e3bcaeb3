import { RequestError, change, read } from "./calls";
import type { Picks, RuleFault } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/** The API for picks (important log lines). Modifying requests need the user's credentials. */
const pickUrl = (id: string) => `api/picks/${encodeURIComponent(id)}`;
const YAML = "application/yaml";

/** Fetches the picks of the last 24 hours. */
export const picks = () => read<Picks>("api/picks");

/** Fetches the muted picks of the whole retention period. */
export async function mutedPicks(): Promise<Picks> {
  const found = await read<Picks>("api/picks?muted=true&from=30d");
  return { ...found, picks: found.picks.filter(({ muted }) => muted) };
}

/** Hides a pick until it recurs. */
export const acknowledge = (id: string): Promise<unknown> => change(`${pickUrl(id)}/acknowledge`, "POST");
export const unacknowledge = (id: string): Promise<unknown> => change(`${pickUrl(id)}/acknowledge`, "DELETE");

/** Mutes a pick for a duration such as `1h`, or permanently if `time` is empty. */
export const mute = (id: string, time: string): Promise<unknown> => change(`${pickUrl(id)}/mute`, "POST", JSON.stringify(time ? { for: time } : {}));
export const unmute = (id: string): Promise<unknown> => change(`${pickUrl(id)}/mute`, "DELETE");

export const merge = (groups: string[]): Promise<unknown> => change("api/picks/groups/merge", "POST", JSON.stringify({ groups }));

const splitUrl = (group: string) => `api/picks/groups/${encodeURIComponent(group)}/split`;

/** Splits a group of similar log lines by the word at `position` in their common pattern. */
export const split = (group: string, position: number): Promise<unknown> => change(splitUrl(group), "POST", JSON.stringify({ position }));
export const undoSplit = (group: string): Promise<unknown> => change(splitUrl(group), "DELETE");
/** Separates merged groups again. The API expresses this as a split without a position. */
export const undoMerge = (group: string): Promise<unknown> => change(splitUrl(group), "POST", "{}");

export type Rules = View<Api.PickRulesContent, "text", {
  faults: RuleFault[];
}>;

export type RuleTrial = Omit<Picks, "other"> & Pick<Rules, "faults">;

export const rules = () => read<Rules>("api/picks/rules");

/** Fetches the picks that the rules would have produced. Invalid rules return only their errors. */
export async function tryRules(text: string): Promise<RuleTrial> {
  const tried = (await (await change("api/picks/rules/try", "POST", text, YAML)).json()) as Omit<RuleTrial, "until">;
  return { ...tried, until: new Date().toISOString() };
}

/** Saves the rules unless they have an error. Saved rules may still have warnings. */
export async function saveRules(text: string): Promise<Rules & { saved: boolean }> {
  try {
    return { ...((await (await change("api/picks/rules", "PUT", text, YAML)).json()) as Rules), saved: true };
  } catch (failure) {
    if (failure instanceof RequestError && failure.status === 422) return { ...(failure.answer as Rules), saved: false };
    throw failure;
  }
}
