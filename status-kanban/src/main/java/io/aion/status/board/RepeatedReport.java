package io.aion.status.board;

/** An instance's outage or warning, which the instance repeats every 5 s while it lasts. Times are in microseconds. */
final class RepeatedReport {

    /** Shorter problems, such as a dropped connection, are not reported. */
    static final long MIN_MILLIS = 10_000;

    private static final long TTL_MICROS = 20_000_000;

    String text = "";
    private long since;
    private long reportedAt;

    /** Records a report. An empty text ends the problem. */
    void record(String newText, long now) {
        since = isActive(now) ? since : now;
        text = newText;
        reportedAt = now;
    }

    boolean isActive(long now) {
        return !text.isEmpty() && Math.abs(now - reportedAt) <= TTL_MICROS;
    }

    /** Returns how long the problem has lasted, or 0 if there is none. */
    long millis(long now) {
        return isActive(now) ? (now - since) / 1_000 : 0;
    }
}
