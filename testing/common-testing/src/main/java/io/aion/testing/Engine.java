package io.aion.testing;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Volume;
import io.aion.testing.Choice.NotOpen;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.dockerclient.DockerClientConfigUtils;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.utility.DockerImageName;

/**
 * Accesses the container engine through Testcontainers, whose variables ({@code TESTCONTAINERS_*}, {@code DOCKER_HOST})
 * apply. Checks images first, because Testcontainers retries a failing pull for two minutes.
 */
final class Engine {

    /** Allows for a slow network. If no registry is reachable, the engine fails sooner. */
    private static final long PULL_MINUTES = 5;

    /** Helper images that Testcontainers 2.0.5 starts. It has no API that returns their names. */
    private static final String RYUK_IMAGE = "testcontainers/ryuk:0.14.0";

    private static final String TINY_IMAGE = "alpine:3.17";

    private static final String NO_RYUK = "TESTCONTAINERS_RYUK_DISABLED";
    private static final String HOST = "TESTCONTAINERS_HOST_OVERRIDE";

    /** Caches the result of each pull: empty if it succeeded, otherwise the reason for the failure. */
    private static final Map<String, Optional<String>> PULL_RESULTS = new ConcurrentHashMap<>();

    private Engine() {}

    /**
     * Holds a client that, unlike the one of Testcontainers, does not start Ryuk. It is empty if no engine responds.
     */
    private static final class Client {
        static final Optional<DockerClient> CLIENT = find();

        private static Optional<DockerClient> find() {
            try {
                return Optional.of(DockerClientProviderStrategy.getClientForConfig(
                        DockerClientFactory.instance().getTransportConfig()));
            } catch (RuntimeException e) {
                return Optional.empty();
            }
        }
    }

    /**
     * Creates a container without starting it.
     *
     * @param images the images in order of preference. The first local image is used, or else the first that can be
     * pulled.
     */
    static GenericContainer<?> container(List<String> images) throws NotOpen {
        if (Client.CLIENT.isEmpty()) {
            throw new NotOpen("no container engine answers (Docker or Podman; DOCKER_HOST names it)");
        }
        String image = image(images);
        if (!Boolean.parseBoolean(System.getenv(NO_RYUK))) {
            requireImage(RYUK_IMAGE, "it ends the containers of a killed JVM; " + NO_RYUK + "=true does without it");
        }
        if (DockerClientConfigUtils.IN_A_CONTAINER && System.getenv(HOST) == null) {
            requireImage(TINY_IMAGE, "it finds the engine's address from inside a container; " + HOST + " names it");
        }
        return new GenericContainer<>(DockerImageName.parse(image));
    }

    /**
     * Starts the container. On failure, throws {@link NotOpen} with the container's log, so that the caller tries
     * another way.
     */
    static void start(GenericContainer<?> container) throws NotOpen {
        try {
            container.start();
        } catch (RuntimeException e) {
            String logs = container.getContainerId() == null
                    ? ""
                    : container.getLogs().strip();
            container.stop();
            throw new NotOpen("container of " + container.getDockerImageName() + " did not start: "
                    + rootCauseMessage(e)
                    + (logs.isEmpty() ? "" : "; its last lines: " + logs.substring(Math.max(0, logs.length() - 1000))));
        }
    }

    /** Kills the container with SIGKILL, unless it has exited. The container and its data remain. */
    static void kill(GenericContainer<?> container) {
        try {
            client().killContainerCmd(container.getContainerId()).exec();
        } catch (ConflictException e) {
            System.out.println("[test servers] container " + container.getContainerId() + " had ended by itself");
        }
    }

    /** Starts a killed container again. */
    static void restart(GenericContainer<?> container) {
        client().startContainerCmd(container.getContainerId()).exec();
    }

    /** Returns a port binding {@code host:container}. It is limited to loopback if the engine runs on this machine. */
    static String binding(int hostPort, int containerPort) {
        String host = DockerClientFactory.instance().dockerHostIpAddress();
        boolean local = host.equals("localhost") || host.equals("127.0.0.1");
        return (local ? "127.0.0.1:" : "") + hostPort + ":" + containerPort;
    }

    /** Creates a tmpfs volume and returns its name. */
    static String newVolume(int megabytes) throws NotOpen {
        String name = "aion-test-" + UUID.randomUUID();
        try {
            client().createVolumeCmd()
                    .withName(name)
                    .withDriver("local")
                    .withDriverOpts(Map.of("type", "tmpfs", "device", "tmpfs", "o", "size=" + megabytes + "m"))
                    .exec();
            return name;
        } catch (DockerException e) {
            throw new NotOpen("the container engine makes no volume in memory: " + e.getMessage());
        }
    }

    static void removeVolume(String name) {
        client().removeVolumeCmd(name).exec();
    }

    /** Mounts a volume in a container that has not started yet. */
    static void use(GenericContainer<?> container, String volume, String place) {
        container.withCreateContainerCmdModifier(command ->
                Objects.requireNonNull(command.getHostConfig()).withBinds(new Bind(volume, new Volume(place))));
    }

    private static void requireImage(String image, String why) throws NotOpen {
        Optional<String> missing = missing(image, true);
        if (missing.isPresent()) {
            throw new NotOpen(missing.get() + " (Testcontainers' own: " + why + ")");
        }
    }

    private static String image(List<String> images) throws NotOpen {
        for (String image : images) {
            if (missing(image, false).isEmpty()) {
                return image;
            }
        }
        String reason = "";
        for (String image : images) {
            Optional<String> missing = missing(image, true);
            if (missing.isEmpty()) {
                return image;
            }
            reason = missing.get();
        }
        throw new NotOpen(reason);
    }

    /**
     * Returns the reason why the image is unavailable, or empty if it is present. Pulls the image if that is allowed.
     */
    private static Optional<String> missing(String image, boolean pull) {
        try {
            client().inspectImageCmd(image).exec();
            return Optional.empty();
        } catch (NotFoundException e) {
            return pull
                    ? PULL_RESULTS.computeIfAbsent(image, Engine::pull)
                    : Optional.of("image " + image + " is not here");
        }
    }

    private static Optional<String> pull(String image) {
        System.out.println("[test servers] pulling " + image);
        String failed = "image " + image + " is not here and can't be pulled: ";
        try {
            boolean done = client().pullImageCmd(image).start().awaitCompletion(PULL_MINUTES, TimeUnit.MINUTES);
            return done ? Optional.empty() : Optional.of(failed + "not done after " + PULL_MINUTES + " minutes");
        } catch (DockerException e) {
            return Optional.of(failed + String.valueOf(e.getMessage()).strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(failed + "interrupted");
        }
    }

    private static DockerClient client() {
        return Client.CLIENT.orElseThrow();
    }

    private static String rootCauseMessage(Throwable thrown) {
        Throwable at = thrown;
        while (at.getCause() != null) {
            at = at.getCause();
        }
        return String.valueOf(at.getMessage());
    }
}
