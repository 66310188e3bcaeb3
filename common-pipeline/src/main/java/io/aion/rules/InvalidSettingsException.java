package io.aion.rules;

import java.util.List;

/** Thrown when the settings of a rule are invalid. */
public final class InvalidSettingsException extends RuntimeException {

    /**
     * One problem in the settings.
     *
     * @param path the keys that lead to the value, such as {@code set, bar}
     * @param offset the character position within the value, from 0
     * @param hint what to do about it; may be empty
     */
    public record Problem(List<String> path, int offset, String message, String hint) {}

    private final transient List<Problem> problems;

    InvalidSettingsException(List<Problem> problems) {
        super(problems.getFirst().message());
        this.problems = List.copyOf(problems);
    }

    /** Returns the problems, of which there is at least one. */
    public List<Problem> problems() {
        return problems;
    }
}
