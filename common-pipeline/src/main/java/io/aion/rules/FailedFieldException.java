package io.aion.rules;

/** Thrown when a filter or a connection key depends on one of the {@link FailedFields}. */
final class FailedFieldException extends RuntimeException {

    FailedFieldException(String field, String setting) {
        super(
                "%s could not be computed from an unreadable value (in '%s'); to decide without it, test for null, as in: %s = null"
                        .formatted(field, setting, field),
                null,
                false,
                false);
    }
}
