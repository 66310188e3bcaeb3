import type { DiskState, Disks } from "../api/disk";
import type { Words } from "../words/words";
import type { Headline } from "./headline";

const HOURS_PER_DAY = 24;
const HOUR_MS = 3_600_000;

/** Returns the used percentage of bytes or inodes, whichever is higher. Callers round it up, as `df` does. */
function usedPercent({ bytes, freeBytes, inodes, freeInodes }: DiskState): number {
  const percentUsed = (total: number, free: number) => (total > 0 ? (100 * (total - free)) / total : 0);
  return Math.max(percentUsed(bytes, freeBytes), percentUsed(inodes, freeInodes));
}

/** Builds the headline on disk space: how full the disk is, and how long it will last. */
export function diskHeadline({ disks, fullPercent }: Disks, words: Words): Headline {
  const headline = (tone: Headline["tone"], title: string, detail: string): Headline => ({ tone, title, detail, link: null });
  const fullestFirst = [...disks].sort((a, b) => usedPercent(b) - usedPercent(a));
  const [fullest] = fullestFirst;
  if (!fullest) return headline("rest", words.disk.noDisk, "");
  const permanentlyFull = fullestFirst.find(({ staysFull }) => staysFull);
  if (permanentlyFull) return headline("note", words.disk.staysFull(Math.ceil(usedPercent(permanentlyFull))), words.disk.tooFewDeletable(fullPercent));
  const usageText = words.disk.usage(Math.ceil(usedPercent(fullest)));
  const minHoursUntilFull = Math.min(...disks.map(({ hoursUntilFull }) => hoursUntilFull ?? Infinity));
  if (minHoursUntilFull <= HOURS_PER_DAY) return headline("note", words.disk.fullIn(words.format.roughDuration(minHoursUntilFull * HOUR_MS)), usageText);
  return headline("ok", usageText, minHoursUntilFull < Infinity ? words.disk.timeUntilFull(words.format.roughDuration(minHoursUntilFull * HOUR_MS)) : words.disk.cleanupThreshold(fullPercent));
}
