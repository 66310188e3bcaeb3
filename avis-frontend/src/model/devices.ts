import type { ListedDevice, Traffic, Transfer, TrustedDevice } from "../api/devices";
import type { Words } from "../words/words";
import type { Headline } from "./headline";
import type { PeerState } from "./kinds";

/** The combined information about another device. */
export interface Peer {
  name: string;
  addr: string;
  /** The pairing with this device. Null if the device has not joined, and undefined if that is unknown. */
  trusted: TrustedDevice | null | undefined;
  /** Null if the device is not in services.yml, or AION is too old to report traffic. */
  traffic: Traffic | null;
}

const nameCollator = new Intl.Collator("en", { numeric: true });

/**
 * Merges the devices that have traffic, have joined (`trusted`) or are listed in services.yml, and sorts them by name. `trusted` is
 * undefined if it could not be fetched.
 */
export function peersOf(traffic: readonly Traffic[], trusted: readonly TrustedDevice[] | undefined, listed: readonly ListedDevice[]): Peer[] {
  const joined = trusted ?? [];
  const names = new Set([...traffic.map(({ device }) => device), ...joined.map(({ name }) => name), ...listed.map(({ name }) => name)]);
  return [...names].sort(nameCollator.compare).map((name) => ({
    name,
    addr: listed.find((device) => device.name === name)?.addr ?? "",
    trusted: trusted && (trusted.find((device) => device.name === name) ?? null),
    traffic: traffic.find(({ device }) => device === name) ?? null,
  }));
}

/** Returns a device's most important state. `crossing` means transferring, `away` unreachable, and `strange` not joined. */
export function stateOfPeer({ trusted, traffic }: Peer): PeerState {
  if (traffic?.state === "paused" || traffic?.state === "crossing") return traffic.state;
  // Check the traffic before the pairing, because a device that runs this project's predecessor exchanges kanban without joining. The state
  // is `waiting` only if kanban are queued or AION reports a reason (`why`).
  if (traffic?.state === "waiting") return traffic.why || traffic.queued ? "waiting" : "away";
  if (trusted === undefined) return "unknown";
  return trusted === null ? "strange" : trusted.connected ? "connected" : "away";
}

/** Returns a transfer's progress, from 0 to 1. */
export const progressOf = ({ bytes, done }: Transfer) => (bytes > 0 ? Math.min(1, done / bytes) : 0);

/** The unsaved checkbox changes to a device's permissions, by microservice. */
export type Toggles = ReadonlyMap<string, boolean>;

/** Applies the checkbox changes to the current permissions, which preserves other users' concurrent changes. */
export const applyToggles = (allowed: readonly string[], toggles: Toggles): string[] =>
  [...new Set([...allowed, ...toggles.keys()])].filter((name) => toggles.get(name) ?? true);

/** Adds the difference between `before` and `after` to the checkbox changes. */
export const withToggles = (toggles: Toggles, before: readonly string[], after: readonly string[]): Toggles =>
  new Map([...toggles, ...[...before, ...after].filter((name) => before.includes(name) !== after.includes(name)).map((name) => [name, after.includes(name)] as const)]);

/** Builds the headline for the traffic between devices. */
export function devicesHeadline(peers: readonly Peer[], words: Words): Headline {
  const { count, roughDuration } = words.format;
  const headline = (tone: Headline["tone"], title: string, detail = ""): Headline => ({ tone, title, detail, link: null });
  if (peers.length === 0) return headline("rest", words.devices.noDevices);
  const queuedCount = (group: readonly Peer[]) => group.reduce((sum, { traffic }) => sum + (traffic?.queued ?? 0), 0);
  const inState = (state: PeerState) => peers.filter((peer) => stateOfPeer(peer) === state);
  const [waiting, paused] = [inState("waiting"), inState("paused")];
  const namesText = (group: readonly Peer[]) => words.devices.nameAndMore(group[0]?.name ?? "", group.length - 1);
  const waitingText = (group: readonly Peer[]) => words.devices.kanbanWaitFor(namesText(group), queuedCount(group) > 0 ? count(queuedCount(group)) : "");
  if (waiting.length > 0) return headline("note", waitingText(waiting), peers.length > waiting.length + paused.length ? words.otherDevicesHealthy : "");
  if (paused.length > 0) return headline("rest", words.devices.isPaused(namesText(paused), paused.length), queuedCount(paused) > 0 ? waitingText(paused) : "");
  const transfers = peers.flatMap(({ traffic }) => traffic?.transfers ?? []);
  if (transfers.length > 0) {
    const secondsLeft = transfers.map((transfer) => transfer.left);
    const maxSecondsLeft = secondsLeft.every((seconds) => seconds !== null) ? Math.max(...secondsLeft.map(Number)) : null;
    return headline("ok", words.devices.transfersRunning(transfers.length, count(transfers.length)), maxSecondsLeft === null ? "" : words.devices.doneIn(roughDuration(maxSecondsLeft * 1_000)));
  }
  const connectedCount = peers.filter(({ trusted }) => trusted?.connected).length;
  return headline("ok", words.devices.nothingWaits, words.devices.connected(connectedCount, peers.length));
}
