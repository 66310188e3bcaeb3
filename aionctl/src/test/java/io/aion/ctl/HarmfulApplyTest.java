package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Tests the warnings and prompts of {@code aionctl apply} for a {@code services.yml} that is valid but probably not
 * what its author intended. {@code aion.on} stubs a response of a fake AION server; stubs for the same request answer
 * in order, and the last repeats. Exit code 5 means that the user declined.
 */
class HarmfulApplyTest extends CommandTest {

    private static final String PLAN = "PUT /api/file?dryRun=true";
    private static final String APPLY = "PUT /api/file?dryRun=false";
    /** AION's response to a file that would stop all running microservices. */
    private static final String STOPS_EVERYTHING = """
            {"changed":true,"faults":[],"endsEverything":true,"pipelineBefore":[{"name":"reader"},{"name":"store"}],
             "changes":[{"kind":"REMOVED","subject":"microservice","name":"reader"}]}""";

    @Test
    void applyAndRollbackPromptInATerminalBeforeStoppingAllMicroservices() {
        aion.on(PLAN, 200, STOPS_EVERYTHING)
                .on(APPLY, 200, STOPS_EVERYTHING)
                .on("PUT /api/file?rollback=true&dryRun=true", 200, STOPS_EVERYTHING)
                .on("PUT /api/file?rollback=true&dryRun=false", 200, STOPS_EVERYTHING)
                .on("GET /api/file/revisions", 200, "[{\"id\":\"new\"},{\"id\":\"old\"}]")
                .text("GET /api/file/revisions/old", "microservices: {}");
        for (CommandResult refused :
                new CommandResult[] {runInTerminal("\n", "apply", "-f", file()), runInTerminal("n\n", "rollback")}) {
            assertThat(refused.err()).contains("every running microservice: reader, store", "[y/N]");
            assertThat(refused.code()).isEqualTo(5);
        }
        assertThat(aion.calls()).noneMatch(call -> call.contains("dryRun=false"));
        assertThat(runInTerminal("y\n", "apply", "-f", file()).err()).contains("applied");
        assertThat(runInTerminal("", "apply", "-f", file(), "--yes").err())
                .contains("applied")
                .doesNotContain("[y/N]");
        assertThat(runInTerminal("", "rollback", "-y").err()).contains("applied revision old");
    }

    @Test
    void applyDoesNotPromptForOtherChanges() {
        String answer = "{\"changed\":true,\"faults\":[],\"changes\":[]}";
        aion.on(PLAN, 200, answer).on(APPLY, 200, answer);
        assertThat(runInTerminal("", "apply", "-f", file()))
                .isEqualTo(new CommandResult(0, "", "no microservice changes\napplied\n"));
    }

    @Test
    void applyWarnsWithoutPromptingInAScript() {
        aion.on(APPLY, 200, STOPS_EVERYTHING);
        CommandResult run = run("apply", "-f", file(), "-o", "json");
        assertThat(run.code()).isZero();
        assertThat(run.err())
                .contains("\nWARNING: ", "ENDS EVERY MICROSERVICE THAT RUNS: reader, store", "aionctl rollback");
    }

    @Test
    void applyWarnsIfAionLoadsALocalProgramFromAnotherFolder() throws IOException {
        Files.createFile(home.resolve("run"));
        Path other = Files.createDirectory(home.resolve("other"));
        Files.createFile(other.resolve("run"));
        // "servicesDir" is the folder in which AION looks for programs, with the relative paths that the file uses.
        String answer =
                "{\"faults\":[],\"changes\":[],\"servicesDir\":{\"folder\":\"%s\",\"paths\":[\"./run\",\"elsewhere\"]}}";
        aion.on(APPLY, 200, answer.formatted(other)).on(APPLY, 200, answer.formatted(home));
        assertThat(run("apply", "-f", file()).err())
                .contains("warning: AION looks for ./run in " + other + " (AION_SERVICES_DIR), not in " + home);
        assertThat(run("apply", "-f", file()).err()).doesNotContain("warning");
    }

    @Test
    void applyPromptsInATerminalIfAionWouldNotFindAProgram() throws IOException {
        Files.writeString(Path.of(file()), "microservices: {a: {command: [./run]}}");
        String answer = """
                {"changed":true,"faults":[],"changes":[],"servicesDir":{"folder":"/old","paths":["./run"],"missing":["./run"]}}""";
        aion.on(PLAN, 200, answer).on(APPLY, 200, answer);
        // The program is not next to the file either, so the user may intend to install it later.
        assertThat(runInTerminal("", "apply", "-f", file()).code()).isZero();

        Files.createFile(home.resolve("run"));
        CommandResult refused = runInTerminal("\n", "apply", "-f", file());
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).contains("AION looks for ./run in /old", "copy them to AION_SERVICES_DIR", "--yes");
        assertThat(aion.calls()).filteredOn(call -> call.startsWith(APPLY)).hasSize(1);
        assertThat(run("apply", "-f", file()).err()).contains("warning: AION looks for ./run", "applied");
    }

    @Test
    void getServicesReportsErrorsAndHarmfulChangesInTheWatchedFile() {
        String fault = "[{\"severity\":\"%s\",\"file\":\"services.yml\",\"line\":1,\"column\":1,\"message\":\"%s\"}]";
        aion.on("GET /api/services", 200, "[]")
                .on(
                        "GET /api/file/faults",
                        200,
                        fault.formatted("WARNING", "THIS FILE ENDS EVERY MICROSERVICE THAT RAN BEFORE: a"))
                .on("GET /api/file/faults", 200, fault.formatted("ERROR", "wrong indentation"))
                .on("GET /api/file/faults", 200, fault.formatted("WARNING", "unknown key"));
        assertThat(run("get", "services").err()).contains("THAT RAN BEFORE: a");
        assertThat(run("get", "services").err())
                .contains("services.yml:1:1: error: wrong indentation", "last valid version");
        assertThat(run("get", "services").err()).isEmpty();
    }

    /** Runs aionctl in an interactive terminal, in which the user types {@code input}. */
    private CommandResult runInTerminal(String input, String... args) {
        return CommandResult.of(aion, variables, input, true, args);
    }
}
