package io.aion.avis.userpages.server;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Serves the ES module of {@code clients/web} as a classic script, with its exports in the global {@code aion}. */
final class ClientScript {

    private static final byte[] SCRIPT = loadAsClassicScript();

    private ClientScript() {}

    static void write(HttpServletResponse response) throws IOException {
        response.setContentType("text/javascript;charset=UTF-8");
        response.getOutputStream().write(SCRIPT);
    }

    private static byte[] loadAsClassicScript() {
        try (InputStream in = Objects.requireNonNull(ClientScript.class.getResourceAsStream("page.js"), "page.js")) {
            String module = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            String script =
                    "(() => { \"use strict\"; " + module.replace("\nexport {", "\nglobalThis.aion = {") + "})();\n";
            return script.getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
