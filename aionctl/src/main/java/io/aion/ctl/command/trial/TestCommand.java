package io.aion.ctl.command.trial;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.command.InputFile;
import io.aion.ctl.command.LocalCommand;
import io.aion.ctl.command.file.LocalServicesFile;
import io.aion.ctl.command.file.ServicesFileParameter;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.cases.JunitReport;
import io.aion.ctl.trial.cases.JunitReport.Result;
import io.aion.ctl.trial.cases.TestCase;
import io.aion.ctl.trial.cases.TestEvaluator;
import io.aion.ctl.trial.cases.TestFile;
import io.aion.ctl.trial.cases.TestRun;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.programs.ProgramManager;
import io.aion.services.Faults;
import io.aion.services.split.SplitFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the pipeline tests in services.test.yml. Needs no running AION. */
@Command(
        name = "test",
        description = "Runs the pipeline tests in services.test.yml in simulated time, without a running AION.")
public final class TestCommand extends LocalCommand {

    @Mixin
    private final ServicesFileParameter fileParameter = new ServicesFileParameter();

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Also writes the results into this file, as JUnit XML.")
    private @Nullable Path junitFile;

    @Mixin
    private final WaitOption waitOption = new WaitOption();

    @Override
    public Integer call() {
        LocalServicesFile file = fileParameter.read(env());
        SplitFile splitFile = file.parsed().splitFile();
        Wiring wiring = new Wiring(splitFile.overview(), splitFile.workerParts().keySet()).withLimits(file::folder);
        String testFileName = TestFile.pathFor(file.path()).toString();
        Faults faults = new Faults(testFileName);
        byte[] content =
                InputFile.read(env(), testFileName, ExitCode.WRONG_FILE).getBytes(StandardCharsets.UTF_8);
        List<TestCase> tests = TestFile.read(content, file.folder(), wiring, faults);
        LocalServicesFile.reportFaults(env(), testFileName, faults.sorted());
        List<Result> results = new ArrayList<>();
        try (ProgramManager programs = waitOption.createProgramManager(env(), wiring, file.folder())) {
            for (TestCase test : tests) {
                results.add(run(test, wiring, programs));
                printResult(results.getLast(), testFileName);
            }
        }
        long failedCount =
                results.stream().filter(result -> !result.failures().isEmpty()).count();
        env().println(results.size() - failedCount + " passed, " + failedCount + " failed");
        if (junitFile != null) {
            try {
                Files.writeString(junitFile, JunitReport.toXml(testFileName, results));
            } catch (IOException e) {
                throw CommandFailedException.usage("'" + junitFile + "' can't be written: " + e);
            }
        }
        return (failedCount == 0 ? ExitCode.OK : ExitCode.DIFFERENT).code();
    }

    /** Runs one test. A program that hangs or crashes fails only this test. */
    private static Result run(TestCase test, Wiring wiring, ProgramManager programs) {
        long startNanos = System.nanoTime();
        List<String> failures;
        List<String> warnings = List.of();
        try {
            TestEvaluator evaluator = new TestRun(test, wiring, programs).run();
            failures = evaluator.failures();
            warnings = evaluator.warnings();
        } catch (CommandFailedException e) {
            e.rethrowUnless(ExitCode.FAILED);
            failures = String.valueOf(e.getMessage()).lines().toList();
        }
        return new Result(test, failures, warnings, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private void printResult(Result result, String file) {
        TestCase test = result.test();
        env().println(Table.printable(
                result.failures().isEmpty()
                        ? "✓ " + test.name()
                        : "✗ " + test.name() + " (" + file + ":" + test.line() + ")"));
        result.failures().forEach(line -> env().println("    " + Table.printable(line)));
        result.warnings().forEach(line -> env().println("    warning: " + Table.printable(line)));
        env().out().flush();
    }
}
