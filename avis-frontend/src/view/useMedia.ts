import { useCallback, useSyncExternalStore } from "react";

/** The phone breakpoint. Must match the style sheets. */
export const PHONE_QUERY = "(max-width: 720px)";

/** Returns whether a media query currently matches. */
export function useMedia(query: string): boolean {
  const subscribe = useCallback(
    (listener: () => void) => {
      const list = matchMedia(query);
      list.addEventListener("change", listener);
      return () => list.removeEventListener("change", listener);
    },
    [query],
  );
  return useSyncExternalStore(subscribe, () => matchMedia(query).matches);
}
