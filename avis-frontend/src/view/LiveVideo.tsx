import { useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { sendRequest } from "../api/calls";
import type { Service } from "../api/records";
import { escapeHidden } from "../model/safeText";
import { videoFrameOf, type BoundingBox } from "../model/videoFrame";
import { useWords } from "../words";
import { PanelSection } from "./Panel";
import { usePolled } from "./usePolled";

/** The video is marked as stale after this time without a frame. */
const STALE_AFTER_MS = 5_000;
const RETRY_DELAY_MS = 2_000;

interface VideoState {
  id: string;
  boxes: BoundingBox[];
  /** The latest frame, or null until one has been decoded. */
  picture: ImageBitmap | null;
  /** When the latest frame arrived or, before the first frame, when polling started. */
  at: number;
  /** Whether no frame has arrived for `STALE_AFTER_MS`. */
  isStale: boolean;
}

/** Shows the frames that a built-in `browser` connector receives, or a `model` has drawn on. `overlay` lies on the picture. */
export function LiveVideo({ service, overlay, children }: { service: Service; overlay?: ReactNode; children?: ReactNode }) {
  const words = useWords();
  const instanceNumbers = [...new Set(service.instances.map(({ number }) => number))];
  const [selectedNumber, setSelectedNumber] = useState(1);
  const instanceNumber = instanceNumbers.includes(selectedNumber) ? selectedNumber : 1;
  // Long polling: AION holds each request until there is a new frame, so the polling interval is only 1 ms.
  const { value, failure } = usePolled<VideoState>(`video ${service.name} ${instanceNumber}`, (previous) => fetchFrame(service.name, instanceNumber, previous), 1);
  const problem = failure ?? (value?.isStale ? words.noFrames : undefined);
  const instanceSelect = instanceNumbers.length > 1 && (
    <select aria-label={words.liveVideo} value={instanceNumber} onChange={({ target }) => setSelectedNumber(Number(target.value))}>
      {instanceNumbers.map((option) => (
        <option key={option} value={option}>
          {words.instance(option)}
        </option>
      ))}
    </select>
  );
  return (
    <PanelSection title={words.liveVideo} aside={instanceSelect}>
      {value?.picture && <FrameCanvas picture={value.picture} boxes={value.boxes} isStale={problem !== undefined} overlay={overlay} />}
      <p className="quiet" role="status">
        {problem ?? (!value?.picture && words.loading)}
      </p>
      {value?.picture && children}
    </PanelSection>
  );
}

function FrameCanvas({ picture, boxes, isStale, overlay }: { picture: ImageBitmap; boxes: readonly BoundingBox[]; isStale: boolean; overlay: ReactNode }) {
  const words = useWords();
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    // A bitmap that was already transferred to the canvas has a width of 0.
    if (!canvas.current || picture.width === 0) return;
    Object.assign(canvas.current, { width: picture.width, height: picture.height });
    // The transfer frees the previous bitmap without waiting for the garbage collector.
    canvas.current.getContext("bitmaprenderer")?.transferFromImageBitmap(picture);
  }, [picture]);
  const toPercent = (fraction: number) => `${fraction * 100}%`;
  return (
    <div className={isStale ? "video old" : "video"} role="img" aria-label={words.liveVideo}>
      <canvas ref={canvas} />
      {!isStale &&
        boxes.map(({ text, left, top, right, bottom }, index) => (
          <div key={index} style={{ inset: [top, 1 - right, 1 - bottom, left].map(toPercent).join(" ") }}>
            {text && <span>{escapeHidden(text)}</span>}
          </div>
        ))}
      {overlay}
    </div>
  );
}

/** Waits for the frame after `previous`. Keeps the previous picture if none arrives (status 204) or it can't be decoded. */
async function fetchFrame(service: string, instanceNumber: number, previous: VideoState | undefined): Promise<VideoState> {
  let state = previous ?? { id: "", boxes: [], picture: null, at: performance.now(), isStale: false };
  try {
    const response = await sendRequest(`api/board/frame?${new URLSearchParams({ service, number: String(instanceNumber), seen: state.id })}`);
    if (response.status !== 204) {
      const { id, boxes, picture: bytes } = videoFrameOf(new Uint8Array(await response.arrayBuffer()));
      const picture = await createImageBitmap(new Blob([bytes])).catch(() => null);
      state = picture ? { id, boxes, picture, at: performance.now(), isStale: false } : { ...state, id };
    }
  } catch (error) {
    await new Promise((resolve) => window.setTimeout(resolve, RETRY_DELAY_MS));
    throw error;
  }
  return { ...state, isStale: performance.now() - state.at > STALE_AFTER_MS };
}
