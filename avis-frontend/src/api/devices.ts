import { sendChange, nullIfNotFound, fetchJson } from "./calls";
import { ifMatch } from "./file";
import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * A kanban whose files are being transferred.
 *
 * @property kanban the kanban's id
 * @property done the number of bytes transferred so far
 * @property rate the speed, in bytes per second
 * @property left the estimated remaining time in seconds, or null if unknown
 * @property why the reason why the transfer is waiting, or empty
 */
export type Transfer = View<Api.TransferListOneTransfer, "kanban" | "flow" | "service" | "number" | "files" | "bytes" | "done" | "rate" | "left" | "since" | "why", {
  direction: "out" | "in";
}>;

/**
 * The traffic between this device and another one.
 *
 * @property why the reason why kanban are waiting, or empty
 * @property queued the number of kanban that the other device has not accepted yet, or null if unknown
 * @property limit the bandwidth limit in bytes per second, or null if there is none
 * @property state the link's state; `crossing` means that a transfer is in progress
 */
export type Traffic = View<Api.TransferListOneDevice, "device" | "why" | "queued" | "limit" | "rate", {
  state: "crossing" | "idle" | "waiting" | "paused";
  transfers: Transfer[];
}>;

/** A device that has joined (paired with) this one. `seen` is the time of the last contact. */
export type TrustedDevice = Pick<Api.TrustTrusted, "name" | "allowed" | "connected" | "seen"> & Partial<Pick<Api.TrustTrusted, "version">>;

/** A device that services.yml lists. */
export type ListedDevice = Pick<Api.DeviceDeviceView, "name" | "addr">;

const encode = encodeURIComponent;

/** Fetches the traffic to all devices, or null if this AION is too old to report it. */
export const fetchTraffic = () => fetchJson<Traffic[]>("api/transfers").catch(nullIfNotFound);

export const fetchTrustedDevices = () => fetchJson<TrustedDevice[]>("api/trust");
export const fetchListedDevices = () => fetchJson<ListedDevice[]>("api/devices");

export const setPaused = (device: string, paused: boolean): Promise<unknown> =>
  sendChange(`api/transfers/${encode(device)}`, "PUT", JSON.stringify({ paused }));
export const cancelTransfer = (device: string, kanbanId: string): Promise<unknown> => sendChange(`api/transfers/${encode(device)}/${encode(kanbanId)}`, "DELETE");

/**
 * Creates an invitation code.
 *
 * @param allow the microservices that the invited device may send to
 * @param address the address at which the other device reaches this one; if it is empty, AION chooses
 */
export const createInvitation = async (allow: readonly string[], address: string) =>
  ((await (await sendChange("api/trust/invitations", "POST", JSON.stringify({ allow, ...(address && { address }) }))).json()) as { code: string }).code;

/** Joins (pairs with) the device that created the invitation `code`. `allow` lists the microservices that it may send to. */
export const joinDevice = async (code: string, allow: readonly string[]) =>
  (await (await sendChange("api/trust", "POST", JSON.stringify({ code, allow }))).json()) as TrustedDevice;

/** Replaces the list of microservices that a device may send to, provided that the list still has this version. */
export const setAllowedServices = (device: string, services: readonly string[], version?: string): Promise<unknown> =>
  sendChange(`api/trust/${encode(device)}`, "PUT", JSON.stringify({ allow: services, only: true }), undefined, ifMatch(version && `"${version}"`));

export const removeDevice = (device: string): Promise<unknown> => sendChange(`api/trust/${encode(device)}`, "DELETE");
