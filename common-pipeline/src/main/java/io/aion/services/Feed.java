package io.aion.services;

import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * A stream of kanban from one machine, camera, topic filter, program or aggregating rule. {@link Feeds} finds them.
 *
 * @param source the microservice at which the stream begins
 * @param number tells the streams of one source apart
 * @param tags the tags of a machine, or the last level of a topic filter; empty if unknown
 * @param variety maps each field in which the stream itself has several values to a description of them for a message
 * @param isCertain false if a filter or a program gets this stream among others, and may pass on only those
 */
record Feed(Microservice source, int number, Kind kind, Set<?> tags, Map<String, String> variety, boolean isCertain) {

    /** What the kanban say about their origin. */
    enum Kind {
        /** A machine, an MQTT device, or anything else that has a {@code machine.name}. */
        MACHINE,
        CAMERA,
        TOPIC,
        /** A window's results, which an alarm names after the window's only source. */
        WINDOW,
        ANONYMOUS
    }

    boolean isMachine() {
        return kind == Kind.MACHINE || kind == Kind.CAMERA;
    }

    /** Returns whether the file suggests that both streams carry the same fields. */
    boolean resembles(Feed other) {
        return kind == other.kind
                && (isMachine() || kind == Kind.TOPIC)
                && (tags.isEmpty() || other.tags.isEmpty() || !Collections.disjoint(tags, other.tags));
    }

    Feed with(Kind newKind, Map<String, String> newVariety, boolean staysCertain) {
        return new Feed(source, number, newKind, tags, newVariety, isCertain && staysCertain);
    }
}
