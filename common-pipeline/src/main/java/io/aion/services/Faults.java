package io.aion.services;

import io.aion.services.Fault.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects faults. At most {@value #MAX} errors and as many warnings are kept, which is more than anyone reads; warnings
 * never take the place of errors.
 */
public final class Faults {

    static final int MAX = 500;

    private final String file;
    private final boolean accepted;
    private final Set<Fault> kept = new LinkedHashSet<>();
    private int errors;
    private int warnings;

    /** Those of a new file. */
    public Faults(String file) {
        this(file, false);
    }

    /** @param accepted whether an AION has accepted this file before; see {@link #errorIfNew} */
    public Faults(String file, boolean accepted) {
        this.file = file;
        this.accepted = accepted;
    }

    /** An error that earlier versions only warned about. A file that they accepted keeps its meaning. */
    public void errorIfNew(At at, String message, String hint) {
        if (accepted) {
            warning(at, message, hint);
        } else {
            error(at, message, hint);
        }
    }

    public void error(At at, String message) {
        error(at, message, "");
    }

    /** Something that makes the file wrong, with what to do about it. */
    public void error(At at, String message, String hint) {
        if (++errors <= MAX) {
            kept.add(new Fault(Severity.ERROR, file, at.line(), at.column(), message, hint));
        }
    }

    /** Something that the writer may not have meant, with what to do about it. The file stays right. */
    public void warning(At at, String message, String hint) {
        if (++warnings <= MAX) {
            kept.add(new Fault(Severity.WARNING, file, at.line(), at.column(), message, hint));
        }
    }

    /** How many errors there were, kept or not. */
    public int errors() {
        return errors;
    }

    /** All of them in the order of the file. */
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
