package io.aion.rules.sensors;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stands for a value that depends on the broken tag. The later a constant is listed, the less the oracle checks. */
enum Unknown {
    /** The connector's null, or a copy of it. */
    READER_NULL,
    /** A value that can't be computed. */
    FAILED,
    /**
     * A result for which the connector's null was an ordinary operand, as in {@code temp = 200}. It must be marked as
     * bad, but it may choose a route and reach a machine.
     */
    DOUBTFUL,
    /** A result that the file has chosen by testing for null, or a kept value that has missed a reading. */
    EXEMPT;

    /** Returns the last constant that occurs among the values, which may be lists. */
    static Optional<Unknown> among(Object... values) {
        return Arrays.stream(values)
                .flatMap(value -> value instanceof List<?> members ? members.stream() : Stream.of(value))
                .filter(Unknown.class::isInstance)
                .map(Unknown.class::cast)
                .max(Comparator.naturalOrder());
    }

    boolean mayDecide() {
        return compareTo(DOUBTFUL) >= 0;
    }
}
