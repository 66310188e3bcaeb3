/**
 * The worker that this page shows through its master; null where it shows the device that serves it. It stands before the `#` of the
 * address, so each link within the page keeps it, and choosing another device loads the page anew.
 */
export const shownWorker = () => new URLSearchParams(location.search).get("worker") || null;

const WORKERS = "api/workers/";

export const throughMaster = (path: string) => path.startsWith(WORKERS);

/** Where a device answers a call such as `api/services`. Calls about workers always go to the master. */
export const addressOf = (path: string, device = shownWorker()) =>
  device && !throughMaster(path) ? `${WORKERS}${encodeURIComponent(device)}/${path}` : path;
