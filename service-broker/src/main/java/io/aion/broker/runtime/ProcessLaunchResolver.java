package io.aion.broker.runtime;

import io.aion.broker.instances.Launchable;
import io.aion.services.Fault;
import io.aion.services.HostVariables;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.VariableExpansion;
import io.aion.services.split.SplitFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves the working directory, command and environment of a local process.
 *
 * <ul>
 *   <li>The working directory is {@code <home>/<position>/<directoryPath>}. It is created if necessary.
 *   <li>A program without a slash is looked up in {@code PATH}. A relative path is looked up in the working directory,
 *     in {@code AION_SERVICES_DIR}, and then beside the working directory, which finds {@code camera/run} in a sibling
 *     folder {@code camera}.
 *   <li>The default command is the file {@code run} in the working directory. A built-in connector always uses the
 *     {@code run} in the connectors' folder.
 *   <li>The host {@code rabbitmq} exists only on Kubernetes, so in {@code RABBITMQ_URL} it is replaced by this device's
 *     RabbitMQ.
 *   <li>With {@code traced: yes}, the output queues in the environment are replaced by bridges, which are queues that
 *     forward and log each message ({@link LaunchSettings#overrides}).
 *   <li>{@code $(NAME)} in commands and values is expanded from the environment.
 *   <li>On a worker, folders fetched from the master replace the local ones ({@link FetchedFolders}).
 * </ul>
 */
public final class ProcessLaunchResolver implements LaunchResolver {

    /** The folder of the built-in connectors in the Debian package. */
    public static final String READY_MADE_DIR = "/usr/lib/aion/microservices";

    private final LaunchSettings settings;
    /** The script {@code run}, which starts any built-in connector (a "ready-made"). */
    private final Path connectorScript;

    private final Map<String, String> baseVariables;

    /**
     * Creates a resolver that reads secrets from {@code <home>/secrets}.
     *
     * @param readyMadeDir the folder {@code microservices} of AION's checkout or package
     */
    public ProcessLaunchResolver(LaunchSettings settings, Path readyMadeDir) {
        this.settings = settings;
        this.connectorScript = readyMadeDir.toAbsolutePath().resolve("run");
        Map<String, String> allVariables = new LinkedHashMap<>(settings.baseVariables());
        allVariables.put("AION_HOME", settings.home().toString());
        allVariables.put("AION_SERVICES_DIR", settings.servicesDir().toString());
        this.baseVariables = allVariables;
    }

    @Override
    public ResolvedLaunch resolve(ServicesFile file, Microservice service, int instanceNumber) {
        String queue = Variables.inputQueue(service, instanceNumber);
        String device = settings.effectiveDeviceName(file);
        String targetNode = service.targetNode();
        if (!targetNode.isEmpty() && !targetNode.equals(device)) {
            return ResolvedLaunch.notReady(
                    new Launchable.Elsewhere("its targetNode is " + targetNode + ", but this node is " + device),
                    queue);
        }
        Optional<String> url = settings.rabbitmqUrl().get();
        if (url.isEmpty()) {
            return ResolvedLaunch.notReady(
                    new Launchable.NotYet("AION has not created the RabbitMQ user for microservices yet"), queue);
        }
        if (service.builtInConnector().isPresent() && !Files.isRegularFile(connectorScript)) {
            return ResolvedLaunch.notReady(
                    new Launchable.Invalid(
                            "it is a built-in connector, but " + connectorScript
                                    + " does not exist; set aion.service-broker.ready-made-dir to the 'microservices' folder of the AION installation"),
                    queue);
        }
        Path localDirectory = settings.home()
                .resolve(service.position().folder())
                .resolve(service.directoryPath())
                .normalize();
        try {
            FetchedFolders fetchedFolders = FetchedFolders.of(file, service, settings);
            Path directory = fetchedFolders.redirect(localDirectory);
            Variables resolved = fetchedFolders.redirect(
                    service, settings.withOverrides(service, instanceNumber, variables(file, service, instanceNumber)));
            Variables variables =
                    NodePreload.isNeeded(service) ? NodePreload.install(resolved, settings.home()) : resolved;
            return resolveCommand(service, directory, variables.values())
                    .map(command -> ResolvedLaunch.ready(
                            buildLaunch(command, localDirectory, fetchedFolders, variables, queue, service)))
                    .orElseGet(() -> ResolvedLaunch.notReady(
                            new Launchable.NoCommand("it has no command in services.yml, and the default start script "
                                    + directory.resolve("run") + " does not exist"),
                            queue));
        } catch (IOException e) {
            return ResolvedLaunch.notReady(new Launchable.Invalid(String.valueOf(e.getMessage())), queue);
        }
    }

    @Override
    public List<Fault> warnings(SplitFile splitFile) {
        return splitFile.masterFile().orElseThrow().microservices().values().stream()
                .filter(service -> !service.isRule())
                .flatMap(service -> CyclePriority.findWarning(service, CyclePriority::isAllowed).stream())
                .toList();
    }

    @Override
    public Variables variables(ServicesFile file, Microservice service, int instanceNumber) throws IOException {
        String url = settings.rabbitmqUrl().get().orElse("");
        Map<String, String> sharedVariables = new LinkedHashMap<>(baseVariables);
        // For each microservice that this one refers to, set the variable with its host. All of them run on this
        // machine.
        HostVariables.referencedBy(file, service)
                .forEach(other -> sharedVariables.put(HostVariables.nameFor(other.name()), "127.0.0.1"));
        return Variables.of(
                file,
                service,
                instanceNumber,
                new Variables.SharedInputs(
                        sharedVariables,
                        settings.effectiveDeviceName(file),
                        url,
                        configuredUrl -> RabbitHost.localize(configuredUrl, url),
                        settings.home().resolve("secrets")));
    }

    private Optional<List<String>> resolveCommand(
            Microservice service, Path directory, Map<String, String> environment) {
        if (service.builtInConnector().isPresent()) {
            return Optional.of(List.of(
                    connectorScript.toString(), service.builtInConnector().get()));
        }
        if (service.command().isEmpty()) {
            Path runScript = directory.resolve("run");
            return Files.isRegularFile(runScript) ? Optional.of(List.of(runScript.toString())) : Optional.empty();
        }
        List<String> command = new ArrayList<>();
        service.command().forEach(part -> command.add(VariableExpansion.expand(part, environment)));
        return Optional.of(command);
    }

    /**
     * Builds the launch with the first candidate path at which the program exists. If there is no such path, the launch
     * uses the first candidate, and lists all candidates for the error message.
     */
    private ProcessLaunch buildLaunch(
            List<String> configuredCommand,
            Path localDirectory,
            FetchedFolders fetchedFolders,
            Variables variables,
            String queue,
            Microservice service) {
        Path directory = fetchedFolders.redirect(localDirectory);
        List<Path> candidates = programCandidates(configuredCommand.getFirst(), localDirectory, fetchedFolders);
        Optional<Path> existingProgram =
                candidates.stream().filter(Files::exists).findFirst();
        List<String> command = new ArrayList<>(
                configuredCommand.stream().map(fetchedFolders::redirect).toList());
        existingProgram
                .or(() -> candidates.stream().findFirst())
                .ifPresent(program -> command.set(0, program.toString()));
        return new ProcessLaunch(
                command,
                directory,
                variables.values(),
                queue,
                variables.secrets(),
                existingProgram.isPresent() ? List.of() : candidates,
                service.stopTimeout());
    }

    /**
     * Returns the candidate locations of a program with a relative path, in search order, or an empty list for other
     * programs.
     */
    private List<Path> programCandidates(String program, Path directory, FetchedFolders fetchedFolders) {
        if (!program.contains("/") || program.startsWith("/")) {
            return List.of();
        }
        List<Path> localPaths = Stream.of(
                        directory.resolve(program),
                        settings.servicesDir().resolve(program),
                        directory.resolveSibling(program))
                .map(Path::normalize)
                .toList();
        // On a worker, search the folders fetched from the master first. The local folders follow, because an
        // environment such as .venv may have been installed there.
        return Stream.concat(localPaths.stream().map(fetchedFolders::redirect), localPaths.stream())
                .distinct()
                .toList();
    }
}
