package io.aion.broker.kubernetes;

import io.aion.broker.instances.Launchable;
import io.aion.broker.kubernetes.objects.ObjectNames;
import io.aion.broker.kubernetes.objects.PodCompiler;
import io.aion.broker.kubernetes.objects.PodSettings;
import io.aion.broker.kubernetes.objects.PodWarnings;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.LaunchSettings;
import io.aion.broker.runtime.ResolvedLaunch;
import io.aion.broker.runtime.Variables;
import io.aion.services.Fault;
import io.aion.services.HostVariables;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ServicesFile;
import io.aion.services.split.SplitFile;
import io.aion.spring.CreateOnceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Resolves the microservices of services.yml to pod definitions, including their secrets and RabbitMQ credentials. */
public final class PodLaunchResolver implements LaunchResolver {

    private static final int KEY_BYTES = 32;

    private final LaunchSettings settings;
    private final PodSettings podSettings;
    private final PodCompiler compiler;
    private final Supplier<Optional<String>> notReadyReason;
    private final Predicate<Microservice> needsPreload;

    /**
     * Creates a resolver. Pod definitions are compared by a keyed hash, their fingerprint. The key is stored in AION's
     * home, so that the next service broker recognizes the existing pods.
     *
     * @param notReadyReason supplies why no instance can be started yet, or empty if the runtime is ready
     * @param needsPreload tells whether the pods of a microservice get the script for an old Node.js client
     */
    public PodLaunchResolver(
            LaunchSettings settings,
            PodSettings podSettings,
            Supplier<Optional<String>> notReadyReason,
            Predicate<Microservice> needsPreload)
            throws IOException {
        this.settings = settings;
        this.podSettings = podSettings;
        this.compiler = new PodCompiler(podSettings, fingerprintKey(settings.home()));
        this.notReadyReason = notReadyReason;
        this.needsPreload = needsPreload;
    }

    @Override
    public ResolvedLaunch resolve(ServicesFile file, Microservice service, int instanceNumber) {
        String queue = Variables.inputQueue(service, instanceNumber);
        Optional<String> error = PodCompiler.findError(service);
        if (error.isPresent()) {
            return ResolvedLaunch.notReady(new Launchable.Invalid(error.get()), queue);
        }
        Optional<String> reason = notReadyReason.get();
        if (reason.isPresent()) {
            return ResolvedLaunch.notReady(new Launchable.NotYet(reason.get()), queue);
        }
        Optional<String> url = settings.rabbitmqUrl().get();
        if (url.isEmpty()) {
            return ResolvedLaunch.notReady(
                    new Launchable.NotYet("AION has not created the RabbitMQ user for microservices yet"), queue);
        }
        try {
            return ResolvedLaunch.ready(compiler.compile(
                    file,
                    service,
                    instanceNumber,
                    settings.withOverrides(service, instanceNumber, variables(file, service, instanceNumber)),
                    needsPreload.test(service)));
        } catch (IOException e) {
            return ResolvedLaunch.notReady(new Launchable.Invalid(String.valueOf(e.getMessage())), queue);
        }
    }

    /**
     * Returns the environment of an instance. The host name {@code rabbitmq} resolves in every AION namespace, so it is
     * not rewritten.
     */
    @Override
    public Variables variables(ServicesFile file, Microservice service, int instanceNumber) throws IOException {
        Map<String, String> environment = new LinkedHashMap<>(settings.baseVariables());
        environment.put("AION_HOME", PodSettings.HOME);
        HostVariables.referencedBy(file, service)
                .forEach(other ->
                        environment.put(HostVariables.nameFor(other.name()), ObjectNames.service(other.name(), 1)));
        // Leave AION_SERVICES_DIR unset while an SQLite file exists at its legacy location (see legacyDatabase). The
        // variable then stays unexpanded in the database's path, which keeps pointing to that file.
        if (NamedFiles.isMountNeeded(service)
                && legacyDatabase(settings.home(), service, instanceNumber).isEmpty()) {
            environment.put(NamedFiles.DIR_VARIABLE, PodSettings.SERVICES_DIR);
        }
        return Variables.of(
                file,
                service,
                instanceNumber,
                new Variables.SharedInputs(
                        environment,
                        settings.effectiveDeviceName(file),
                        settings.rabbitmqUrl().get().orElse(""),
                        UnaryOperator.identity(),
                        settings.home().resolve("secrets")));
    }

    @Override
    public List<Fault> warnings(SplitFile splitFile) {
        ServicesFile file = splitFile.masterFile().orElseThrow();
        List<Fault> warnings = new ArrayList<>();
        for (Microservice service : file.microservices().values()) {
            warnings.addAll(PodWarnings.of(file, service, podSettings));
            legacyDatabase(settings.home(), service, 1)
                    .ifPresent(path -> warnings.add(PodWarnings.warning(
                            service,
                            "keeps using its existing SQLite database " + podSettings.nodeHome() + "/" + path
                                    + ", which no other microservice can access",
                            "to share the database, stop AION and move the files in the database's folder to "
                                    + podSettings.nodeHome() + "/config")));
        }
        splitFile
                .workerParts()
                .values()
                .forEach(part -> warnings.addAll(PodWarnings.ofWorker(part.file(), podSettings)));
        // Worker devices of one group run the same microservices, and would repeat the same warnings.
        return warnings.stream().distinct().toList();
    }

    /**
     * Finds an SQLite file at its legacy location. Earlier versions did not expand {@code $(AION_SERVICES_DIR)}, so the
     * {@code sql} connector created its file in a folder with that literal name. That file stays in use until the user
     * moves it.
     *
     * @return the path relative to AION's home, or empty if there is no such file
     */
    private static Optional<String> legacyDatabase(Path home, Microservice service, int instanceNumber) {
        return service.expandableTexts()
                .filter(text -> text.startsWith("sqlite:$(" + NamedFiles.DIR_VARIABLE + ")"))
                .map(url -> "Data/" + service.name() + "_" + instanceNumber + "/" + url.substring("sqlite:".length()))
                .filter(path -> Files.isRegularFile(home.resolve(path)))
                .findFirst();
    }

    private static byte[] fingerprintKey(Path home) throws IOException {
        byte[] newKey = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(newKey);
        return CreateOnceFile.readOrCreate(home.resolve("fingerprint-key"), newKey);
    }
}
