import type { LogLine } from "../api/records";

/** Lines that are rendered, or omitted from the DOM, as a unit. */
export interface Chunk {
  id: string;
  lines: readonly LogLine[];
  /** The number of preceding lines that the server skipped because they came too fast. */
  skippedCount: number;
}

/** The part of the log that the page keeps, oldest first. */
export interface LogBuffer {
  chunks: readonly Chunk[];
  /** The number of lines that have arrived since the user scrolled up. */
  unreadCount: number;
  /** Whether new lines were discarded, because the buffer filled up while the user was scrolled up. */
  hasDiscardedNew: boolean;
}

export const EMPTY_BUFFER: LogBuffer = { chunks: [], unreadCount: 0, hasDiscardedNew: false };

const CHUNK_SIZE = 50;
/** The buffer limit in lines, which is at most about 20 MB of text. */
const MAX_LINES = 10_000;

/** Returns the number of lines to count against `MAX_LINES`. Every 1,000 characters of a line count as one more line. */
const weightOfLines = (lines: readonly LogLine[]) => lines.reduce((sum, { text }) => sum + 1 + Math.floor(text.length / 1_000), 0);
const weightOfBuffer = ({ chunks }: LogBuffer) => chunks.reduce((sum, { lines }) => sum + weightOfLines(lines), 0);
export const lineCountOf = ({ chunks }: LogBuffer) => chunks.reduce((sum, { lines }) => sum + lines.length, 0);
export const isFull = (buffer: LogBuffer) => weightOfBuffer(buffer) >= MAX_LINES;

const toChunk = (lines: readonly LogLine[], skippedCount = 0): Chunk => ({ id: lines[0]?.id ?? "", lines, skippedCount });

/** Prepends older lines. */
export function withOlder(buffer: LogBuffer, lines: readonly LogLine[]): LogBuffer {
  const newLines = withoutDuplicates(lines, buffer.chunks.slice(0, 2));
  return newLines.length === 0 ? buffer : { ...buffer, chunks: [...splitIntoChunks(newLines), ...buffer.chunks] };
}

/**
 * Appends newer lines.
 *
 * @param skippedCount the number of preceding lines that the server skipped
 * @param isFollowing whether the user is viewing the newest lines; only then are the oldest evicted
 */
export function withNewer(buffer: LogBuffer, lines: readonly LogLine[], skippedCount: number, isFollowing: boolean): LogBuffer {
  // Search results and live lines may overlap.
  const lastSequence = sequenceOf(buffer.chunks.at(-1)?.lines.at(-1));
  const newLines = lines.filter((line) => sequenceOf(line) > lastSequence);
  const unreadCount = isFollowing ? 0 : buffer.unreadCount + newLines.length + skippedCount;
  if (newLines.length === 0 && skippedCount === 0) return buffer;
  if (buffer.hasDiscardedNew || (!isFollowing && isFull(buffer))) return { ...buffer, unreadCount, hasDiscardedNew: true };
  const chunks = [...buffer.chunks];
  const last = chunks.at(-1);
  let remainingLines = newLines;
  if (last && skippedCount === 0 && last.lines.length < CHUNK_SIZE) {
    const freeSlots = CHUNK_SIZE - last.lines.length;
    chunks[chunks.length - 1] = { ...last, lines: [...last.lines, ...newLines.slice(0, freeSlots)] };
    remainingLines = newLines.slice(freeSlots);
  }
  chunks.push(...splitIntoChunks(remainingLines, skippedCount));
  let weight = weightOfBuffer({ ...buffer, chunks });
  while (isFollowing && weight > MAX_LINES && chunks.length > 1) weight -= weightOfLines(chunks.shift()?.lines ?? []);
  return { chunks, unreadCount, hasDiscardedNew: false };
}

/**
 * Merges the newest search results with the lines from before a lost connection.
 *
 * If there is a gap between them while the user is scrolled up, the old lines stay, and the results only count as unread.
 *
 * @returns null if the view must start over: the buffer is empty, or there is a gap and the user is viewing the newest lines
 */
export function catchUp(buffer: LogBuffer, newestLines: readonly LogLine[], isFollowing: boolean): LogBuffer | null {
  if (newestLines.length === 0) return buffer;
  const loadedIds = new Set(buffer.chunks.slice(-3).flatMap(({ lines }) => lines.map(({ id }) => id)));
  const overlaps = newestLines.some(({ id }) => loadedIds.has(id));
  if (overlaps) return withNewer(buffer, newestLines, 0, isFollowing);
  return isFollowing || buffer.chunks.length === 0 ? null : { ...buffer, unreadCount: buffer.unreadCount + newestLines.length, hasDiscardedNew: true };
}

function splitIntoChunks(lines: readonly LogLine[], skippedCount = 0): Chunk[] {
  const chunks: Chunk[] = [];
  for (let start = 0; start < lines.length; start += CHUNK_SIZE) chunks.push(toChunk(lines.slice(start, start + CHUNK_SIZE), start === 0 ? skippedCount : 0));
  return chunks;
}

/**
 * Returns a line's global sequence number, or -1 without a line. An id such as `1200-34` is its storage block's number plus an offset, here
 * 1234.
 */
const sequenceOf = (line?: LogLine) => (line ? line.id.split("-").reduce((sum, part) => sum + Number(part), 0) : -1);

/** Removes the lines that are already present, because result pages may overlap. */
function withoutDuplicates(lines: readonly LogLine[], adjacentChunks: readonly Chunk[]): readonly LogLine[] {
  const loadedIds = new Set(adjacentChunks.flatMap((chunk) => chunk.lines.map(({ id }) => id)));
  return lines.filter(({ id }) => !loadedIds.has(id));
}
