package io.aion.spring.programs;

/**
 * An AION from the master that a worker has given up.
 *
 * @param id of the folder with its archives
 * @param reason for a person
 */
public record UpgradeFailure(String id, String reason) {}
