package io.aion.spring;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A health alert of a device.
 *
 * @param code the kind of alert, such as {@code down}; docs/operating/health-alerts.md lists all codes
 * @param worker the affected worker, which is a device that the reporting device manages; empty for the reporting
 *     device itself
 * @param subject the affected microservice, page or server; empty for the whole device
 * @param text a short English summary
 * @param reason the observed details, at most 300 characters; may be empty
 * @param at the event time in ISO 8601, for a one-time event such as a restart; empty for an ongoing alert
 * @param since the start time, in ISO 8601. For most kinds, this is the first observation since AION started
 * @param cure the suggested fix; empty for an event
 * @param cause a code from docs/reference/explain.md, or the main cause of late cycles; may be empty
 * @param figures the numeric details, by name. An alert about a microservice's instances has the {@code number} of the
 *     worst one, the count of {@code affected} ones, and the total of {@code instances}. One about a cycle has
 *     {@code onTime} and {@code goal}, in percent. One about a disk has {@code percent} or {@code hours}, and one about
 *     the log has {@code seconds}. One about a node counts the {@code affected} services that wait for its fencing.
 *     One about dead letters or dropped kanban has their {@code count}
 */
public record DeviceTrouble(
        String code,
        String worker,
        String subject,
        String text,
        String reason,
        String at,
        String since,
        String cure,
        String cause,
        Map<String, Double> figures) {

    private static final int MAX_REASON_LENGTH = 300;

    /**
     * Truncates the reason. Also supplies defaults for {@code since}, {@code cure}, {@code cause} and {@code figures},
     * which older releases do not send or store.
     */
    public DeviceTrouble {
        if (reason.codePointCount(0, reason.length()) > MAX_REASON_LENGTH) {
            reason = reason.substring(0, reason.offsetByCodePoints(0, MAX_REASON_LENGTH - 1)) + "…";
        }
        since = Objects.requireNonNullElse(since, at);
        cure = Objects.requireNonNullElse(cure, "");
        cause = Objects.requireNonNullElse(cause, "");
        figures = Objects.requireNonNullElse(figures, Map.of());
    }

    /** Returns the kind for the code. */
    public PipelineTrouble kind() {
        return PipelineTrouble.ofCode(code);
    }

    /**
     * Returns a key that is stable while the alert lasts. The codes {@code down} and {@code crashing} share a key,
     * because a crash loop alternates between them.
     */
    public List<String> identity() {
        return List.of(code.equals("crashing") ? "down" : code, worker, subject, at);
    }

    /** Returns a copy that is attributed to the named worker. */
    public DeviceTrouble withWorker(String name) {
        return new DeviceTrouble(code, name, subject, text, reason, at, since, cure, cause, figures);
    }

    /** Returns a copy with an empty reason. */
    public DeviceTrouble withoutReason() {
        return new DeviceTrouble(code, worker, subject, text, "", at, since, cure, cause, figures);
    }

    /** Returns a copy with the start time, in ISO 8601. For an event, this also sets {@code at}. */
    public DeviceTrouble withStart(String time) {
        String eventTime = kind().isEvent() ? time : "";
        return new DeviceTrouble(code, worker, subject, text, reason, eventTime, time, cure, cause, figures);
    }

    /** Returns a copy with a cause and its fix. An empty fix keeps the current {@code cure}. */
    public DeviceTrouble withCause(String newCause, String fix) {
        return new DeviceTrouble(
                code, worker, subject, text, reason, at, since, fix.isEmpty() ? cure : fix, newCause, figures);
    }

    /** Returns a copy with the given numeric details as its {@code figures}. */
    public DeviceTrouble withFigures(Map<String, Double> values) {
        return new DeviceTrouble(code, worker, subject, text, reason, at, since, cure, cause, values);
    }

    /**
     * Returns whether this alert reports that the given service does not respond on this device. Returns false for an
     * alert about a worker.
     */
    public boolean reportsUnresponsive(String service) {
        return kind() == PipelineTrouble.UNKNOWN && worker.isEmpty() && subject.equals(service);
    }
}
