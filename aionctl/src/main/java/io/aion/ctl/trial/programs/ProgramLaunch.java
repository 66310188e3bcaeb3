package io.aion.ctl.trial.programs;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.services.HostVariables;
import io.aion.services.Masker;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.Secrets;
import io.aion.services.ServicesFile;
import io.aion.services.VariableExpansion;
import io.aion.topology.Names;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Starts one instance of a program in a {@link Sandbox}. The program's environment resembles a device's, but the
 * variables for AION's home, RabbitMQ and Redis point to the sandbox. Other addresses in services.yml, and the secrets,
 * are the real ones.
 */
record ProgramLaunch(Env env, ServicesFile servicesFile, Path servicesDir, Microservice service, int instanceNumber) {

    private static final Pattern SECRET_REFERENCE = Pattern.compile("\\$\\{secret:([A-Za-z0-9._-]+)}");
    private static final Pattern INHERITED_VARIABLES = Pattern.compile(
            "PATH|HOME|USER|LOGNAME|SHELL|LANG|LANGUAGE|LC_.*|TZ|TMPDIR|JAVA_HOME|LD_LIBRARY_PATH|SSL_CERT_.*");

    String instanceName() {
        return Names.instanceName(service.name(), instanceNumber);
    }

    String queue() {
        return Names.beforeQueue(service.name(), instanceNumber);
    }

    /** Returns the output exchange. Each instance has its own, which keeps their outputs apart. */
    String exchange() {
        return Names.afterExchange(instanceName());
    }

    String device() {
        return servicesFile.deviceName().isEmpty() ? "trial" : servicesFile.deviceName();
    }

    Path logFile(Sandbox sandbox) {
        return sandbox.home().resolve(instanceName() + ".log");
    }

    /** Returns the file with the handler's state and timers. It exists only once the handler has used them. */
    Path journalFile(Sandbox sandbox) {
        return sandbox.home()
                .resolve("Data")
                .resolve(service.name() + "_" + instanceNumber)
                .resolve(".state/journal");
    }

    /** Starts the program in a new session, so that its child processes can be stopped with it. */
    Process start(Sandbox sandbox) throws IOException {
        Path workingDirectory = workingDirectory(sandbox);
        Map<String, String> variables = environmentVariables(sandbox);
        List<String> command = new ArrayList<>();
        // A built-in connector starts through AION's launcher. Other programs use their command, or else ./run.
        service.builtInConnector()
                .map(name -> List.of(
                        env.variable("AION_SCRIPTS") + "/../microservices/run",
                        "--trial",
                        name,
                        realHome().toAbsolutePath() + "/ready-made"))
                .orElse(service.command().isEmpty() ? List.of("./run") : service.command())
                .forEach(part -> command.add(VariableExpansion.expand(part, variables)));
        String executable = command.getFirst();
        // A relative executable may be in the working directory, next to services.yml, or next to the working
        // directory.
        if (executable.contains("/")) {
            Stream.of(
                            workingDirectory.resolve(executable),
                            servicesDir.resolve(executable),
                            workingDirectory.resolveSibling(executable))
                    .filter(Files::exists)
                    .findFirst()
                    .ifPresent(found -> command.set(0, found.normalize().toString()));
        }
        // The bash wrapper waits for the newline below, which is sent once the process is registered with the sandbox.
        // Otherwise killing aionctl could orphan the process.
        command.addAll(0, List.of("setsid", "/bin/bash", "-c", "read -r && exec \"$@\" </dev/null", "aionctl"));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectOutput(logFile(sandbox).toFile())
                .redirectErrorStream(true);
        if (service.builtInConnector().isPresent()) {
            // A connector may have to install packages, so it inherits the user's pip and proxy settings.
            builder.environment()
                    .keySet()
                    .removeIf(name -> name.startsWith("AION_") && !name.equals("AION_READY_MADE_HOME"));
        } else {
            builder.environment()
                    .keySet()
                    .removeIf(INHERITED_VARIABLES.asMatchPredicate().negate());
        }
        // As on a device, Java programs use AION's own Java runtime.
        Path javaHome = Path.of(System.getProperty("java.home"));
        builder.environment().put("JAVA_HOME", javaHome.toString());
        builder.environment().merge("PATH", javaHome + "/bin", (path, bin) -> bin + ":" + path);
        builder.environment().putAll(variables);
        Files.createDirectories(sandbox.home().resolve("Data").resolve(service.name() + "_" + instanceNumber));
        Process process = builder.start();
        sandbox.register(process);
        try (OutputStream input = process.getOutputStream()) {
            input.write('\n');
        }
        return process;
    }

    /** Returns the working directory. Prefers a program next to services.yml to one installed in the real AION_HOME. */
    private Path workingDirectory(Sandbox sandbox) throws IOException {
        Path relative = Path.of(service.position().folder(), service.directoryPath());
        Path local = sandbox.home().resolve(relative);
        Path installed = realHome().resolve(relative);
        return !Files.isDirectory(local) && Files.isDirectory(installed) ? installed : Files.createDirectories(local);
    }

    private Map<String, String> environmentVariables(Sandbox sandbox) {
        Map<String, String> variables = new HashMap<>(sandbox.variables());
        variables.put("AION_TRIAL", "true");
        variables.put("AION_SERVICES_DIR", servicesDir.toString());
        HostVariables.referencedBy(servicesFile, service)
                .forEach(neighbour -> variables.put(HostVariables.nameFor(neighbour.name()), "127.0.0.1"));
        variables.put("DEVICE_NAME", device());
        variables.put("SERVICE_NAME", service.name());
        variables.put("MS_NUMBER", Integer.toString(instanceNumber));
        variables.put("MSNUMBER", Integer.toString(instanceNumber));
        variables.put("AION_SCALE", Integer.toString(service.scale()));
        variables.put("AION_QUEUE", queue());
        variables.put("AION_EXCHANGE", exchange());
        variables.put("DEBUG", Boolean.toString(servicesFile.debug()));
        servicesFile.timeZone().ifPresent(zone -> variables.put(ServicesFile.TIME_ZONE_VARIABLE, zone.getId()));
        service.env().forEach((name, value) -> variables.put(name, expand(value, variables)));
        service.readyMade().ifPresent(readyMade -> {
            Map<String, String> settings = new HashMap<>();
            readyMade.scalarValues().forEach((path, value) -> settings.put(path, expand(value, variables)));
            variables.put(ReadyMade.SETTINGS_VARIABLE, readyMade.toJson(settings));
        });
        // Set the sandbox's variables again, because `env` in services.yml may have pointed them to the real servers.
        variables.putAll(sandbox.variables());
        return variables;
    }

    /** Returns a masker for the secrets that the program receives. */
    Masker masker() {
        Map<String, String> settings = new HashMap<>(service.env());
        settings.putAll(service.scalarSettings());
        List<String> substituted = SECRET_REFERENCE
                .matcher(String.join("\n", settings.values()))
                .results()
                .map(match -> readSecret(match.group(1)))
                .toList();
        return new Masker(Secrets.findValues(settings, substituted));
    }

    private String expand(String text, Map<String, String> variables) {
        return SECRET_REFERENCE
                .matcher(VariableExpansion.expand(text, variables))
                .replaceAll(match -> Matcher.quoteReplacement(readSecret(match.group(1))));
    }

    private String readSecret(String name) {
        Path path = realHome().resolve("secrets").resolve(name);
        try {
            return Files.readString(path).replaceFirst("\r?\n\\z", "");
        } catch (IOException e) {
            throw CommandFailedException.refused(service.name() + " needs the secret '" + name + "', but " + path
                    + " can't be read. Write the secret to that file");
        }
    }

    /** Returns the AION_HOME of the live installation, rather than that of the sandbox. */
    private Path realHome() {
        return Path.of(env.variable("AION_HOME").isEmpty() ? "/var/lib/aion" : env.variable("AION_HOME"));
    }
}
