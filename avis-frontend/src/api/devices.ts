import { change, nullIfNotFound, read } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

/** The API for other devices. The Java records of the send-anything service document the fields. */
export type Transfer = View<Api.TransferListOneTransfer, "kanban" | "flow" | "service" | "number" | "files" | "bytes" | "done" | "rate" | "left" | "since" | "why", {
  direction: "out" | "in";
}>;

/** The traffic between this device and another one. `crossing` means that a transfer is in progress. */
export type Traffic = View<Api.TransferListOneDevice, "device" | "why" | "queued" | "limit" | "rate", {
  state: "crossing" | "idle" | "waiting" | "paused";
  transfers: Transfer[];
}>;

/** A device that has joined. */
export type TrustedDevice = Pick<Api.TrustTrusted, "name" | "allowed" | "connected" | "seen">;

/** A device that services.yml lists. */
export type ListedDevice = Pick<Api.DeviceDeviceView, "name" | "addr">;

const encode = encodeURIComponent;

/** Fetches the traffic to all devices, or null if this AION is too old to report it. */
export const traffic = () => read<Traffic[]>("api/transfers").catch(nullIfNotFound);

export const trusted = () => read<TrustedDevice[]>("api/trust");
export const listed = () => read<ListedDevice[]>("api/devices");

export const pause = (device: string, paused: boolean): Promise<unknown> =>
  change(`api/transfers/${encode(device)}`, "PUT", JSON.stringify({ paused }));
export const cancel = (device: string, kanban: string): Promise<unknown> => change(`api/transfers/${encode(device)}/${encode(kanban)}`, "DELETE");

/**
 * Creates an invitation code.
 *
 * @param allow the microservices that the invited device may send to
 * @param address the address at which the other device reaches this one; if it is empty, AION chooses
 */
export const invite = async (allow: readonly string[], address: string) =>
  ((await (await change("api/trust/invitations", "POST", JSON.stringify({ allow, ...(address && { address }) }))).json()) as { code: string }).code;

export const join = async (code: string, allow: readonly string[]) =>
  (await (await change("api/trust", "POST", JSON.stringify({ code, allow }))).json()) as TrustedDevice;

/** Replaces the list of microservices that a device may send to. */
export const allow = (device: string, services: readonly string[]): Promise<unknown> =>
  change(`api/trust/${encode(device)}`, "PUT", JSON.stringify({ allow: services, only: true }));

export const remove = (device: string): Promise<unknown> => change(`api/trust/${encode(device)}`, "DELETE");
