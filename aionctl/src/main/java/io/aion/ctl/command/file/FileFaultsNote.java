package io.aion.ctl.command.file;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import java.util.List;
import java.util.stream.Collectors;

/** What became of a services.yml that was changed in place. Its author got no answer, so commands that show its effect say it. */
public final class FileFaultsNote {

    /** Other warnings were shown when the file was applied, and may stay for years. */
    private static final String ENDS_EVERYTHING = "ENDS EVERY MICROSERVICE";

    private FileFaultsNote() {}

    /** Empty where the file is in effect and has ended nothing, or AION does not say. */
    public static String ask(AionApi api) {
        List<Json> faults = api.getOrNull("/api/file/faults").items();
        String lines = faults.stream()
                .filter(fault ->
                        FileAnswer.isError(fault) || fault.at("message").text().contains(ENDS_EVERYTHING))
                .map(fault -> FileAnswer.line(fault.at("file").text(), fault))
                .collect(Collectors.joining("\n"));
        return faults.stream().anyMatch(FileAnswer::isError)
                ? lines + "\naionctl: AION's file has errors, so the last valid one stays in effect"
                : lines;
    }
}
