import { useEffect, useRef } from "react";
import { useWords } from "../words";
import { PIPELINE_URL } from "./route";
import { PHONE_QUERY } from "./useMedia";

interface PanelProps {
  title: string;
  /** The URL that the close link opens, or null if the panel can't be closed. */
  closeUrl?: string | null;
  /** True if the user opened the panel, which moves the focus to it. False if the page shows it by default. */
  takesFocus?: boolean;
  children: React.ReactNode;
}

/** The side panel next to a graph or timeline. On a phone it replaces the graph, or appears below the timeline. */
export function Panel({ title, closeUrl = PIPELINE_URL, takesFocus = true, children }: PanelProps) {
  const words = useWords();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // Move the focus so that keyboard and screen reader users continue in the panel.
    if (takesFocus) heading.current?.focus({ preventScroll: !matchMedia(PHONE_QUERY).matches });
  }, [title, takesFocus]);
  return (
    <section className="panel" aria-label={title}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {title}
        </h2>
        {closeUrl !== null && (
          <a className="link" href={closeUrl}>
            {words.close}
          </a>
        )}
      </header>
      {children}
    </section>
  );
}

/** A section of a panel, with a title and optional content to the right of the title. */
export function PanelSection({ title, aside, children }: { title: string; aside?: React.ReactNode; children: React.ReactNode }) {
  return (
    <section>
      <h3>
        <span>{title}</span>
        {aside && <span>{aside}</span>}
      </h3>
      {children}
    </section>
  );
}
