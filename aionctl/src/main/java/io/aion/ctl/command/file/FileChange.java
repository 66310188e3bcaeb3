package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiResponse;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Submits a services.yml to AION, and prints the response. */
public final class FileChange {

    private static final int HTTP_UNPROCESSABLE = 422;
    private static final String WAIT_NOTE =
            "AION is still processing the request. A master first takes a snapshot of its workers' programs, which takes minutes for a large model.";

    private final Env env;
    private final OutputOption output;
    private final String fileName;
    private final String yamlText;
    private final Optional<Path> folder;
    private Optional<FileUpload> upload = Optional.empty();

    /**
     * Prepares a change without sending it.
     *
     * @param fileName the file's name in messages
     * @param folder the file's folder, or empty if the text was not read from disk
     */
    public FileChange(Env env, OutputOption output, String fileName, String yamlText, Optional<Path> folder) {
        this.env = env;
        this.output = output;
        this.fileName = fileName;
        this.yamlText = yamlText;
        this.folder = folder;
    }

    String fileName() {
        return fileName;
    }

    /**
     * Returns the local folder in which AION must find the referenced files. Empty if those files are uploaded instead,
     * or if services.yml was not read from disk.
     */
    Optional<Path> folder() {
        return folder.filter(_ -> upload.isEmpty());
    }

    /**
     * Sends AION the list of the files that the services.yml refers to, without their content. The list is enough for a
     * dry run. A real change also needs {@link #uploadFiles}.
     */
    void announceFiles(AionApi api, ProgramBuild build) {
        upload = folder.flatMap(localFolder -> FileUpload.announce(env, api, localFolder, yamlText, build));
    }

    void uploadFiles(AionApi api) {
        upload.ifPresent(files -> files.send(api));
    }

    /** Sends the file, and returns the response without printing it. */
    public FileResponse submit(AionApi api, String method, String path) {
        String query = upload.map(files -> (path.contains("?") ? "&" : "?") + "upload=" + files.manifestId())
                .orElse("");
        ApiResponse httpResponse =
                api.withWaitNote(WAIT_NOTE).exchange(method, path + query, "application/yaml", yamlText);
        // A file with errors gets the status 422. The body lists the errors and warnings as "faults". That is a result,
        // not a failure.
        return new FileResponse(
                httpResponse.status() == HTTP_UNPROCESSABLE && hasFaults(httpResponse)
                        ? JsonReader.read(httpResponse.body())
                        : api.parseJson(httpResponse),
                fileName);
    }

    /**
     * Sends the file, and prints the response.
     *
     * @param noChangeMessage the message to print if nothing changes
     * @throws CommandFailedException if the file has errors
     */
    FileResponse submitAndPrint(AionApi api, String method, String path, String noChangeMessage) {
        FileResponse response = submit(api, method, path);
        Json body = response.body();
        response.printFaults(env);
        if (response.hasErrors()) {
            if (!output.isTable()) {
                output.show(env, body, width -> List.of());
            }
            throw new CommandFailedException(ExitCode.WRONG_FILE, fileName + " has errors; nothing was changed");
        }
        List<String> changes = response.changeLines();
        if (output.isTable() && changes.isEmpty()) {
            env.printErr(noChangeMessage);
        } else {
            output.show(env, body, width -> changes);
        }
        folder().flatMap(response::folderWarning).ifPresent(env::printErr);
        CycleGoalWarnings.warnings(api, fileName, yamlText).forEach(env::printErr);
        if (response.stopsAllServices()) {
            env.printErr("\nWARNING: " + fileName + " ENDS EVERY MICROSERVICE THAT RUNS: "
                    + response.previousServiceNames() + "\n");
        } else {
            response.fullyStoppedWorkers()
                    .ifPresent(names -> env.printErr("warning: " + fileName + " stops every microservice on " + names));
        }
        return response;
    }

    private static boolean hasFaults(ApiResponse response) {
        try {
            return !JsonReader.read(response.body()).items("faults").isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
