package io.aion.status.cycle;

/**
 * How long the processes of an instance were held up since the last sample.
 *
 * @param cpuWaitMicros the total wait for a CPU core of the thread that waited longest
 * @param gcPauseMicros the total garbage collection pause, or 0 if the runtime does not report it
 * @param competingProgram the other program that used the most CPU time, or empty if unknown
 */
public record ProcessWaits(long cpuWaitMicros, long gcPauseMicros, String competingProgram) {}
