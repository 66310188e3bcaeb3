package io.aion.broker.explain;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceStatus;

/** Derives a {@link Cause} from the exit code of an instance's last run. */
final class ExitCauses {

    /** A shell reports a process that a signal has killed as 128 plus the signal number. */
    private static final int SIGKILL_EXIT_CODE = 128 + 9;
    /** Stands for an exit code that could not be recorded, for example on a full disk. */
    private static final int UNKNOWN_EXIT_CODE = -1;

    private ExitCauses() {}

    /**
     * Returns the cause for an instance whose last run failed.
     *
     * @param problem the description of the problem
     * @param failures the number of consecutive failures
     * @param shouldKeepRunning whether the instance is supposed to keep running
     */
    static Cause diagnose(InstanceStatus status, String problem, int failures, boolean shouldKeepRunning) {
        String logCommand =
                "aionctl logs " + status.id().service() + " -n " + status.id().number();
        if (status.lastExit().isEmpty() || !status.lastExit().get().wasStarted()) {
            return new Cause(
                    CauseCode.NOT_STARTED,
                    problem,
                    "Fix the reported error. To see the program's output: " + logCommand);
        }
        Exit exit = status.lastExit().get();
        return switch (exit.code().orElse(UNKNOWN_EXIT_CODE)) {
            case Exit.NOT_FOUND ->
                new Cause(
                        CauseCode.COMMAND_NOT_FOUND,
                        problem,
                        "Check that the program in `command` exists or is in PATH. For a script, also check the"
                                + " interpreter in its first line. To see the output: " + logCommand);
            case Exit.NOT_EXECUTABLE ->
                new Cause(
                        CauseCode.COMMAND_NOT_EXECUTABLE,
                        problem,
                        "Make the program executable (chmod +x), and check that it was built for this machine.");
            case SIGKILL_EXIT_CODE ->
                new Cause(
                        CauseCode.KILLED,
                        problem,
                        "Unless someone killed the process, the system ran out of memory. Check `dmesg`, and reduce the load.");
            case 0 ->
                shouldKeepRunning
                        ? new Cause(
                                CauseCode.EXITED,
                                problem,
                                "A microservice with `always: yes` must not exit. Remove `always` if it is meant to exit.")
                        : new Cause(
                                CauseCode.NOTHING_ACKNOWLEDGED,
                                problem,
                                "Change the program to acknowledge its kanban before it exits. To see its output: "
                                        + logCommand);
            default ->
                new Cause(
                        failures > 1 ? CauseCode.CRASH_LOOP : CauseCode.EXITED,
                        problem,
                        "Fix the error in the program's last output lines. To see its full output: " + logCommand);
        };
    }
}
