package io.aion.services.yaml;

import io.aion.services.FilePosition;

/** Thrown when a text is invalid or unsupported YAML. The parsers convert it to a fault. */
public final class InvalidYamlException extends RuntimeException {

    private final transient FilePosition position;
    private final String hint;

    public InvalidYamlException(FilePosition position, String message, String hint) {
        // Without a stack trace, because the error is in the user's file.
        super(message, null, false, false);
        this.position = position;
        this.hint = hint;
    }

    public FilePosition position() {
        return position;
    }

    public String hint() {
        return hint;
    }
}
