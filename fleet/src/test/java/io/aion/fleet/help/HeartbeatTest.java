package io.aion.fleet.help;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.spring.SecretFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the periodic call to an external monitor, which tries the proxy first and then a direct connection. Only the
 * proxy reaches /far, only the direct call reaches /near, and neither reaches /key.
 */
class HeartbeatTest {

    @Test
    void heartbeatFailsOnlyIfNeitherTheProxyNorTheDeviceReachesTheMonitor(@TempDir Path secrets) throws IOException {
        HttpServer monitor = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        monitor.createContext("/near", call -> call.sendResponseHeaders(204, -1));
        monitor.start();
        String url = "http://127.0.0.1:" + monitor.getAddress().getPort();
        Heartbeat heartbeat = new Heartbeat(new SecretFiles(secrets));
        heartbeat.useProxy((called, _) -> called.getPath().equals("/far") ? 200 : 502);
        try {
            // A changed URL is due at once, so the time can stay at 0.
            heartbeat.sendIfDue(url + "/far", 0);
            assertThat(heartbeat.failure()).isEmpty();
            heartbeat.sendIfDue(url + "/near", 0);
            assertThat(heartbeat.failure()).isEmpty();
            heartbeat.sendIfDue(url + "/key", 0);
            // The message omits the URL, which is a secret.
            assertThat(heartbeat.failure()).contains("404", "502").doesNotContain("key");
        } finally {
            monitor.stop(0);
        }
    }
}
