import { useEffect, useEffectEvent, useRef, useState, type PointerEvent } from "react";

/** Zooms by `factor` around a position from 0 (left) to 1 (right), and pans by the fraction `shift` of the width. */
export type ZoomHandler = (factor: number, position: number, shift?: number) => void;

/** Handles a plot's cursor, dragging to select a range, and zooming by wheel or pinch. Positions run from 0 (left) to 1 (right). */
export function useGestures(zoom: ZoomHandler, select: (from: number, to: number) => void) {
  const ref = useRef<HTMLDivElement>(null);
  const pointers = useRef(new Map<number, number>());
  const [cursor, setCursor] = useState<number | null>(null);
  const [pressed, setPressed] = useState<number | null>(null);
  const positionOf = ({ clientX }: { clientX: number }) => {
    const { left = 0, width = 1 } = ref.current?.getBoundingClientRect() ?? {};
    return Math.min(1, Math.max(0, (clientX - left) / width));
  };
  const onWheel = useEffectEvent((event: WheelEvent) => {
    event.preventDefault();
    // A wheel reports lines or pages (`deltaMode` is not 0), or pixels. The scale doubles for every 10 lines or 300 pixels.
    zoom(2 ** (event.deltaY / (event.deltaMode ? 10 : 300)), positionOf(event));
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
      pointers.current.set(event.pointerId, positionOf(event));
      setCursor(positionOf(event));
      if (event.pointerType === "mouse") setPressed(positionOf(event));
    },
    onPointerMove(event: PointerEvent) {
      const [position, before] = [positionOf(event), pointers.current.get(event.pointerId)];
      const [, other] = [...pointers.current].find(([id]) => id !== event.pointerId) ?? [];
      setCursor(other === undefined ? position : null);
      if (before === undefined) return;
      pointers.current.set(event.pointerId, position);
      // Pinch around the other finger, unless the fingers have crossed or nearly touch.
      if (other !== undefined && (before - other) * (position - other) > 0.001) zoom((before - other) / (position - other), other);
    },
    onLostPointerCapture(event: PointerEvent) {
      pointers.current.delete(event.pointerId);
      if (pressed !== null && cursor !== null && Math.abs(cursor - pressed) > 0.01) select(Math.min(pressed, cursor), Math.max(pressed, cursor));
      setPressed(null);
    },
    onPointerLeave: (event: PointerEvent) => event.pointerType === "mouse" && setCursor(null),
  };
  return { cursor, pressed, handlers };
}
