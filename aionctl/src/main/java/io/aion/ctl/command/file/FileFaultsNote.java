package io.aion.ctl.command.file;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reports problems in a services.yml that was edited directly on the device. Whoever edited it did not run
 * {@code aionctl apply}, and so saw no errors. Status commands therefore print this note.
 */
public final class FileFaultsNote {

    /**
     * The text that identifies the only warning to report. Other warnings are omitted, because they may persist for
     * years, and {@code aionctl apply} has already shown them.
     */
    private static final String STOPS_ALL_WARNING = "ENDS EVERY MICROSERVICE";

    private FileFaultsNote() {}

    /** Returns the note, or an empty string if there is no problem or the request fails. */
    public static String fetch(AionApi api) {
        List<Json> faults = api.getOrNull("/api/file/faults").items();
        String lines = faults.stream()
                .filter(fault ->
                        FileResponse.isError(fault) || fault.text("message").contains(STOPS_ALL_WARNING))
                .map(fault -> FileResponse.format(fault.text("file"), fault))
                .collect(Collectors.joining("\n"));
        return faults.stream().anyMatch(FileResponse::isError)
                ? lines + "\naionctl: services.yml has errors, so the last valid version stays in effect"
                : lines;
    }
}
