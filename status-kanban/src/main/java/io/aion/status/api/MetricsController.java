package io.aion.status.api;

import io.aion.spring.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves this device's metrics in Prometheus's text format, so that its master can pass them on. Programs push their
 * metrics here, because most have no web server. Pushed metrics stay only in memory.
 */
@RestController
public final class MetricsController {

    /** Four of the Spring starter's intervals. Older values must not pass for current ones. */
    private static final long EXPIRY_NANOS = Duration.ofMinutes(1).toNanos();

    private record Pushed(String text, long atNanos) {}

    private final Map<String, Pushed> byInstance = new TreeMap<>();
    private final Supplier<String> ownMetrics;
    private final LongSupplier nanoClock;

    public MetricsController(Supplier<String> ownMetrics, LongSupplier nanoClock) {
        this.ownMetrics = ownMetrics;
        this.nanoClock = nanoClock;
    }

    /** Lists the instances that have pushed metrics in the last minute, each as {@code SERVICE_NUMBER}. */
    @GetMapping("/api/metrics")
    public synchronized List<String> instances() {
        byInstance.values().removeIf(pushed -> nanoClock.getAsLong() - pushed.atNanos() > EXPIRY_NANOS);
        return List.copyOf(byInstance.keySet());
    }

    /** Returns the metrics of an instance, or AION's own for the name {@code aion}. */
    @GetMapping(path = "/api/metrics/{source}", produces = "text/plain;charset=UTF-8")
    public synchronized String metrics(@PathVariable String source) {
        if (!source.equals("aion") && !instances().contains(source)) {
            throw ProblemException.notFound(source + " has pushed no metrics in the last minute");
        }
        return byInstance.get(source) instanceof Pushed pushed ? pushed.text() : ownMetrics.get();
    }

    /** Replaces the metrics of an instance. This call needs no token on the device itself. */
    @PutMapping("/api/metrics/{source}")
    public synchronized void push(@PathVariable String source, @RequestBody String text) {
        byInstance.remove(source);
        if (text.length() > 256 << 10 || instances().size() >= 32 || !source.matches("[^/]{1,100}_\\d{1,4}")) {
            throw ProblemException.badRequest("AION keeps 256 KiB for each of 32 instances, named SERVICE_NUMBER");
        }
        byInstance.put(source, new Pushed(text, nanoClock.getAsLong()));
    }
}
