import { useCallback, useState } from "react";

/** Granularity of the scroll position. It is coarse so that scrolling rarely causes a render. */
export const SCROLL_STEP = 100;
const coarse = (value: number) => Math.floor(value / SCROLL_STEP) * SCROLL_STEP;

/**
 * Tracks the size of an element, which is 0 until measured. Pass `frame` as the element's `ref`. `left` and `top` are the scroll position,
 * rounded down to a multiple of `SCROLL_STEP`.
 */
export function useSize() {
  const [size, setSize] = useState({ width: 0, height: 0, left: 0, top: 0 });
  const frame = useCallback((element: HTMLElement | null) => {
    if (!element) return;
    const measure = () => {
      const now = {
        width: element.clientWidth,
        height: element.clientHeight,
        left: coarse(element.scrollLeft),
        top: coarse(element.scrollTop),
      };
      setSize((before) => (Object.keys(now) as (keyof typeof now)[]).every((key) => before[key] === now[key]) ? before : now);
    };
    // Measure immediately, so that the first paint already has the right size.
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    element.addEventListener("scroll", measure, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener("scroll", measure);
    };
  }, []);
  return { frame, ...size };
}
