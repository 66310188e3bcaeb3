package io.aion.fleet.help;

import io.aion.spring.SecretFiles;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Periodically calls an external monitor, which alerts the operator when the calls stop. Times are milliseconds since
 * startup.
 */
final class Heartbeat {

    private static final long INTERVAL_MS = Duration.ofMinutes(2).toMillis();
    private static final long RETRY_DELAY_MS = Duration.ofSeconds(30).toMillis();
    private static final int TIMEOUT_MS = 10_000;

    private final SecretFiles secrets;
    private volatile @Nullable HeartbeatProxy proxy;
    private String lastUrl = "";
    private long dueAt;
    private volatile String failure = "";

    Heartbeat(SecretFiles secrets) {
        this.secrets = secrets;
    }

    void useProxy(HeartbeatProxy httpProxy) {
        proxy = httpProxy;
    }

    /** Calls the URL if a call is due or the URL has changed. An empty URL disables the heartbeat. */
    void sendIfDue(String url, long now) {
        if (now >= dueAt || !url.equals(lastUrl)) {
            lastUrl = url;
            try {
                failure = url.isEmpty() ? "" : callMonitor(secrets.substitute(url, new ArrayList<>()));
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            }
            dueAt = now + (failure.isEmpty() ? INTERVAL_MS : RETRY_DELAY_MS);
        }
    }

    /** Returns why the last call failed, or an empty string. The message omits the URL, which is a secret. */
    String failure() {
        return failure;
    }

    /**
     * Calls the URL through the proxy, if one is set, and directly if that fails. Returns an error message, or an empty
     * string.
     */
    private String callMonitor(String url) {
        if (!(proxy instanceof HeartbeatProxy httpProxy)) {
            return callDirectly(url);
        }
        String proxyError;
        try {
            int status = httpProxy.get(URI.create(url), Duration.ofMillis(TIMEOUT_MS));
            if (status / 100 == 2) {
                return "";
            }
            proxyError = "the response had HTTP status " + status;
        } catch (IllegalArgumentException e) {
            return callDirectly(url);
        } catch (IOException e) {
            proxyError = String.valueOf(e.getMessage());
        }
        // A proxy may not reach a monitor in the device's own network.
        String directError = callDirectly(url);
        return directError.isEmpty() ? "" : directError + ". Through the proxy: " + proxyError;
    }

    private static String callDirectly(String url) {
        try {
            if (!(URI.create(url).toURL().openConnection() instanceof HttpURLConnection connection)) {
                return "the monitor's URL must begin with http:// or https://";
            }
            try {
                connection.setConnectTimeout(TIMEOUT_MS);
                connection.setReadTimeout(TIMEOUT_MS);
                int status = connection.getResponseCode();
                return status / 100 == 2 ? "" : "the monitor returned HTTP status " + status;
            } finally {
                connection.disconnect();
            }
        } catch (IllegalArgumentException e) {
            return "the monitor's URL is not valid";
        } catch (IOException e) {
            return "the monitor did not respond (" + e.getClass().getSimpleName() + ")";
        }
    }
}
