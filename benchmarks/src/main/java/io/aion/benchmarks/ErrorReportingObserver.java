package io.aion.benchmarks;

import io.aion.kanbanpb.Response;
import io.aion.kanbanpb.ResponseStatus;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.Predicate;

/**
 * A gRPC response observer that prints errors to standard error. It throws nothing: a failed call loses a kanban, and
 * the benchmark round then times out.
 */
class ErrorReportingObserver<T> implements StreamObserver<T> {

    private final Predicate<Status> isExpected;
    private final Runnable onEnd;

    /**
     * Creates an observer for one call.
     *
     * @param isExpected selects failures that are not printed, because they are counted elsewhere or caused by closing
     * @param onEnd called when the call ends, whether it succeeded or failed
     */
    ErrorReportingObserver(Predicate<Status> isExpected, Runnable onEnd) {
        this.isExpected = isExpected;
        this.onEnd = onEnd;
    }

    @Override
    public void onNext(T value) {
        if (value instanceof Response response && response.getStatus() != ResponseStatus.SUCCESS) {
            System.err.println("status-kanban answers: " + response.getError());
        }
    }

    @Override
    public void onError(Throwable failure) {
        if (!isExpected.test(Status.fromThrowable(failure))) {
            System.err.println("status-kanban answers: " + failure.getMessage());
        }
        onEnd.run();
    }

    @Override
    public void onCompleted() {
        onEnd.run();
    }
}
