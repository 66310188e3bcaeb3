package io.aion.status.statics;

import org.springframework.core.NestedExceptionUtils;

/** Thrown when Redis is unreachable or this service is stopping. A retry may succeed. */
public final class StaticsUnavailableException extends RuntimeException {

    StaticsUnavailableException(Throwable cause) {
        super(
                "static (retained) kanban are kept in Redis, which did not respond (" + rootMessage(cause)
                        + "); try again",
                cause);
    }

    StaticsUnavailableException(String reason) {
        // Collect no stack trace, because this failure is expected.
        super(reason, null, false, false);
    }

    private static String rootMessage(Throwable cause) {
        Throwable root = NestedExceptionUtils.getMostSpecificCause(cause);
        return root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
    }
}
