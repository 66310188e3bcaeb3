package io.aion.messaging.connection;

import com.rabbitmq.client.Connection;
import io.aion.threads.Monitors;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Holds the current connection, or the reason why there is none, and lets threads wait for a change. */
final class CurrentConnection {

    private @Nullable Connection current;
    private String disconnectReason = "not connected yet";
    /** The description of RabbitMQ's resource alarm (low memory or disk); empty if there is no alarm. */
    private String alarmReason = "";

    private boolean closed;

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized boolean isOpen() {
        return current != null;
    }

    /** Returns why nothing can be sent, or an empty string. */
    synchronized String failureReason() {
        return current == null ? disconnectReason : alarmReason;
    }

    /** Sets the current connection. Returns false if this holder is closed. */
    synchronized boolean trySet(Connection connection) {
        if (closed) {
            return false;
        }
        current = connection;
        notifyAll();
        return true;
    }

    /** Records a lost connection, and returns whether it was the current one. */
    synchronized boolean markLost(Connection connection, String reason) {
        if (current != connection) {
            return false;
        }
        current = null;
        alarmReason = "";
        disconnectReason = reason;
        notifyAll();
        return true;
    }

    /** Records why the last attempt to connect has failed. */
    synchronized void setDisconnectReason(String reason) {
        disconnectReason = reason;
    }

    synchronized void setAlarm(String reason) {
        alarmReason = reason;
    }

    /** Closes this holder permanently. Returns any connection that the caller must close. */
    synchronized @Nullable Connection close() {
        Connection last = current;
        closed = true;
        current = null;
        notifyAll();
        return last;
    }

    /** Waits indefinitely for a connection. Returns null if this holder is closed. */
    synchronized @Nullable Connection await() throws InterruptedException {
        while (current == null && !closed) {
            wait();
        }
        return current;
    }

    /** Waits until the given connection is lost or closed. */
    synchronized void awaitLost(Connection connection) throws InterruptedException {
        while (current == connection) {
            wait();
        }
    }

    /** Waits for the given time, or until this holder is closed. */
    synchronized void sleepUnlessClosed(Duration pause) throws InterruptedException {
        Monitors.await(this, pause, () -> closed);
    }
}
