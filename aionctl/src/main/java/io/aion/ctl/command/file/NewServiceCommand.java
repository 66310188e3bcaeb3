package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.command.LocalCommand;
import io.aion.ctl.create.ServiceGenerator;
import io.aion.ctl.create.ServiceGenerator.GeneratedService;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Generates a ready-to-run microservice from a template. Needs no running AION. */
@Command(
        name = "service",
        description = {
            "Creates a microservice that is ready to run: a folder NAME with code, a test, a Dockerfile and the"
                    + " client library. Adds an entry to the services.yml next to the folder. Overwrites nothing. If the entry can't be"
                    + " appended, prints the entry instead."
        })
public final class NewServiceCommand extends LocalCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the microservice in services.yml.")
    private String name = "";

    @Option(
            names = {"-l", "--lang"},
            paramLabel = "LANG",
            description = "Language: python, go, node or java. Required unless you use --template or --from.")
    private String language = "";

    @Option(
            names = {"-t", "--template"},
            paramLabel = "TEMPLATE",
            description = "Starter code. detector: detects objects in the frames of a camera, with your own model (in"
                    + " Python). cycle: sends a kanban at a fixed interval (in Java).")
    private String template = "";

    @Option(
            names = "--from",
            paramLabel = "READY-MADE",
            description =
                    "Copies the Python code of a built-in connector, such as mqtt, for you to edit. If NAME already uses"
                            + " that connector in services.yml, its settings are kept.")
    private String readyMade = "";

    @Option(
            names = "--in",
            paramLabel = "FOLDER",
            description =
                    "Folder that contains services.yml. The microservice is created there. Default: the current folder.")
    private Path parentFolder = Path.of(".");

    @Override
    public Integer call() {
        if (language.isEmpty() && template.isEmpty() && readyMade.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "Missing required option: '--lang=LANG'");
        }
        GeneratedService result = generate();
        env().printErr(result.folder() + " was created; to test it: "
                + result.folder().resolve("run").toAbsolutePath().normalize() + " --test");
        // The result lists the lines that the user must still add to services.yml, if any. The file may already list
        // this microservice as a built-in connector (a ready-made).
        if (result.linesToAdd().isEmpty()) {
            String runHint = ServiceGenerator.isInGitClone(env().variable("AION_CLIENTS"))
                    ? "enter this in AION's folder: make run SERVICES="
                    : "type: aion run ";
            env().printErr(result.file() + " has an entry for the new microservice; to run it, " + runHint
                    + result.file().toAbsolutePath().normalize());
        } else if (result.isAlreadyListed()) {
            env().printErr(result.file()
                    + " still starts the built-in connector. To start your copy, add this line to '" + name + "':");
            result.linesToAdd().forEach(env()::println);
            env().out().flush();
        } else {
            env().printErr(result.file()
                    + " was not changed: aionctl can add an entry only if 'microservices' is the last key and has one entry"
                    + " per line. Add this under 'microservices':");
            result.linesToAdd().forEach(line -> env().println("  " + line));
            env().out().flush();
        }
        return ExitCode.OK.code();
    }

    private GeneratedService generate() {
        try {
            String clientsDir = env().variable("AION_CLIENTS");
            return readyMade.isEmpty()
                    ? ServiceGenerator.generate(parentFolder.normalize(), name, language, template, clientsDir)
                    : ServiceGenerator.copy(parentFolder.normalize(), name, readyMade, language, template, clientsDir);
        } catch (IOException e) {
            throw CommandFailedException.refused("could not create the microservice: " + e);
        }
    }
}
