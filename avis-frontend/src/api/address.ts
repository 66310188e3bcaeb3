/**
 * Returns the name of the worker device that the page shows, or null if the page shows the device that serves it. The name is in the query
 * string, so hash links keep the name, and choosing another device reloads the page.
 */
export const shownWorker = () => new URLSearchParams(location.search).get("worker") || null;

const WORKERS_PATH = "api/workers/";

export const isWorkerPath = (path: string) => path.startsWith(WORKERS_PATH);

/** Returns the URL of a path such as `api/services` on a device. Requests about workers always go to the master. */
export const deviceUrl = (path: string, device = shownWorker()) =>
  device && !isWorkerPath(path) ? `${WORKERS_PATH}${encodeURIComponent(device)}/${path}` : path;
