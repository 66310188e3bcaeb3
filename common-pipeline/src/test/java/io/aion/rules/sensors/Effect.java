package io.aion.rules.sensors;

/**
 * Names something observable that a kanban causes.
 *
 * @param path the path of the value or the written field; empty for a route
 */
record Effect(Kind kind, String service, String path) {

    /** The route of a kanban for which {@code where} is false. A dead letter has no route. */
    static final String FILTERED = "(filtered)";

    enum Kind {
        ROUTE,
        VALUE,
        WRITE
    }

    static Effect route(String rule) {
        return new Effect(Kind.ROUTE, rule, "");
    }

    static Effect value(String rule, String path) {
        return new Effect(Kind.VALUE, rule, path);
    }

    static Effect write(String field) {
        return new Effect(Kind.WRITE, "machine", field);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case ROUTE -> "the route from " + service;
            case VALUE -> path + " in the output of " + service;
            case WRITE -> "the write of " + path;
        };
    }
}
