package io.aion.fleet.desired;

import io.aion.services.split.SplitFile;

/**
 * A snapshot of the last valid services.yml.
 *
 * @param text the text; empty until there is a valid file
 * @param revision the revision ID; empty if the revision could not be stored
 * @param split the file, split into one services.yml for each device. This stays the same object until the file or the
 *     workers change
 * @param isSourceRolledBack whether services.yml holds a different text, whose roll-out was rolled back
 */
public record FileInEffect(String text, String revision, SplitFile split, boolean isSourceRolledBack) {}
