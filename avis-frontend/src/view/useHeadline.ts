import { createContext, useContext, useEffect, useState } from "react";
import { gistOf, type StatusLine } from "../model/answer";

/** Provides the setter for the current page's headline. It is called with null when the page unmounts. */
export const HeadlineContext = createContext<(headline: StatusLine | null) => void>(() => {});

/** Shows a page's own headline in place of the pipeline's. */
export function useHeadline({ tone, strong, quiet, about, changing }: StatusLine) {
  const setHeadline = useContext(HeadlineContext);
  // Of all link targets, only "parked" (the page for lost and failed kanban) is passed on.
  const parked = about === "parked";
  useEffect(() => setHeadline({ tone, strong, quiet, about: parked ? "parked" : null, changing }), [setHeadline, tone, strong, quiet, parked, changing]);
  useEffect(() => () => setHeadline(null), [setHeadline]);
}

/** Time allowed for the browser to pass a change to a screen reader. */
const ANNOUNCE_MS = 500;

/** Returns the `aria-live` value for the headline, so that screen readers announce it only when more than its numbers change. */
export function useAriaLive(headline: StatusLine): "polite" | "off" {
  const gist = gistOf(headline);
  const [announced, setAnnounced] = useState<string | null>(null);
  useEffect(() => {
    const timer = window.setTimeout(() => setAnnounced(gist), ANNOUNCE_MS);
    return () => window.clearTimeout(timer);
  }, [gist]);
  return gist === announced ? "off" : "polite";
}
