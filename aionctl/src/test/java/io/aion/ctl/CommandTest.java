package io.aion.ctl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class for command tests. Provides a fake AION and a home folder with a token and a {@code services.yml}. */
@SuppressWarnings("NullAway.Init") // set before each test
abstract class CommandTest {

    @TempDir
    protected Path home;

    protected FakeAion aion;
    /** The environment variables of aionctl. */
    protected final Map<String, String> variables = new HashMap<>();

    @BeforeEach
    void start() throws IOException {
        aion = new FakeAion();
        Files.writeString(home.resolve("token"), FakeAion.TOKEN + "\n");
        Files.writeString(home.resolve("services.yml"), "microservices:\n  a:\n");
        variables.put("AION_HOME", home.toString());
    }

    @AfterEach
    void stop() {
        aion.close();
    }

    /** Returns the path of {@code services.yml}. */
    protected final String file() {
        return home.resolve("services.yml").toString();
    }

    /** Runs aionctl against the fake AION, without input and outside a terminal. */
    protected final CommandResult run(String... args) {
        return CommandResult.of(aion, variables, "", false, args);
    }

    /** Runs aionctl as if piped into {@code head}: its output closes after {@code lines} lines. */
    protected final CommandResult head(int lines, String... args) {
        return CommandResult.head(lines, aion, variables, "", false, args);
    }
}
