package io.aion.status.api;

import io.aion.kanban.BadKanban;
import io.aion.messaging.KanbanRefused;
import io.aion.spring.ProblemException;
import io.aion.status.gateway.KanbanRejectedException;
import io.aion.status.statics.StaticsFullException;
import io.aion.status.statics.StaticsUnavailableException;
import org.springframework.dao.DataAccessException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps exceptions to RFC 9457 problem responses. */
@RestControllerAdvice(basePackageClasses = ApiFaults.class)
public final class ApiFaults {

    @ExceptionHandler
    public ErrorResponse handleProblem(ErrorResponseException e) {
        return e;
    }

    @ExceptionHandler
    public ErrorResponse handleInvalidKanban(BadKanban e) {
        return ProblemException.badRequest(e.reason());
    }

    @ExceptionHandler
    public ErrorResponse handleRefusedKanban(KanbanRefused e) {
        return ProblemException.badRequest(String.valueOf(e.getMessage()));
    }

    @ExceptionHandler
    public ErrorResponse handleStaticsFull(StaticsFullException e) {
        return ProblemException.conflict(String.valueOf(e.getMessage()));
    }

    @ExceptionHandler
    public ErrorResponse handleRedisFailure(DataAccessException e) {
        return ProblemException.unavailable("this request needs Redis, but Redis did not respond: "
                + e.getMostSpecificCause().getMessage());
    }

    @ExceptionHandler({StaticsUnavailableException.class, KanbanRejectedException.class})
    public ErrorResponse handleUnavailable(RuntimeException e) {
        return ProblemException.unavailable(String.valueOf(e.getMessage()));
    }
}
