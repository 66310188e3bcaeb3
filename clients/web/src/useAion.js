import { useCallback, useEffect, useState, useSyncExternalStore } from "react";

/** @type {typeof import("./react.js").useStatus} */
export function useStatus(page) {
  return useSyncExternalStore(page.onStatus, () => page.status);
}

/** @type {typeof import("./react.js").useLatest} */
export function useLatest(page, service) {
  return useSubscription(useCallback((listener) => page.latest(service, listener), [page, service]));
}

/** @type {typeof import("./react.js").useStatic} */
export function useStatic(page, topic) {
  return useSubscription(useCallback((listener) => page.static.follow(topic, listener), [page, topic]));
}

/**
 * Returns the latest value delivered by the current `follow` function, and never one from a previous function.
 * @template T
 *
 * @param {(listener: (value: T) => void) => () => void} follow
 */
function useSubscription(follow) {
  const [last, setLast] = useState(/** @type {{ follow: unknown, value: T } | undefined} */ (undefined));
  useEffect(() => follow((value) => setLast({ follow, value })), [follow]);
  return last?.follow === follow ? last.value : undefined;
}
