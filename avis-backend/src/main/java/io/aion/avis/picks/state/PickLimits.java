package io.aion.avis.picks.state;

/**
 * The limits for picks (important log lines) and their groups of similar messages.
 *
 * @param maxGroups the maximum number of groups across all services
 * @param learningMillis how long a service is observed before its messages can count as new
 * @param onlyRules whether to disable the built-in reasons, so that only rules create picks
 */
public record PickLimits(int maxGroups, long learningMillis, boolean onlyRules) {

    /** The maximum number of groups per service, which is enough for a large program. */
    private static final int MAX_GROUPS_PER_SERVICE = 300;

    private static final int MIN_GROUPS_PER_SERVICE = 5;

    /**
     * The limits for one service. The total limit applies as well.
     *
     * @param maxGroups the maximum number of groups
     * @param maxPicks the maximum number of groups with a pick, which need more memory
     * @param maxStreams the maximum number of output streams (an instance's stdout or stderr) whose lines are combined
     *     into multi-line entries at the same time
     */
    record ServiceLimits(int maxGroups, int maxPicks, int maxStreams) {}

    ServiceLimits perService() {
        int serviceGroups = Math.clamp(maxGroups, MIN_GROUPS_PER_SERVICE, MAX_GROUPS_PER_SERVICE);
        // Allow a pick and a stream for every fifth group, but at least three of each.
        return new ServiceLimits(serviceGroups, Math.max(3, serviceGroups / 5), Math.max(3, serviceGroups / 5));
    }
}
