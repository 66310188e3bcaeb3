import { useEffect, useEffectEvent, useRef, useState, type PointerEvent } from "react";

/** Zooms by `factor` around a position from 0 (left) to 1 (right), and pans by the fraction `shift` of the width. */
export type ZoomHandler = (factor: number, position: number, shift?: number) => void;

/** Handles a plot's cursor, dragging to select a range, and zooming by wheel or pinch. Positions run from 0 (left) to 1 (right). */
export function useGestures(onZoom: ZoomHandler, onSelect: (from: number, to: number) => void) {
  const ref = useRef<HTMLDivElement>(null);
  const pointerPositions = useRef(new Map<number, number>());
  const [cursor, setCursor] = useState<number | null>(null);
  const [dragStart, setDragStart] = useState<number | null>(null);
  const positionOf = ({ clientX }: { clientX: number }) => {
    const { left = 0, width = 1 } = ref.current?.getBoundingClientRect() ?? {};
    return Math.min(1, Math.max(0, (clientX - left) / width));
  };
  const onWheel = useEffectEvent((event: WheelEvent) => {
    event.preventDefault();
    // A wheel reports lines or pages (`deltaMode` is not 0), or pixels. The visible range doubles or halves for every 10 lines or 300
    // pixels.
    onZoom(2 ** (event.deltaY / (event.deltaMode ? 10 : 300)), positionOf(event));
  });
  useEffect(() => {
    const plot = ref.current;
    // React's own listener is passive, so the page would scroll too.
    plot?.addEventListener("wheel", onWheel, { passive: false });
    return () => plot?.removeEventListener("wheel", onWheel);
  }, []);
  const handlers = {
    ref,
    onPointerDown(event: PointerEvent) {
      event.currentTarget.setPointerCapture(event.pointerId);
      pointerPositions.current.set(event.pointerId, positionOf(event));
      setCursor(positionOf(event));
      if (event.pointerType === "mouse") setDragStart(positionOf(event));
    },
    onPointerMove(event: PointerEvent) {
      const [position, previous] = [positionOf(event), pointerPositions.current.get(event.pointerId)];
      const [, otherFinger] = [...pointerPositions.current].find(([id]) => id !== event.pointerId) ?? [];
      setCursor(otherFinger === undefined ? position : null);
      if (previous === undefined) return;
      pointerPositions.current.set(event.pointerId, position);
      // Pinch around the other finger, unless the fingers have crossed or nearly touch.
      if (otherFinger !== undefined && (previous - otherFinger) * (position - otherFinger) > 0.001) onZoom((previous - otherFinger) / (position - otherFinger), otherFinger);
    },
    onLostPointerCapture(event: PointerEvent) {
      pointerPositions.current.delete(event.pointerId);
      // A drag of less than 1 % of the width counts as a click.
      if (dragStart !== null && cursor !== null && Math.abs(cursor - dragStart) > 0.01) onSelect(Math.min(dragStart, cursor), Math.max(dragStart, cursor));
      setDragStart(null);
    },
    onPointerLeave: (event: PointerEvent) => event.pointerType === "mouse" && setCursor(null),
  };
  return { cursor, dragStart, handlers };
}
