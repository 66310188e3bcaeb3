package io.aion.fleet.desired;

import io.aion.services.split.SplitFile;

/**
 * The last valid file at one moment.
 *
 * @param text empty until there is one
 * @param revision its id among the revisions; empty if it could not be kept
 * @param split what it means for each device. The same object until the file or the workers change
 * @param replacesTakenBack whether services.yml holds another text, which a roll-out has taken back
 */
public record FileInEffect(String text, String revision, SplitFile split, boolean replacesTakenBack) {}
