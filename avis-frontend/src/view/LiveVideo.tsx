import { useLayoutEffect, useRef, useState } from "react";
import { call } from "../api/calls";
import type { Service } from "../api/records";
import { visible } from "../model/readable";
import { videoFrameOf, type FoundBox } from "../model/videoFrame";
import { useWords } from "../words";
import { Part } from "./Panel";
import { usePolled } from "./usePolled";

/** The video is marked as stale after this time without a frame. */
const STALE_MS = 5_000;
const RETRY = 2_000;

interface VideoState {
  id: string;
  boxes: FoundBox[];
  /** The latest frame, or null until one has been decoded. */
  picture: ImageBitmap | null;
  /** When the latest frame arrived or, before the first frame, when polling started. */
  at: number;
  /** Whether no frame has arrived for `STALE_MS`. */
  silent: boolean;
}

/** Shows the frames that a built-in `browser` connector receives, with their bounding boxes. */
export function LiveVideo({ service }: { service: Service }) {
  const words = useWords();
  const numbers = [...new Set(service.instances.map(({ number }) => number))];
  const [chosen, choose] = useState(1);
  const number = numbers.includes(chosen) ? chosen : 1;
  // Long polling: AION holds each request until there is a new frame, so the polling interval is only 1 ms.
  const { value, failure } = usePolled<VideoState>(`video ${service.name} ${number}`, (before) => fetchFrame(service.name, number, before), 1);
  const problem = failure ?? (value?.silent ? words.noFrames : undefined);
  const choice = numbers.length > 1 && (
    <select aria-label={words.liveVideo} value={number} onChange={({ target }) => choose(Number(target.value))}>
      {numbers.map((one) => (
        <option key={one} value={one}>
          {words.instance(one)}
        </option>
      ))}
    </select>
  );
  return (
    <Part title={words.liveVideo} beside={choice}>
      {value?.picture && <Picture picture={value.picture} boxes={value.boxes} old={problem !== undefined} />}
      <p className="quiet" role="status">
        {problem ?? (!value?.picture && words.loading)}
      </p>
    </Part>
  );
}

function Picture({ picture, boxes, old }: { picture: ImageBitmap; boxes: readonly FoundBox[]; old: boolean }) {
  const words = useWords();
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    // A bitmap that was already transferred to the canvas has a width of 0.
    if (!canvas.current || picture.width === 0) return;
    Object.assign(canvas.current, { width: picture.width, height: picture.height });
    // The transfer frees the previous bitmap without waiting for the garbage collector.
    canvas.current.getContext("bitmaprenderer")?.transferFromImageBitmap(picture);
  }, [picture]);
  const percent = (share: number) => `${share * 100}%`;
  return (
    <div className={old ? "video old" : "video"} role="img" aria-label={words.liveVideo}>
      <canvas ref={canvas} />
      {!old &&
        boxes.map(({ text, left, top, right, bottom }, place) => (
          <div key={place} style={{ inset: [top, 1 - right, 1 - bottom, left].map(percent).join(" ") }}>
            {text && <span>{visible(text)}</span>}
          </div>
        ))}
    </div>
  );
}

/** Waits for the frame after `before`. Keeps the previous picture if none arrives (status 204) or it can't be decoded. */
async function fetchFrame(service: string, number: number, before: VideoState | undefined): Promise<VideoState> {
  let shown = before ?? { id: "", boxes: [], picture: null, at: performance.now(), silent: false };
  try {
    const response = await call(`api/board/frame?${new URLSearchParams({ service, number: String(number), seen: shown.id })}`);
    if (response.status !== 204) {
      const { id, boxes, picture: bytes } = videoFrameOf(new Uint8Array(await response.arrayBuffer()));
      const picture = await createImageBitmap(new Blob([bytes])).catch(() => null);
      shown = picture ? { id, boxes, picture, at: performance.now(), silent: false } : { ...shown, id };
    }
  } catch (failure) {
    await new Promise((resolve) => window.setTimeout(resolve, RETRY));
    throw failure;
  }
  return { ...shown, silent: performance.now() - shown.at > STALE_MS };
}
