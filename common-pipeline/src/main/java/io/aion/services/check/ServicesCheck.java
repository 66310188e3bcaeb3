package io.aion.services.check;

import io.aion.services.Faults;

/**
 * A validation that spans several values of a services.yml. A check must skip each value that the parser has already
 * rejected, so that no fault is reported twice.
 */
public interface ServicesCheck {

    /** Adds the errors and warnings for the parsed file to {@code faults}. */
    void check(ServicesDraft draft, Faults faults);
}
