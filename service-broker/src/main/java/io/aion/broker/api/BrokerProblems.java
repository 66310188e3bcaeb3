package io.aion.broker.api;

import io.aion.broker.dead.ResendException;
import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ConcurrentChangeException;
import io.aion.spring.ProblemException;
import java.io.IOException;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponse;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps exceptions to problem details (RFC 9457). */
@RestControllerAdvice(basePackageClasses = BrokerProblems.class)
public final class BrokerProblems {

    @ExceptionHandler
    public ErrorResponse handleErrorResponse(ErrorResponseException exception) {
        return exception;
    }

    @ExceptionHandler({ApplyException.class, ResendException.class})
    public ErrorResponse handleConflict(Exception exception) {
        return ProblemException.conflict(String.valueOf(exception.getMessage()));
    }

    @ExceptionHandler
    public ErrorResponse preconditionFailed(ConcurrentChangeException exception) {
        return ErrorResponse.create(exception, HttpStatus.PRECONDITION_FAILED, String.valueOf(exception.getMessage()));
    }

    @ExceptionHandler
    public ErrorResponse unavailable(IOException exception) {
        return ProblemException.unavailable(
                exception.getMessage() == null ? exception.toString() : exception.getMessage());
    }
}
