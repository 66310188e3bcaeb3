package io.aion.services.yaml;

import io.aion.services.FilePosition;

/** Thrown when a text is invalid or unsupported YAML. The parsers convert it to a fault. */
public final class InvalidYamlException extends RuntimeException {

    private final transient FilePosition position;
    private final String hint;
    private final boolean mayBeIndentation;

    public InvalidYamlException(FilePosition position, String message, String hint) {
        this(position, message, hint, false);
    }

    InvalidYamlException(FilePosition position, String message, String hint, boolean mayBeIndentation) {
        // Without a stack trace, because the error is in the user's file.
        super(message, null, false, false);
        this.position = position;
        this.hint = hint;
        this.mayBeIndentation = mayBeIndentation;
    }

    /** Returns whether a wrongly indented line can cause this error. */
    public boolean mayBeIndentation() {
        return mayBeIndentation;
    }

    public FilePosition position() {
        return position;
    }

    public String hint() {
        return hint;
    }
}
