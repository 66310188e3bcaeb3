package io.aion.fleet.desired;

/** The file can't be put into effect here, whatever it says: the message tells why and what to do. */
public sealed class CannotApply extends Exception permits ChangedMeanwhile {

    public CannotApply(String message) {
        super(message);
    }

    CannotApply(String message, Throwable cause) {
        super(message, cause);
    }
}
