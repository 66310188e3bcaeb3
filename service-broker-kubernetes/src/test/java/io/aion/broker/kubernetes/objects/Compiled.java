package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.runtime.Variables;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/** Compiles the settings of a microservice {@code camera} into Kubernetes objects. */
final class Compiled {

    static final PodSettings SETTINGS = settings(Map.of("10.96.0.7", List.of("rabbitmq")));
    private static final String URL = "amqp://ms:pw@rabbitmq:5672/prj";

    private Compiled() {}

    static PodSettings settings(Map<String, List<String>> hosts) {
        return new PodSettings(
                "prj",
                "edge-1",
                "/var/lib/aion/prj",
                "",
                false,
                false,
                "latonaio",
                "",
                "dockerhub",
                "nvidia.com/gpu",
                10,
                300,
                hosts);
    }

    /** Returns a file with one microservice. {@code keys} is the content of its YAML flow mapping. */
    static ServicesFile file(String name, String keys) {
        String yaml = "deviceName: cell-7\nmicroservices:\n  " + name + ": {" + keys + "}\n";
        return ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    static PodLaunch launch(String keys) {
        return launch(file("camera", keys), 1, SETTINGS);
    }

    static PodLaunch launch(ServicesFile file, int number, PodSettings settings) {
        Microservice service = file.microservices().values().iterator().next();
        try {
            Variables variables = Variables.of(
                    file,
                    service,
                    number,
                    new Variables.SharedInputs(
                            Map.of("AION_HOME", PodSettings.HOME, "KANBAN_ADDR", "aion-statuskanban:10000"),
                            file.deviceName(),
                            URL,
                            UnaryOperator.identity(),
                            Path.of("src/test/resources/kubernetes/secrets")));
            return new PodCompiler(settings, new byte[32])
                    .compile(file, service, number, variables, service.env().containsKey("NODE_OPTIONS"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static PodSpec pod(String keys) {
        return launch(keys).template().getSpec();
    }

    static Container container(String keys) {
        return pod(keys).getContainers().getFirst();
    }

    static Deployment deployment(PodLaunch launch) {
        return Workloads.deployment(launch, InstanceId.firstCopy(launch.service(), launch.number()), SETTINGS);
    }

    static Job job(PodLaunch launch, int run) {
        return Workloads.job(
                launch, InstanceId.firstCopy(launch.service(), launch.number()), run, OptionalInt.of(3), "prj");
    }
}
