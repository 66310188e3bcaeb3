package io.aion.broker.api;

import io.aion.broker.explain.Explainer;
import io.aion.broker.explain.Explanation;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Intervention;
import io.aion.broker.rabbit.NamedQueuesReconciler;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.reconciler.InstanceView;
import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.fleet.desired.DesiredFile;
import io.aion.services.Microservice;
import io.aion.spring.AionHome;
import io.aion.spring.ProblemException;
import io.aion.spring.ReadOnlyDisk;
import io.aion.spring.ResponseType;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the state, diagnostics and logs of microservices, and restarts their instances. */
@RestController
@RequestMapping("/api/services")
public final class ServiceController {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceController.class);
    /**
     * The maximum number of clients that follow logs, each on its own connection. A further client evicts the client
     * that has been idle longest.
     */
    private static final int MAX_FOLLOWERS = 16;
    /** The maximum number of log lines per request. */
    private static final int MAX_LINES = 10_000;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    /** The delay before the log of a pod that has printed nothing is opened again. */
    private static final Duration REOPEN_DELAY = Duration.ofSeconds(2);
    /** The idle time after which a follower is closed, because a disconnect is noticed only on a write. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(30);

    /** The maximum wait for the reconciler. aionctl times out after 10 s. */
    private static final Duration RECONCILER_TIMEOUT = Duration.ofSeconds(8);

    private final DesiredFile file;
    private final InstanceReconciler reconciler;
    private final InstanceRuntime runtime;
    private final ShownInstances shownInstances;
    private final Explainer explainer;
    private final TopologyReconciler topology;
    private final NamedQueuesReconciler namedQueues;
    private final LogFollowers followers = new LogFollowers(MAX_FOLLOWERS, System::nanoTime);
    /** Followed logs end when it closes, so that they do not delay the shutdown. */
    private final ConfigurableApplicationContext context;

    private final AionHome home;

    public ServiceController(
            DesiredFile file,
            InstanceReconciler reconciler,
            InstanceRuntime runtime,
            ShownInstances shownInstances,
            Explainer explainer,
            TopologyReconciler topology,
            NamedQueuesReconciler namedQueues,
            AionHome home,
            ConfigurableApplicationContext context) {
        this.context = context;
        this.home = home;
        this.file = file;
        this.reconciler = reconciler;
        this.runtime = runtime;
        this.shownInstances = shownInstances;
        this.explainer = explainer;
        this.topology = topology;
        this.namedQueues = namedQueues;
    }

    /** Returns all microservices with their instances. */
    @GetMapping
    public List<ServiceView> services() {
        String diskProblem = ReadOnlyDisk.findProblem(home.root());
        String alarm = !diskProblem.isEmpty() ? diskProblem : topology.status().alarm();
        return ServiceView.of(
                file.current(),
                namedQueues::outputsOf,
                shownInstances.views().stream()
                        .map(instance ->
                                alarm.isEmpty() || !isAffectedByAlarm(instance) ? instance : instance.withReason(alarm))
                        .toList());
    }

    /** Returns whether a read-only disk or a RabbitMQ resource alarm would block the instance's kanban (messages). */
    private boolean isAffectedByAlarm(InstanceView instance) {
        return (instance.state().equals("running") || instance.state().equals("waiting"))
                && file.current().hasMicroservice(instance.name(), Microservice::hasQueue);
    }

    /** Returns one microservice with its instances. */
    @GetMapping("/{name}")
    public ServiceView service(@PathVariable String name) {
        return services().stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow(() -> notFound(name));
    }

    /** Explains why the instances of a microservice are not running, and what to do about it. */
    @GetMapping("/{name}/explain")
    public Explanation explain(@PathVariable String name) {
        return explainer
                .explain(name)
                .orElseGet(() -> new Explanation(service(name).name(), List.of()));
    }

    /**
     * Restarts the instances of a microservice, skipping any backoff. Returns their states as soon as they have been
     * asked to stop.
     *
     * @param number the instance to restart; absent for all
     */
    @PostMapping("/{name}/restart")
    public ServiceView restart(@PathVariable String name, @RequestParam(required = false) @Nullable Integer number)
            throws InterruptedException {
        int scale = file.current().microservice(name).map(Microservice::scale).orElseThrow(() -> notFound(name));
        if (isRule(name)) {
            throw ProblemException.conflict(name + " is a rule that runs inside AION, and has no process to restart");
        }
        if (number != null && (number < 1 || number > scale)) {
            throw ProblemException.notFound(
                    "the instances of " + name + " are numbered 1 to " + scale + ", not " + number);
        }
        List<InstanceNumber> numbers = IntStream.rangeClosed(1, scale)
                .filter(candidate -> number == null || number == candidate)
                .mapToObj(candidate -> new InstanceNumber(name, candidate))
                .toList();
        awaitReconciler(reconciler.intervene(numbers, Intervention.RESTART));
        return service(name);
    }

    /** Waits until the reconciler has carried out a request. Responds with 503 if that fails or times out. */
    static void awaitReconciler(Future<Void> request) throws InterruptedException {
        try {
            request.get(RECONCILER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            request.cancel(false);
            throw ProblemException.unavailable(
                    "the request failed or timed out in the service broker. Check the instance's state with"
                            + " 'aionctl get services', then try again");
        }
    }

    /** Returns whether the microservice is a rule, which runs inside AION and has no process of its own. */
    private boolean isRule(String name) {
        return file.current().hasMicroservice(name, Microservice::isRule);
    }

    private ProblemException notFound(String name) {
        return ProblemException.notFound(
                "services.yml has no microservice " + name + file.current().suggestionFor(name));
    }

    /**
     * Returns the last lines that an instance printed. With {@code follow}, it streams new lines until the client
     * disconnects. An instance that has not run yet can be followed too, because it may be waiting for its first
     * kanban.
     */
    @GetMapping("/{name}/{number}/log")
    @ResponseType(mediaType = "text/plain")
    public void log(
            @PathVariable String name,
            @PathVariable int number,
            @RequestParam(defaultValue = "100") int lines,
            @RequestParam(defaultValue = "false") boolean follow,
            HttpServletResponse response)
            throws IOException, InterruptedException {
        validateLogRequest(number, lines);
        if (isRule(name)) {
            throw ProblemException.notFound(
                    name
                            + " is a rule that runs inside AION, and has no log output; 'aionctl dead list' shows the kanban that the rule rejected");
        }
        Optional<? extends InstanceLog> log = reconciler.log(InstanceId.firstCopy(name, number));
        if (log.isEmpty() && !(follow && instanceExists(name, number))) {
            throw ProblemException.notFound("there is no log output for " + name + " instance " + number
                    + (instanceExists(name, number) ? ": it has not run yet" : ""));
        }
        response.setContentType("text/plain;charset=UTF-8");
        OutputStream out = response.getOutputStream();
        if (!follow) {
            out.write(log.orElseThrow().lastLines(lines).getBytes(StandardCharsets.UTF_8));
            return;
        }
        try (LogFollowers.Follower follower = followers.register()) {
            // Send the headers now, so that the client does not time out.
            out.flush();
            follow(name, number, log.map(InstanceLog::sourceId), lines, out, follower);
        }
    }

    /** Returns the last lines of an instance's most recently ended run. */
    @GetMapping("/{name}/{number}/log/previous")
    @ResponseType(mediaType = "text/plain")
    public void previous(
            @PathVariable String name,
            @PathVariable int number,
            @RequestParam(defaultValue = "100") int lines,
            HttpServletResponse response)
            throws IOException {
        validateLogRequest(number, lines);
        String text = runtime.previousLog(InstanceId.firstCopy(name, number), lines)
                .orElseThrow(() -> ProblemException.notFound(name + " instance " + number + " has no previous run"));
        response.setContentType("text/plain;charset=UTF-8");
        response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void validateLogRequest(int number, int lines) {
        if (lines < 0 || lines > MAX_LINES) {
            throw ProblemException.badRequest("lines must be a number from 0 to " + MAX_LINES);
        }
        if (number < 1) {
            throw ProblemException.badRequest("instance numbers start at 1, not at " + number);
        }
    }

    private boolean instanceExists(String name, int number) {
        // Check services.yml too, because right after startup the instances are not known yet.
        return file.current().hasMicroservice(name, microservice -> number <= microservice.scale())
                || services().stream()
                        .filter(service -> service.name().equals(name))
                        .flatMap(service -> service.instances().stream())
                        .anyMatch(instance -> instance.number() == number);
    }

    private boolean shouldKeepFollowing(LogFollowers.Follower follower) {
        return !context.isClosed() && !follower.isClosed() && follower.idleNanos() < IDLE_TIMEOUT.toNanos();
    }

    /**
     * Follows the log across runs. A pod's log ends with the pod, and the next kanban starts a new pod.
     *
     * @param initialSource the log source that existed when the request arrived; {@code lines} applies only to this
     *     source, and later sources start with up to {@link #MAX_LINES} lines
     */
    private void follow(
            String name,
            int number,
            Optional<String> initialSource,
            int lines,
            OutputStream out,
            LogFollowers.Follower follower)
            throws IOException, InterruptedException {
        Optional<String> lastSource = Optional.empty();
        while (shouldKeepFollowing(follower)) {
            Optional<? extends InstanceLog> log = reconciler.log(InstanceId.firstCopy(name, number));
            Optional<String> source = log.map(InstanceLog::sourceId);
            Duration delay = POLL_INTERVAL;
            if (log.isPresent() && !source.equals(lastSource)) {
                boolean hadOutput = follow(log.get(), source.equals(initialSource) ? lines : MAX_LINES, out, follower);
                lastSource = hadOutput ? source : lastSource;
                delay = hadOutput ? POLL_INTERVAL : REOPEN_DELAY;
            }
            Thread.sleep(delay);
        }
    }

    /**
     * Follows one log until it ends, and returns whether it had any output. A log without output may belong to a
     * container that has not started yet.
     */
    private boolean follow(InstanceLog log, int lines, OutputStream out, LogFollowers.Follower follower)
            throws IOException, InterruptedException {
        boolean hadOutput = false;
        try (InstanceLog.LogFollower tail = log.follow(lines)) {
            while (shouldKeepFollowing(follower) && !tail.hasEnded()) {
                if (tail.copyTo(out)) {
                    out.flush();
                    follower.markWritten();
                    hadOutput = true;
                }
                Thread.sleep(POLL_INTERVAL);
            }
            return hadOutput;
        } catch (UncheckedIOException e) {
            LOG.debug("the instance's output is not available for streaming yet", e);
            return hadOutput;
        }
    }
}
