package io.aion.ctl;

/** The exit codes of aionctl. Scripts may rely on the numbers. */
public enum ExitCode {
    OK(0, "done; for `diff` and `try`: no difference"),
    DIFFERENT(1, "`diff`, `try`: there is a difference; `test`: a test has failed"),
    USAGE(2, "the command line is invalid"),
    WRONG_FILE(3, "the file has errors; nothing was changed"),
    UNREACHABLE(4, "AION or one of its services is unreachable"),
    REFUSED(5, "the item does not exist, the token is missing, or AION's current state does not allow the command"),
    FAILED(6, "AION failed, or sent an unexpected response"),
    /** The roll-out was rolled back. */
    TAKEN_BACK(7, "`rollout status`: the roll-out was stopped or rolled back"),
    /** A part of the change is untested. */
    UNTRIED(
            8,
            "`try`: nothing differs, but part of the change was not tested; `rollout status`: the"
                    + " roll-out is waiting for kanban to reach the changed microservices"),
    INTERRUPTED(130, "ended by Ctrl-C");

    private final int code;
    private final String description;

    ExitCode(int code, String description) {
        this.code = code;
        this.description = description;
    }

    public int code() {
        return code;
    }

    /** Returns the description for the manual. */
    public String description() {
        return description;
    }
}
