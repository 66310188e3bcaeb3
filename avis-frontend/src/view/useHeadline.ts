import { createContext, useContext, useEffect, useState } from "react";
import { announcementKeyOf, type Headline } from "../model/headline";

/** Provides the setter for the current page's headline. It is called with null when the page unmounts. */
export const HeadlineContext = createContext<(headline: Headline | null) => void>(() => {});

/** Shows a page's own headline in place of the pipeline's. */
export function useHeadline({ tone, title, detail, link, isVolatile }: Headline) {
  const setHeadline = useContext(HeadlineContext);
  // Of all link targets, only "parked" (the page for lost and failed kanban) is passed on.
  const linksToParked = link === "parked";
  useEffect(() => setHeadline({ tone, title, detail, link: linksToParked ? "parked" : null, isVolatile }), [setHeadline, tone, title, detail, linksToParked, isVolatile]);
  useEffect(() => () => setHeadline(null), [setHeadline]);
}

/** Time allowed for the browser to pass a change to a screen reader. */
const ANNOUNCE_MS = 500;

/** Returns the `aria-live` value for the headline, so that screen readers announce it only when more than its numbers change. */
export function useAriaLive(headline: Headline): "polite" | "off" {
  const key = announcementKeyOf(headline);
  const [announcedKey, setAnnouncedKey] = useState<string | null>(null);
  useEffect(() => {
    const timer = window.setTimeout(() => setAnnouncedKey(key), ANNOUNCE_MS);
    return () => window.clearTimeout(timer);
  }, [key]);
  return key === announcedKey ? "off" : "polite";
}
