import { memo, useCallback, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import type { Chunk, LogBuffer } from "../model/logBuffer";
import { useWords } from "../words";
import { Line } from "./Line";
import { lineId } from "./route";

interface LinesProps {
  buffer: LogBuffer;
  label: string;
  /** The search text to highlight. */
  highlight: string;
  /** Returns the URL of a line's context page. Must be a stable reference, or every line is rendered again. */
  hrefOf: (id: string) => string;
  /** The id of the line to scroll to. By default the view starts at the newest line. */
  targetId?: string;
  /** Loads older or newer lines. Undefined if there are no more, or while loading is paused, for example during a request. */
  loadOlder?: (() => void) | undefined;
  loadNewer?: (() => void) | undefined;
  /** Called on scrolling with whether the view follows the newest lines. */
  onFollow?: (isFollowing: boolean) => void;
  /** Reloads the newest lines. Used when there is a gap between them and the loaded lines. */
  reload?: () => void;
  /** Content to render above the oldest line. */
  header?: React.ReactNode;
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
export function Lines({ buffer, label, highlight, hrefOf, targetId, loadOlder, loadNewer, onFollow, reload, header }: LinesProps) {
  const words = useWords();
  const viewportRef = useRef<HTMLDivElement>(null);
  const contentRef = useRef<HTMLDivElement>(null);
  // The element that must stay in place when lines change, or "end" while following the newest lines.
  const anchor = useRef<{ element: Element; top: number } | "end">("end");
  const lastScrollTop = useRef(0);

  const distanceToEnd = (viewport: HTMLElement) => viewport.scrollHeight - viewport.scrollTop - viewport.clientHeight;
  // Scrolls so that the anchor, which is a line or the end of the list, stays in place.
  const restoreScroll = () => {
    const viewport = viewportRef.current;
    if (!viewport) return;
    const { current: currentAnchor } = anchor;
    if (currentAnchor === "end") viewport.scrollTop = viewport.scrollHeight;
    else if (currentAnchor.element.isConnected) viewport.scrollTop += currentAnchor.element.getBoundingClientRect().top - currentAnchor.top;
    lastScrollTop.current = viewport.scrollTop;
  };
  const fetchMore = () => {
    const viewport = viewportRef.current;
    if (!viewport || viewport.clientHeight === 0) return;
    if (viewport.scrollTop < PRELOAD_PX) loadOlder?.();
    if (distanceToEnd(viewport) < PRELOAD_PX) loadNewer?.();
  };
  const onScroll = () => {
    const viewport = viewportRef.current;
    if (!viewport) return;
    // New lines may already have been appended, so stop following only if the user actually scrolled up.
    const stillAtEnd = anchor.current === "end" && viewport.scrollTop >= lastScrollTop.current;
    // Follow only if the list ends with the newest line, and no `targetId` is set.
    const isFollowing = (stillAtEnd || distanceToEnd(viewport) <= FOLLOW_PX) && !loadNewer && !targetId && !buffer.hasDiscardedNew;
    anchor.current = isFollowing ? "end" : (firstVisibleLine(viewport) ?? anchor.current);
    lastScrollTop.current = viewport.scrollTop;
    onFollow?.(isFollowing);
    fetchMore();
  };
  // Restore the scroll position synchronously, before the user can scroll further.
  useLayoutEffect(restoreScroll);
  const onResize = useEffectEvent(restoreScroll);
  useEffect(() => {
    const observer = new ResizeObserver(() => onResize());
    for (const { current } of [viewportRef, contentRef]) if (current) observer.observe(current);
    return () => observer.disconnect();
  }, []);
  useEffect(fetchMore);
  useEffect(() => {
    if (!targetId) return;
    const element = document.getElementById(lineId(targetId));
    element?.scrollIntoView({ block: "center" });
    element?.querySelector("a")?.focus({ preventScroll: true });
  }, [targetId]);

  const jumpToNewest = () => {
    viewportRef.current?.focus({ preventScroll: true });
    anchor.current = "end";
    if (buffer.hasDiscardedNew) reload?.();
    else restoreScroll();
  };

  return (
    <>
      <div
        ref={viewportRef}
        className="lines-read"
        role="region"
        aria-label={label}
        tabIndex={0}
        onScroll={onScroll}
        onKeyDown={(event) => {
          if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
          const next = adjacentLink(event.currentTarget, event.key === "ArrowUp");
          if (!next) return;
          event.preventDefault();
          next.focus({ preventScroll: true });
          next.scrollIntoView({ block: "nearest" });
        }}
      >
        <div ref={contentRef}>
          {header}
          <div role="list" aria-label={label}>
            {buffer.chunks.map((chunk, index) => (
              <LineChunk
                key={chunk.id}
                chunk={chunk}
                viewportRef={viewportRef}
                highlight={highlight}
                hrefOf={hrefOf}
                targetId={chunk.lines.some(({ id }) => id === targetId) ? targetId : undefined}
                isNewest={index >= buffer.chunks.length - 2}
              />
            ))}
          </div>
        </div>
      </div>
      {buffer.unreadCount > 0 && (
        <button type="button" className="unread" onClick={jumpToNewest}>
          {words.unread(words.format.count(buffer.unreadCount))}
        </button>
      )}
    </>
  );
}

interface LineChunkProps {
  chunk: Chunk;
  viewportRef: React.RefObject<HTMLElement | null>;
  highlight: string;
  hrefOf: (id: string) => string;
  targetId: string | undefined;
  /** Whether this is one of the two newest chunks, which start out rendered instead of as placeholders. */
  isNewest: boolean;
}

/** Estimated height of a line that has not been rendered yet. */
const LINE_HEIGHT_PX = 21;

/** Renders a chunk of lines while it is near the viewport, and an empty placeholder of the same height otherwise. */
const LineChunk = memo(function LineChunk({ chunk, viewportRef, highlight, hrefOf, targetId, isNewest }: LineChunkProps) {
  const words = useWords();
  // The placeholder's height, or null while the lines are rendered. Most chunks start as placeholders, because a burst of lines scrolls
  // past unseen.
  const [height, setHeight] = useState(isNewest || targetId ? null : chunk.lines.length * LINE_HEIGHT_PX);
  const observeVisibility = useCallback(
    (element: HTMLElement | null) => {
      if (!element) return;
      const observer = new IntersectionObserver(
        (entries) => {
          const latestEntry = entries.at(-1);
          if (!latestEntry) return;
          // Keep the focused chunk rendered, or keyboard navigation would lose its position.
          const shouldRender = latestEntry.isIntersecting || element.contains(document.activeElement);
          setHeight(shouldRender ? null : latestEntry.boundingClientRect.height);
        },
        { root: viewportRef.current, rootMargin: `${OVERSCAN_PX}px 0px` },
      );
      observer.observe(element);
      return () => observer.disconnect();
    },
    [viewportRef],
  );
  return (
    <div ref={observeVisibility} className="lump" style={height === null ? undefined : { height }}>
      {height === null && chunk.skippedCount > 0 && <p className="quiet left-out">{words.skippedLines(words.format.count(chunk.skippedCount))}</p>}
      {height === null && chunk.lines.map((line) => <Line key={line.id} line={line} highlight={highlight} hrefOf={hrefOf} isCurrent={line.id === targetId} />)}
    </div>
  );
});

/** Returns the first visible line and its vertical position. */
function firstVisibleLine(viewport: HTMLElement) {
  const { top } = viewport.getBoundingClientRect();
  const endsBelowTop = (element: Element) => element.getBoundingClientRect().bottom > top;
  const chunk = [...viewport.querySelectorAll(".lump")].find(endsBelowTop);
  const element = chunk && ([...chunk.children].find(endsBelowTop) ?? chunk);
  return element && { element, top: element.getBoundingClientRect().top };
}

/** Returns the link of the line above or below the focused one. If no line has focus, returns the link of the last visible line. */
function adjacentLink(viewport: HTMLElement, isUpward: boolean): HTMLElement | undefined {
  const links = [...viewport.querySelectorAll<HTMLElement>("[role=listitem] > a")];
  const focusedIndex = links.findIndex((link) => link === document.activeElement);
  if (focusedIndex >= 0) return links[focusedIndex + (isUpward ? -1 : 1)];
  const { bottom } = viewport.getBoundingClientRect();
  return links.findLast((link) => link.getBoundingClientRect().bottom <= bottom);
}
