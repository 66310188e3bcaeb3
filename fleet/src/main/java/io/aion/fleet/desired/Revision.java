package io.aion.fleet.desired;

import java.time.Instant;

/**
 * A stored valid version of services.yml.
 *
 * @param id the revision ID
 * @param at the time at which the revision was applied
 * @param bytes the file size in bytes
 * @param author who applied the revision
 */
public record Revision(String id, Instant at, long bytes, Author author) {}
