package io.aion.services.check;

import io.aion.services.Faults;

/** Looks at several values of a file together. It builds on nothing that was wrong by itself, so that a fault is named once. */
public interface ServicesCheck {

    void check(ServicesDraft draft, Faults faults);
}
