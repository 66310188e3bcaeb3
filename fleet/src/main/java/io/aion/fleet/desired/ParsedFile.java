package io.aion.fleet.desired;

import io.aion.services.split.SplitFile;

/**
 * The text of a {@code services.yml}, together with the result of splitting it into one part for each device.
 *
 * @param text the UTF-8 text, which must not be modified
 * @param split the parts of this device and of the worker devices that existed when the text was parsed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ParsedFile(byte[] text, SplitFile split) {}
