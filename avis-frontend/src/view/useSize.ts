import { useCallback, useState } from "react";

/** Granularity of the scroll position. It is coarse so that scrolling rarely causes a render. */
export const SCROLL_STEP_PX = 100;
const roundToStep = (value: number) => Math.floor(value / SCROLL_STEP_PX) * SCROLL_STEP_PX;

/**
 * Tracks the size of an element, which is 0 until measured. Pass `measureRef` as the element's `ref`. `left` and `top` are the scroll
 * position, rounded down to a multiple of `SCROLL_STEP_PX`.
 */
export function useSize() {
  const [size, setSize] = useState({ width: 0, height: 0, left: 0, top: 0 });
  const measureRef = useCallback((element: HTMLElement | null) => {
    if (!element) return;
    const measure = () => {
      const current = {
        width: element.clientWidth,
        height: element.clientHeight,
        left: roundToStep(element.scrollLeft),
        top: roundToStep(element.scrollTop),
      };
      setSize((previous) => (Object.keys(current) as (keyof typeof current)[]).every((key) => previous[key] === current[key]) ? previous : current);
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
  return { measureRef, ...size };
}
