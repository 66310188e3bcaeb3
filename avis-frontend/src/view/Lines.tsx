import { memo, useCallback, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import type { Chunk, LogBuffer } from "../model/written";
import { useWords } from "../words";
import { Line } from "./Line";
import { lineId } from "./route";

interface LinesProps {
  written: LogBuffer;
  label: string;
  /** The search text to highlight. */
  highlight: string;
  /** Returns the URL of a line's context page. Must be a stable reference, or every line is rendered again. */
  hrefOf: (id: string) => string;
  /** The id of the line to scroll to. By default the view starts at the newest line. */
  hit?: string;
  /** Loads older or newer lines. Undefined if there are no more, or while a request is running. */
  loadOlder?: (() => void) | undefined;
  loadNewer?: (() => void) | undefined;
  /** Called on scrolling with whether the view follows the newest lines. */
  onFollow?: (follows: boolean) => void;
  /** Reloads the newest lines. Used when there is a gap between them and the loaded lines. */
  reload?: () => void;
  /** Content to render above the oldest line. */
  before?: React.ReactNode;
}

/** Distance from either end, in pixels, at which more lines are loaded. */
const PRELOAD_PX = 1_500;
/** Distance beyond the viewport, in pixels, within which lines are rendered. */
const OVERSCAN_PX = 800;
/** Distance from the bottom, in pixels, beyond which the view stops following new lines. */
const FOLLOW_PX = 24;

/**
 * A virtualized list of log lines with the newest at the bottom, as in a terminal. As lines are added or removed, the view stays at the end
 * or, if the user has scrolled up, at the topmost visible line.
 */
export function Lines({ written, label, highlight, hrefOf, hit, loadOlder, loadNewer, onFollow, reload, before }: LinesProps) {
  const words = useWords();
  const frame = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const anchor = useRef<{ element: Element; top: number } | "end">("end");
  const lastScrollTop = useRef(0);

  const distanceToEnd = (box: HTMLElement) => box.scrollHeight - box.scrollTop - box.clientHeight;
  // Scrolls so that the anchor, which is a line or the end of the list, stays in place.
  const restoreScroll = () => {
    const box = frame.current;
    if (!box) return;
    const { current: at } = anchor;
    if (at === "end") box.scrollTop = box.scrollHeight;
    else if (at.element.isConnected) box.scrollTop += at.element.getBoundingClientRect().top - at.top;
    lastScrollTop.current = box.scrollTop;
  };
  const fetchMore = () => {
    const box = frame.current;
    if (!box || box.clientHeight === 0) return;
    if (box.scrollTop < PRELOAD_PX) loadOlder?.();
    if (distanceToEnd(box) < PRELOAD_PX) loadNewer?.();
  };
  const scrolled = () => {
    const box = frame.current;
    if (!box) return;
    // New lines may already have been appended, so stop following only if the user actually scrolled up.
    const stillAtEnd = anchor.current === "end" && box.scrollTop >= lastScrollTop.current;
    // Follow only if the list ends with the newest line, and no particular line was requested.
    const follows = (stillAtEnd || distanceToEnd(box) <= FOLLOW_PX) && !loadNewer && !hit && !written.behind;
    anchor.current = follows ? "end" : (anchorIn(box) ?? anchor.current);
    lastScrollTop.current = box.scrollTop;
    onFollow?.(follows);
    fetchMore();
  };
  // Restore the scroll position synchronously, before the user can scroll further.
  useLayoutEffect(restoreScroll);
  const resized = useEffectEvent(restoreScroll);
  useEffect(() => {
    const observer = new ResizeObserver(() => resized());
    for (const { current } of [frame, content]) if (current) observer.observe(current);
    return () => observer.disconnect();
  }, []);
  useEffect(fetchMore);
  useEffect(() => {
    if (!hit) return;
    const element = document.getElementById(lineId(hit));
    element?.scrollIntoView({ block: "center" });
    element?.querySelector("a")?.focus({ preventScroll: true });
  }, [hit]);

  const toNewest = () => {
    frame.current?.focus({ preventScroll: true });
    anchor.current = "end";
    if (written.behind) reload?.();
    else restoreScroll();
  };

  return (
    <>
      <div
        ref={frame}
        className="lines-read"
        role="region"
        aria-label={label}
        tabIndex={0}
        onScroll={scrolled}
        onKeyDown={(event) => {
          if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
          const next = nextLink(event.currentTarget, event.key === "ArrowUp");
          if (!next) return;
          event.preventDefault();
          next.focus({ preventScroll: true });
          next.scrollIntoView({ block: "nearest" });
        }}
      >
        <div ref={content}>
          {before}
          <div role="list" aria-label={label}>
            {written.chunks.map((chunk, index) => (
              <LineChunk
                key={chunk.id}
                chunk={chunk}
                frame={frame}
                highlight={highlight}
                hrefOf={hrefOf}
                hit={chunk.lines.some(({ id }) => id === hit) ? hit : undefined}
                last={index >= written.chunks.length - 2}
              />
            ))}
          </div>
        </div>
      </div>
      {written.unread > 0 && (
        <button type="button" className="unread" onClick={toNewest}>
          {words.unread(words.format.count(written.unread))}
        </button>
      )}
    </>
  );
}

interface LineChunkProps {
  chunk: Chunk;
  frame: React.RefObject<HTMLElement | null>;
  highlight: string;
  hrefOf: (id: string) => string;
  hit: string | undefined;
  /** Whether this is one of the two newest chunks, which are rendered at once. */
  last: boolean;
}

/** Estimated height of a line that has not been rendered yet. */
const HEIGHT = 21;

/** Renders a chunk of lines while it is near the viewport, and an empty placeholder of the same height otherwise. */
const LineChunk = memo(function LineChunk({ chunk, frame, highlight, hrefOf, hit, last }: LineChunkProps) {
  const words = useWords();
  // The placeholder's height, or null while the lines are rendered. Most chunks start as placeholders, because a burst of lines scrolls
  // past unseen.
  const [height, setHeight] = useState(last || hit ? null : chunk.lines.length * HEIGHT);
  const watch = useCallback(
    (element: HTMLElement | null) => {
      if (!element) return;
      const observer = new IntersectionObserver(
        (entries) => {
          const newest = entries.at(-1);
          if (!newest) return;
          // Keep the focused chunk rendered, or keyboard navigation would lose its position.
          const shows = newest.isIntersecting || element.contains(document.activeElement);
          setHeight(shows ? null : newest.boundingClientRect.height);
        },
        { root: frame.current, rootMargin: `${OVERSCAN_PX}px 0px` },
      );
      observer.observe(element);
      return () => observer.disconnect();
    },
    [frame],
  );
  return (
    <div ref={watch} className="lump" style={height === null ? undefined : { height }}>
      {height === null && chunk.leftOut > 0 && <p className="quiet left-out">{words.leftOut(words.format.count(chunk.leftOut))}</p>}
      {height === null && chunk.lines.map((line) => <Line key={line.id} line={line} highlight={highlight} hrefOf={hrefOf} hit={line.id === hit} />)}
    </div>
  );
});

/** Returns the first visible line and its vertical position. */
function anchorIn(box: HTMLElement) {
  const { top } = box.getBoundingClientRect();
  const below = (element: Element) => element.getBoundingClientRect().bottom > top;
  const chunk = [...box.querySelectorAll(".lump")].find(below);
  const element = chunk && ([...chunk.children].find(below) ?? chunk);
  return element && { element, top: element.getBoundingClientRect().top };
}

/** Returns the link of the line above or below the focused one. If no line has focus, returns the link of the last visible line. */
function nextLink(box: HTMLElement, up: boolean): HTMLElement | undefined {
  const links = [...box.querySelectorAll<HTMLElement>("[role=listitem] > a")];
  const at = links.findIndex((link) => link === document.activeElement);
  if (at >= 0) return links[at + (up ? -1 : 1)];
  const { bottom } = box.getBoundingClientRect();
  return links.findLast((link) => link.getBoundingClientRect().bottom <= bottom);
}
