import { CallFailed, change, read } from "./calls";
import type { Picks, RuleFault } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/** The calls about the lines that matter. Those that change something need the token. */
const one = (id: string) => `api/picks/${encodeURIComponent(id)}`;
const YAML = "application/yaml";

/** Those of the last day. */
export const picks = () => read<Picks>("api/picks");

/** Those that somebody has muted, as far back as AION knows. */
export async function mutedPicks(): Promise<Picks> {
  const found = await read<Picks>("api/picks?muted=true&from=30d");
  return { ...found, picks: found.picks.filter(({ muted }) => muted) };
}

/** It is gone from the list until it happens again. */
export const acknowledge = (id: string): Promise<unknown> => change(`${one(id)}/acknowledge`, "POST");
export const takeBack = (id: string): Promise<unknown> => change(`${one(id)}/acknowledge`, "DELETE");

/** @param time such as `1h`; empty: for ever */
export const mute = (id: string, time: string): Promise<unknown> => change(`${one(id)}/mute`, "POST", JSON.stringify(time ? { for: time } : {}));
export const unmute = (id: string): Promise<unknown> => change(`${one(id)}/mute`, "DELETE");

export const merge = (groups: string[]): Promise<unknown> => change("api/picks/groups/merge", "POST", JSON.stringify({ groups }));

const splitOf = (group: string) => `api/picks/groups/${encodeURIComponent(group)}/split`;

/** @param position of the word in the pattern whose values are told apart */
export const split = (group: string, position: number): Promise<unknown> => change(splitOf(group), "POST", JSON.stringify({ position }));
export const undoSplit = (group: string): Promise<unknown> => change(splitOf(group), "DELETE");
export const undoMerge = (group: string): Promise<unknown> => change(splitOf(group), "POST", "{}");

export type Rules = View<Api.PickRulesContent, "text", {
  faults: RuleFault[];
}>;

export type Tried = Omit<Picks, "other"> & Pick<Rules, "faults">;

export const rules = () => read<Rules>("api/picks/rules");

/** What rules would have picked. With an error in them they are tried on no line. */
export async function tryRules(text: string): Promise<Tried> {
  const tried = (await (await change("api/picks/rules/try", "POST", text, YAML)).json()) as Omit<Tried, "until">;
  return { ...tried, until: new Date().toISOString() };
}

/** Rules with an error change nothing. Others may have faults too, which only warn. */
export async function saveRules(text: string): Promise<Rules & { saved: boolean }> {
  try {
    return { ...((await (await change("api/picks/rules", "PUT", text, YAML)).json()) as Rules), saved: true };
  } catch (failure) {
    if (failure instanceof CallFailed && failure.status === 422) return { ...(failure.answer as Rules), saved: false };
    throw failure;
  }
}
