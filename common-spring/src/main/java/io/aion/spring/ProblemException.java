package io.aion.spring;

import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

/** An HTTP error response in the format of RFC 9457. Its detail gives the cause and the fix, without internals. */
public final class ProblemException extends ErrorResponseException {

    /** Creates a response with a status that has no factory method below. */
    public ProblemException(HttpStatus status, String detail) {
        super(status);
        setDetail(detail);
    }

    /** Returns status 400, for an invalid request. */
    public static ProblemException badRequest(String detail) {
        return new ProblemException(HttpStatus.BAD_REQUEST, detail);
    }

    /** Returns status 403, for a request that the caller may not make. */
    public static ProblemException forbidden(String detail) {
        return new ProblemException(HttpStatus.FORBIDDEN, detail);
    }

    /** Returns status 404, for a resource that does not exist. */
    public static ProblemException notFound(String detail) {
        return new ProblemException(HttpStatus.NOT_FOUND, detail);
    }

    /** Returns status 409, for a request that the current state does not allow. */
    public static ProblemException conflict(String detail) {
        return new ProblemException(HttpStatus.CONFLICT, detail);
    }

    /** Returns status 413, for content that exceeds a limit. */
    public static ProblemException tooLarge(String detail) {
        return new ProblemException(HttpStatus.CONTENT_TOO_LARGE, detail);
    }

    /** Returns status 429, for a caller that must slow down. */
    public static ProblemException tooManyRequests(String detail) {
        return new ProblemException(HttpStatus.TOO_MANY_REQUESTS, detail);
    }

    /** Returns status 503, for a temporary failure of a required server. */
    public static ProblemException unavailable(String detail) {
        return new ProblemException(HttpStatus.SERVICE_UNAVAILABLE, detail);
    }
}
