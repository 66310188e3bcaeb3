package io.aion.ctl;

/** Aborts a command with an exit code. The message tells the user what is wrong and what to do. */
public final class CommandFailedException extends RuntimeException {

    private final ExitCode exitCode;
    private boolean denied;

    public CommandFailedException(ExitCode exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Creates a failure with {@link ExitCode#USAGE}. */
    public static CommandFailedException usage(String message) {
        return new CommandFailedException(ExitCode.USAGE, message);
    }

    /** Creates a failure with {@link ExitCode#REFUSED}. */
    public static CommandFailedException refused(String message) {
        return new CommandFailedException(ExitCode.REFUSED, message);
    }

    /** Creates a failure with {@link ExitCode#FAILED}. */
    public static CommandFailedException failed(String message) {
        return new CommandFailedException(ExitCode.FAILED, message);
    }

    /** Creates a failure for a missing or rejected authorization. */
    public static CommandFailedException denied(String message) {
        CommandFailedException failure = new CommandFailedException(ExitCode.REFUSED, message);
        failure.denied = true;
        return failure;
    }

    /** Returns whether authorization failed, in which case further requests would fail too. */
    public boolean isDenied() {
        return denied;
    }

    /** Throws this failure again, unless it has the exit code that the caller can handle. */
    public void rethrowUnless(ExitCode handled) {
        if (exitCode != handled) {
            throw this;
        }
    }

    public ExitCode exitCode() {
        return exitCode;
    }
}
