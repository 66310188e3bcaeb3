/** A detector's bounding box. Its coordinates are fractions of the picture. */
export interface BoundingBox {
  text: string;
  left: number;
  top: number;
  right: number;
  bottom: number;
}

export interface VideoFrame {
  id: string;
  boxes: BoundingBox[];
  picture: Uint8Array<ArrayBuffer>;
}

const NEWLINE_BYTE = 10;
/** More boxes would hide the picture. */
const MAX_BOXES = 100;

/** Parses a response of `GET /api/board/frame`: a line with the id, a line with the metadata, and then the picture. */
export function videoFrameOf(bytes: Uint8Array<ArrayBuffer>): VideoFrame {
  const headerEnd = bytes.indexOf(NEWLINE_BYTE, bytes.indexOf(NEWLINE_BYTE) + 1);
  const [id = "", metadata = ""] = new TextDecoder().decode(bytes.subarray(0, headerEnd)).split("\n");
  const { boxes } = JSON.parse(metadata) as { boxes?: unknown };
  return { id, boxes: Array.isArray(boxes) ? boxes.slice(0, MAX_BOXES).flatMap(boxOf) : [], picture: bytes.subarray(headerEnd + 1) };
}

/** Validates one entry of `boxes`, which comes from a user's program and may contain anything. */
function boxOf(entry: unknown): BoundingBox[] {
  const { label, score, box } = (entry ?? {}) as { label?: unknown; score?: unknown; box?: unknown };
  if (!Array.isArray(box) || box.length !== 4 || !box.every(Number.isFinite)) return [];
  const [left, top, right, bottom] = box as [number, number, number, number];
  const text = `${typeof label === "string" ? label : ""} ${typeof score === "number" ? `${Math.round(score * 100)}%` : ""}`.trim();
  return [{ text, left, top, right, bottom }];
}
