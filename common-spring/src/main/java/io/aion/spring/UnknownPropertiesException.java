package io.aion.spring;

import java.util.List;

/** Thrown at startup for unknown properties. The message gives the source and the closest valid name of each. */
public final class UnknownPropertiesException extends IllegalStateException {

    UnknownPropertiesException(List<String> errors) {
        super("unknown properties; nothing was started:\n  " + String.join("\n  ", errors));
    }
}
