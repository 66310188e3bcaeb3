package io.aion.client;

import java.util.concurrent.atomic.AtomicBoolean;
import sun.misc.Signal;

/**
 * Makes the first SIGTERM or Ctrl-C shut down gracefully, and a repetition of that signal exit immediately. By
 * default, the JVM ignores the repetition.
 */
final class ShutdownSignals {

    /** By convention, a process that a signal terminates exits with this value plus the signal's number. */
    private static final int SIGNAL_EXIT_BASE = 128;

    private static final AtomicBoolean INSTALLED = new AtomicBoolean();

    private ShutdownSignals() {}

    /** Installs the handlers once per process. Has no effect if the JVM was started with {@code -Xrs}. */
    static void install() {
        if (INSTALLED.compareAndSet(false, true)) {
            for (String name : new String[] {"TERM", "INT"}) {
                try {
                    AtomicBoolean isFirstSignal = new AtomicBoolean(true);
                    Signal.handle(new Signal(name), signal -> exit(signal, isFirstSignal));
                } catch (IllegalArgumentException e) {
                    // This platform or JVM does not allow a handler for the signal.
                }
            }
        }
    }

    private static void exit(Signal signal, AtomicBoolean isFirstSignal) {
        int exitCode = SIGNAL_EXIT_BASE + signal.getNumber();
        if (isFirstSignal.getAndSet(false)) {
            new Thread(() -> System.exit(exitCode), "end").start();
        } else {
            Runtime.getRuntime().halt(exitCode);
        }
    }
}
