package io.aion.services;

import io.aion.services.Fault.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the faults (errors and warnings) of a file. It keeps up to {@value #MAX_PER_SEVERITY} of each severity. */
public final class Faults {

    static final int MAX_PER_SEVERITY = 500;

    private final String fileName;
    private final boolean wasAcceptedBefore;
    private final Set<Fault> faults = new LinkedHashSet<>();
    private int errorCount;
    private int warningCount;

    /** Creates a collector for a new file. */
    public Faults(String fileName) {
        this(fileName, false);
    }

    /**
     * Creates a collector.
     *
     * @param wasAcceptedBefore whether AION has accepted this file before; see {@link #errorIfNew}
     */
    public Faults(String fileName, boolean wasAcceptedBefore) {
        this.fileName = fileName;
        this.wasAcceptedBefore = wasAcceptedBefore;
    }

    /**
     * Adds an error for a new file, but only a warning for a file that AION has accepted before. Use this for a problem
     * that earlier releases only warned about.
     */
    public void errorIfNew(FilePosition position, String message, String hint) {
        if (wasAcceptedBefore) {
            warning(position, message, hint);
        } else {
            error(position, message, hint);
        }
    }

    public void error(FilePosition position, String message) {
        error(position, message, "");
    }

    /** Adds an error, which makes the file invalid. */
    public void error(FilePosition position, String message, String hint) {
        if (++errorCount <= MAX_PER_SEVERITY) {
            faults.add(new Fault(Severity.ERROR, fileName, position.line(), position.column(), message, hint));
        }
    }

    /** Adds a warning about something that is valid but probably unintended. */
    public void warning(FilePosition position, String message, String hint) {
        if (++warningCount <= MAX_PER_SEVERITY) {
            faults.add(new Fault(Severity.WARNING, fileName, position.line(), position.column(), message, hint));
        }
    }

    /** Returns the number of errors, including those that were not kept. */
    public int errorCount() {
        return errorCount;
    }

    /** Returns the faults sorted by position. */
    public List<Fault> sorted() {
        List<Fault> result = new ArrayList<>(faults);
        result.sort(Comparator.comparingInt(Fault::line).thenComparingInt(Fault::column));
        appendOmittedCount(errorCount, Severity.ERROR, "errors", result);
        appendOmittedCount(warningCount, Severity.WARNING, "warnings", result);
        return result;
    }

    private void appendOmittedCount(int count, Severity severity, String pluralNoun, List<Fault> result) {
        if (count > MAX_PER_SEVERITY) {
            Fault last = result.getLast();
            result.add(new Fault(
                    severity,
                    fileName,
                    last.line(),
                    last.column(),
                    "and " + (count - MAX_PER_SEVERITY) + " more " + pluralNoun,
                    ""));
        }
    }
}
