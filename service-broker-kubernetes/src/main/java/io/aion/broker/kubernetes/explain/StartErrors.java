package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Diagnoses why the program of a container could not be started. */
final class StartErrors {

    private static final Pattern EXEC_FAILURE = Pattern.compile("exec: \"([^\"]+)\": (.+)");
    private static final Pattern EXEC_FORMAT_ERROR =
            Pattern.compile("exec (\\S+?): exec format error|exec user process caused: exec format error");

    /**
     * Matches the error for a missing shebang interpreter. The error names the program, but the program itself exists:
     * otherwise the container would not have been created.
     */
    private static final Pattern MISSING_INTERPRETER = Pattern.compile(
            "^exec (\\S+?): no such file or directory|exec user process caused: no such file or directory",
            Pattern.MULTILINE);

    private StartErrors() {}

    static Optional<Cause> diagnose(String instanceName, String message) {
        Optional<Cause> execCause = diagnoseExecError(instanceName, message);
        if (execCause.isPresent()) {
            return execCause;
        }
        Matcher execFailure = EXEC_FAILURE.matcher(message);
        if (!execFailure.find()) {
            return Optional.empty();
        }
        String reason = execFailure.group(2);
        if (reason.contains("no such file or directory") || reason.contains("executable file not found")) {
            return Optional.of(new Cause(
                    CauseCode.COMMAND_NOT_FOUND,
                    instanceName + ": its image has no program " + execFailure.group(1),
                    "Correct `command` in services.yml, or remove it to run the image's default command."));
        }
        return reason.contains("permission denied") || reason.contains("exec format error")
                ? Optional.of(
                        notExecutableCause(instanceName, execFailure.group(1), reason.replaceAll(": unknown$", "")))
                : Optional.empty();
    }

    /**
     * Detects a program for another architecture or with a missing interpreter. In both cases the container is created,
     * and the error is the last line of its output.
     */
    static Optional<Cause> diagnoseExecError(String instanceName, String message) {
        Matcher formatError = EXEC_FORMAT_ERROR.matcher(message);
        if (formatError.find()) {
            return Optional.of(notExecutableCause(instanceName, programName(formatError), "exec format error"));
        }
        Matcher missingInterpreter = MISSING_INTERPRETER.matcher(message);
        return missingInterpreter.find()
                ? Optional.of(new Cause(
                        CauseCode.COMMAND_NOT_FOUND,
                        instanceName + ": the interpreter that " + programName(missingInterpreter)
                                + " needs is missing from the container image",
                        "If the script has Windows line endings, save it with Unix line endings (LF). Otherwise add"
                                + " the interpreter to the image."))
                : Optional.empty();
    }

    private static String programName(Matcher match) {
        return match.group(1) == null ? "its program" : match.group(1);
    }

    private static Cause notExecutableCause(String instanceName, String program, String reason) {
        return new Cause(
                CauseCode.COMMAND_NOT_EXECUTABLE,
                instanceName + ": " + program + " can't be run: " + KubernetesMessages.oneLine(reason),
                "Make the program executable in the image, and build the image for this node's architecture.");
    }
}
