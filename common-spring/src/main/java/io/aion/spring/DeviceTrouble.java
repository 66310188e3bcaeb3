package io.aion.spring;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One thing that is wrong with a device.
 *
 * @param code its kind, such as {@code down}; docs/operating/trouble.md lists them
 * @param worker the worker that has it; empty for the device that reports it
 * @param subject the microservice, page or server that has it; empty for the whole device
 * @param text the trouble in a few English words
 * @param reason what AION has seen, at most 300 characters; may be empty
 * @param at when an event such as a restart happened, in ISO 8601; empty for a trouble that lasts
 * @param since when it began, in ISO 8601. For most kinds that is when AION first saw it since its own start
 * @param cure what to do; empty for an event
 * @param cause a code of docs/reference/explain.md, or the main cause of late cycles; may be empty
 * @param figures by name: {@code number}, {@code affected} and {@code instances} of a microservice, {@code onTime} and {@code goal} of a
 *     cycle in percent, {@code percent} or {@code hours} of a disk, {@code seconds} of the log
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

    private static final int LONGEST_REASON = 300;

    /** An older worker, and the calls that an older AION has stored, lack the last four. */
    public DeviceTrouble {
        if (reason.codePointCount(0, reason.length()) > LONGEST_REASON) {
            reason = reason.substring(0, reason.offsetByCodePoints(0, LONGEST_REASON - 1)) + "…";
        }
        since = Objects.requireNonNullElse(since, at);
        cure = Objects.requireNonNullElse(cure, "");
        cause = Objects.requireNonNullElse(cause, "");
        figures = Objects.requireNonNullElse(figures, Map.of());
    }

    /** What its code stands for. */
    public PipelineTrouble kind() {
        return PipelineTrouble.ofCode(code);
    }

    /** Stays equal while the trouble lasts. An instance in a crash loop is down and crashing by turns. */
    public List<String> identity() {
        return List.of(code.equals("crashing") ? "down" : code, worker, subject, at);
    }

    /** The same as its master reports it. */
    public DeviceTrouble on(String name) {
        return new DeviceTrouble(code, name, subject, text, reason, at, since, cure, cause, figures);
    }

    /** The same with its start, in ISO 8601. */
    public DeviceTrouble began(String time) {
        String event = kind().isEvent() ? time : "";
        return new DeviceTrouble(code, worker, subject, text, reason, event, time, cure, cause, figures);
    }

    /** The same with a cause, and with the cure for that cause unless it is empty. */
    public DeviceTrouble because(String why, String todo) {
        return new DeviceTrouble(
                code, worker, subject, text, reason, at, since, todo.isEmpty() ? cure : todo, why, figures);
    }

    /** The same with these figures. */
    public DeviceTrouble with(Map<String, Double> values) {
        return new DeviceTrouble(code, worker, subject, text, reason, at, since, cure, cause, values);
    }

    /** Whether it says that this service of AION does not answer on this device. A worker's service does not count. */
    public boolean isSilenceOf(String service) {
        return kind() == PipelineTrouble.UNKNOWN && worker.isEmpty() && subject.equals(service);
    }
}
