package io.aion.rules.jsonata;

import com.dashjoin.jsonata.JException;

/**
 * Aborts an evaluation with a reason for the user. It extends the library's exception, because that is the only
 * exception type that the library's {@code and} and {@code or} operators propagate.
 */
public final class UncomputableException extends JException {

    UncomputableException(String reason) {
        super(reason);
    }
}
