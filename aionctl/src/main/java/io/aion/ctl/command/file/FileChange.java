package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.HttpAnswer;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Submits a services.yml to AION, and prints the response. */
public final class FileChange {

    private static final int UNPROCESSABLE = 422;
    private static final String WAIT_NOTE =
            "AION is still working on it. A master first takes a snapshot of its workers' programs, which takes minutes for a large model.";

    private final Env env;
    private final OutputOption output;
    private final String name;
    private final String text;
    private final Optional<Path> folder;
    private Optional<Upload> upload = Optional.empty();

    /**
     * Prepares a change without sending it.
     *
     * @param name the file's name in messages
     * @param folder the file's folder, or empty if the text was not read from disk
     */
    public FileChange(Env env, OutputOption output, String name, String text, Optional<Path> folder) {
        this.env = env;
        this.output = output;
        this.name = name;
        this.text = text;
        this.folder = folder;
    }

    String name() {
        return name;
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
     * dry run. A real change also needs {@link #sendFiles}.
     */
    void announceFiles(AionApi api) {
        upload = folder.flatMap(local -> Upload.announce(env, api, local, text));
    }

    void sendFiles(AionApi api) {
        upload.ifPresent(files -> files.send(api));
    }

    /** Sends the file, and returns the response without printing it. */
    public FileAnswer submit(AionApi api, String method, String path) {
        String query = upload.map(files -> (path.contains("?") ? "&" : "?") + "upload=" + files.id())
                .orElse("");
        HttpAnswer raw = api.withWaitNote(WAIT_NOTE).exchange(method, path + query, "application/yaml", text);
        // A file with errors gets the status 422, with the errors in the body. That is a result, not a failure.
        return new FileAnswer(
                raw.status() == UNPROCESSABLE && hasFaults(raw) ? JsonReader.read(raw.body()) : api.json(raw), name);
    }

    /**
     * Sends the file, and prints the response.
     *
     * @param noChangeMessage the message to print if nothing changes
     * @throws CommandFailedException if the file has errors
     */
    FileAnswer send(AionApi api, String method, String path, String noChangeMessage) {
        FileAnswer answer = submit(api, method, path);
        Json body = answer.json();
        answer.printFaults(env);
        if (answer.hasErrors()) {
            if (!output.isTable()) {
                output.show(env, body, width -> List.of());
            }
            throw new CommandFailedException(ExitCode.WRONG_FILE, name + " has errors; nothing was changed");
        }
        List<String> changes = answer.changes();
        if (output.isTable() && changes.isEmpty()) {
            env.say(noChangeMessage);
        } else {
            output.show(env, body, width -> changes);
        }
        folder().flatMap(answer::folderWarning).ifPresent(env::say);
        UnprovenCycles.warnings(api, name, text).forEach(env::say);
        if (answer.stopsAllServices()) {
            env.say("\nWARNING: " + name + " ENDS EVERY MICROSERVICE THAT RUNS: " + answer.namesBefore() + "\n");
        } else {
            answer.emptiedWorkers()
                    .ifPresent(names -> env.say("warning: " + name + " ends every microservice on " + names));
        }
        return answer;
    }

    private static boolean hasFaults(HttpAnswer answer) {
        try {
            return !JsonReader.read(answer.body()).items("faults").isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
