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
            heartbeat.sendIfDue(url + "/far", 0);
            assertThat(heartbeat.failure()).isEmpty();
            heartbeat.sendIfDue(url + "/near", 0);
            assertThat(heartbeat.failure()).isEmpty();
            heartbeat.sendIfDue(url + "/key", 0);
            assertThat(heartbeat.failure()).contains("404", "502").doesNotContain("key");
        } finally {
            monitor.stop(0);
        }
    }
}
