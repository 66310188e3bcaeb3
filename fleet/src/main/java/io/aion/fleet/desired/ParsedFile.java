package io.aion.fleet.desired;

import io.aion.services.split.SplitFile;

/**
 * A {@code services.yml}, and what it means for each device.
 *
 * @param text in UTF-8; nobody changes it
 * @param split for the workers that there were when it was read
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ParsedFile(byte[] text, SplitFile split) {}
