/** The page is laid out for this size, in pixels. */
const DESIGN_SIZE = { width: 1280, height: 720 };

interface Size {
  width: number;
  height: number;
}

/**
 * Returns the zoom factor for a wall screen, or null for a normal window.
 *
 * @param isFullscreen whether the browser reports full-screen mode; a kiosk browser may just cover the screen instead
 */
export function wallZoom(window: Size, screen: Size, isFullscreen: boolean): number | null {
  const coversScreen = window.width > DESIGN_SIZE.width && window.width >= screen.width - 1 && window.height >= screen.height - 1;
  return isFullscreen || coversScreen ? Math.max(1, Math.min(window.width / DESIGN_SIZE.width, window.height / DESIGN_SIZE.height)) : null;
}
