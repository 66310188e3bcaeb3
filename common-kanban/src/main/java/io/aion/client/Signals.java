package io.aion.client;

import java.util.concurrent.atomic.AtomicBoolean;
import sun.misc.Signal;

/**
 * Makes the first SIGTERM or Ctrl-C shut down gracefully, and a repetition of that signal exit immediately. By
 * default, the JVM ignores the repetition.
 */
final class Signals {

    /** By convention, a process that a signal terminates exits with this value plus the signal's number. */
    private static final int SIGNAL_EXIT_BASE = 128;
    private static final AtomicBoolean INSTALLED = new AtomicBoolean();

    private Signals() {}

    /** Installs the handlers once per process. Has no effect if the JVM was started with {@code -Xrs}. */
    static void install() {
        if (INSTALLED.compareAndSet(false, true)) {
            for (String name : new String[] {"TERM", "INT"}) {
                try {
                    AtomicBoolean first = new AtomicBoolean(true);
                    Signal.handle(new Signal(name), signal -> exit(signal, first));
                } catch (IllegalArgumentException e) {
                    // This platform or JVM does not allow a handler for the signal.
                }
            }
        }
    }

    private static void exit(Signal signal, AtomicBoolean first) {
        int code = SIGNAL_EXIT_BASE + signal.getNumber();
        if (first.getAndSet(false)) {
            new Thread(() -> System.exit(code), "end").start();
        } else {
            Runtime.getRuntime().halt(code);
        }
    }
}
