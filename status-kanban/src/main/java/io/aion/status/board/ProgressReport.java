package io.aion.status.board;

import io.aion.topology.Names.Instance;

/**
 * An instance's progress report for the kanban that it is handling.
 *
 * @param instance the reporting instance
 * @param id the kanban's ID, or {@code Progress.OUTAGE} or {@code Progress.WARNING} if the instance reports a problem
 * @param flow the kanban's flow ID
 * @param fractionDone the completed fraction, from 0 to 1
 * @param text a description of the current step
 * @param readAt when the board read the report, in epoch microseconds
 */
public record ProgressReport(
        Instance instance, String id, String flow, double fractionDone, String text, long readAt) {}
