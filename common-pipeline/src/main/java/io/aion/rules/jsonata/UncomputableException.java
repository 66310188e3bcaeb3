package io.aion.rules.jsonata;

import com.dashjoin.jsonata.JException;

/**
 * Aborts an evaluation with a reason for the user. It extends the library's exception, because the library's
 * {@code and} and {@code or} pass on no other type.
 */
public final class UncomputableException extends JException {

    UncomputableException(String reason) {
        super(reason);
    }
}
