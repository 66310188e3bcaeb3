package io.aion.fleet.desired;

import java.time.Instant;

/**
 * An earlier file that was good.
 *
 * @param id its name among the revisions
 * @param at when it became the file
 * @param bytes its length
 * @param author who made it
 */
public record Revision(String id, Instant at, long bytes, Author author) {}
