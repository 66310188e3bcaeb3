package io.aion.sweeper.erase;

import java.time.Instant;
import java.util.List;

/**
 * The retention status of one microservice's personal data.
 *
 * @param service name of the microservice
 * @param keepSeconds the retention period
 * @param gone the counts of the data erased since AION started
 * @param waits reasons why expired data remains
 * @param looked time of the last check
 */
public record RetentionStatus(
        String service, long keepSeconds, ErasedCounts gone, List<String> waits, Instant looked) {}
