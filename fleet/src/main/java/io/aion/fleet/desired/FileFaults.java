package io.aion.fleet.desired;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Fault.Severity;
import io.aion.services.ServicesFile;
import io.aion.services.split.SplitFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and formats the errors and warnings about services.yml that do not come from parsing it. */
final class FileFaults {

    /** Users find these lines under the name of the class that loads the file. */
    private static final Logger log = LoggerFactory.getLogger(DesiredFile.class);

    /** Starts the warning that a file removes all microservices. aionctl recognises the warning by these words. */
    private static final String REMOVES_ALL_PREFIX = "THIS FILE ENDS EVERY MICROSERVICE THAT RAN BEFORE: ";

    private static final int MAX_LISTED_NAMES = 10;

    private FileFaults() {}

    static List<Fault> unreadable(String fileName, IOException e) {
        return e instanceof AccessDeniedException
                ? error(fileName, "the file can't be read", "give AION's user read permission")
                : error(
                        fileName,
                        "the file can't be read: " + e.getMessage(),
                        "replace it with a file that AION can read");
    }

    /**
     * Prepends the warning that all microservices were removed. An edited file takes effect without confirmation, so
     * the warning stays until the next change.
     */
    static List<Fault> withRemovesAllWarning(List<Fault> faults, String fileName, ServicesFile before) {
        List<String> names = List.copyOf(before.microservices().keySet());
        String nameList = String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED_NAMES)))
                + (names.size() > MAX_LISTED_NAMES ? ", ..." : "");
        Fault warning = new Fault(
                Severity.WARNING,
                fileName,
                1,
                1,
                REMOVES_ALL_PREFIX + nameList,
                "if that was unintended, run: aionctl rollback");
        return Stream.concat(Stream.of(warning), faults.stream()).toList();
    }

    static List<Fault> withoutRemovesAllWarning(List<Fault> faults) {
        return faults.stream()
                .filter(fault -> !fault.message().startsWith(REMOVES_ALL_PREFIX))
                .toList();
    }

    /**
     * Reports a missing file.
     *
     * @param advice how to create the file
     */
    static List<Fault> missing(String fileName, String location, String advice) {
        return error(fileName, location + " does not exist", advice);
    }

    static List<Fault> rolledBack(String fileName, String reason) {
        return error(
                fileName,
                "the roll-out of this file was rolled back" + (reason.isEmpty() ? "" : ": " + reason),
                "fix the file and apply it again, or restore the previous file with: aionctl rollback");
    }

    /**
     * Turns errors into warnings. Used for errors that only keep one worker device from getting its part, which is the
     * services.yml generated for that worker.
     */
    static List<Fault> asWarnings(List<Fault> faults) {
        return faults.stream()
                .map(fault -> fault.severity() == Severity.WARNING
                        ? fault
                        : new Fault(
                                Severity.WARNING,
                                fault.file(),
                                fault.line(),
                                fault.column(),
                                "AION can't generate a worker's configuration: " + fault.message(),
                                fault.hint()))
                .toList();
    }

    /** Returns a warning if the text in effect came from a master, the device that manages this one. */
    static Optional<Fault> masterOverwriteWarning(String fileName, byte[] textInEffect) {
        return DevicePart.masterOf(new String(textInEffect, StandardCharsets.UTF_8))
                .map(master -> new Fault(
                        Severity.WARNING,
                        fileName,
                        1,
                        1,
                        "this device gets its services.yml from '" + master + "', which will overwrite this change",
                        "change the file on that master instead. To stop the master from managing this device, run on this device: aionctl device allow "
                                + master + " --no-manage"));
    }

    /** Formats faults for the log. */
    static String format(List<Fault> faults) {
        return String.join("\n  ", faults.stream().map(Fault::toString).toList());
    }

    static List<Fault> error(String fileName, String message, String advice) {
        return List.of(new Fault(Severity.ERROR, fileName, 1, 1, message, advice));
    }

    /** Logs and returns the errors and warnings of a file that is about to replace the previous one. */
    static List<Fault> report(ServicesSource source, SplitFile previous, SplitFile next) {
        if (next.masterFile().isEmpty()) {
            log.error("{} has errors, so it was not applied:\n  {}", source.location(), format(next.faults()));
            return next.faults();
        }
        List<Fault> faults = ApplyResult.removesAllMicroservices(previous.overview(), next.overview())
                ? withRemovesAllWarning(next.faults(), source.name(), previous.overview())
                : next.faults();
        if (!faults.isEmpty()) {
            log.warn("{}:\n  {}", source.location(), format(faults));
        }
        return faults;
    }
}
