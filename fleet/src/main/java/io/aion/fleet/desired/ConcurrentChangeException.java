package io.aion.fleet.desired;

/**
 * Thrown if services.yml has changed since the caller read it, so that applying would silently overwrite another
 * change.
 */
public final class ConcurrentChangeException extends ApplyException {

    ConcurrentChangeException(String fileName) {
        super(fileName + " has changed since you read it; reload the file and make your change again");
    }
}
