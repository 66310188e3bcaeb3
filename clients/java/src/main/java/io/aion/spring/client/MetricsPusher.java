package io.aion.spring.client;

import io.aion.client.InstanceEnvironment;
import io.aion.messaging.connection.UriText;
import io.aion.threads.Threads;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/** Pushes the application's Prometheus metrics to AION, so that a master can serve them without a web server here. */
record MetricsPusher(MeterRegistry registry, Method scrape, URI url) {

    /**
     * Pushes until the registry is closed, if it is a Prometheus registry. Micrometer has two such classes, so they are
     * called by reflection. The copies of a {@code multiple} instance push nothing: they would overwrite each other.
     */
    static void start(MeterRegistry registry, InstanceEnvironment instance) {
        Method scrape = ClassUtils.getMethodIfAvailable(registry.getClass(), "scrape", new Class<?>[0]);
        if (scrape != null && !instance.kanbanUrl().isEmpty() && !instance.multiple()) {
            String source = UriText.encode(instance.service() + "_" + instance.number());
            URI url = URI.create(instance.kanbanUrl() + "/api/metrics/" + source);
            Threads.start("metrics", () -> Threads.runUntilInterrupted(new MetricsPusher(registry, scrape, url)::run));
        }
    }

    private void run() throws InterruptedException {
        while (!registry.isClosed()) {
            // AION 0.2.0 refuses each push, and records that in its audit log.
            Thread.sleep(push() / 100 == 4 ? 900_000 : 15_000);
        }
    }

    /** Returns the HTTP status, or 0 if the metrics did not reach AION. */
    private int push() {
        try {
            HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(10_000);
            http.setRequestMethod("PUT");
            http.setRequestProperty("Content-Type", "text/plain;charset=UTF-8");
            http.setDoOutput(true);
            http.getOutputStream().write(String.valueOf(scrape.invoke(registry)).getBytes(StandardCharsets.UTF_8));
            if (http.getResponseCode() / 100 == 4) {
                LoggerFactory.getLogger(getClass()).warn("AION refused the metrics: it is too old, or has no space");
            }
            return http.getResponseCode();
        } catch (IOException | ReflectiveOperationException e) {
            return 0;
        }
    }
}
