package io.aion.services;

import io.aion.services.Fault.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the faults (errors and warnings) of a file. It keeps up to {@value #MAX} errors and, separately, as many
 * warnings.
 */
public final class Faults {

    static final int MAX = 500;

    private final String file;
    private final boolean accepted;
    private final Set<Fault> kept = new LinkedHashSet<>();
    private int errors;
    private int warnings;

    /** Creates a collector for a new file. */
    public Faults(String file) {
        this(file, false);
    }

    /**
     * Creates a collector.
     *
     * @param accepted whether AION has accepted this file before; see {@link #errorIfNew}
     */
    public Faults(String file, boolean accepted) {
        this.file = file;
        this.accepted = accepted;
    }

    /**
     * Adds an error for a new file, but only a warning for a file that AION has accepted before. Use this for a problem
     * that earlier releases only warned about.
     */
    public void errorIfNew(FilePosition at, String message, String hint) {
        if (accepted) {
            warning(at, message, hint);
        } else {
            error(at, message, hint);
        }
    }

    public void error(FilePosition at, String message) {
        error(at, message, "");
    }

    /** Adds an error, which makes the file invalid. */
    public void error(FilePosition at, String message, String hint) {
        if (++errors <= MAX) {
            kept.add(new Fault(Severity.ERROR, file, at.line(), at.column(), message, hint));
        }
    }

    /** Adds a warning about something that is valid but probably unintended. */
    public void warning(FilePosition at, String message, String hint) {
        if (++warnings <= MAX) {
            kept.add(new Fault(Severity.WARNING, file, at.line(), at.column(), message, hint));
        }
    }

    /** Returns the number of errors, including those that were not kept. */
    public int errors() {
        return errors;
    }

    /** Returns the faults sorted by position. */
    public List<Fault> inOrder() {
        List<Fault> sorted = new ArrayList<>(kept);
        sorted.sort(Comparator.comparingInt(Fault::line).thenComparingInt(Fault::column));
        countOmitted(errors, Severity.ERROR, "errors", sorted);
        countOmitted(warnings, Severity.WARNING, "warnings", sorted);
        return sorted;
    }

    private void countOmitted(int count, Severity severity, String what, List<Fault> sorted) {
        if (count > MAX) {
            Fault last = sorted.getLast();
            sorted.add(new Fault(
                    severity, file, last.line(), last.column(), "and " + (count - MAX) + " more " + what, ""));
        }
    }
}
