package io.aion.ctl.command.trial;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.recording.SpanStart;
import io.aion.services.DevicePart;
import io.aion.services.ServicesFile;
import io.aion.services.split.OfflineFile;
import io.aion.services.split.SplitFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Helpers for the commands {@code try} and {@code replay}, which both run logged kanban through a local copy of the
 * pipeline.
 */
final class TrialSupport {

    private TrialSupport() {}

    /** Fetches the services.yml in effect, with its secrets. Masked secrets would look like changes. */
    static String fetchCurrentFile(AionApi api) {
        return api.getText("/api/file", true);
    }

    /**
     * Parses the text of a services.yml that AION has accepted. Returns the pipeline of the given worker, or of this
     * device if no worker is given.
     */
    static Wiring parseCurrent(String yamlText, Optional<String> device) {
        Set<String> workers = device.map(Set::of).orElse(Set.of());
        return wiringOf(
                OfflineFile.readAccepted(yamlText.getBytes(StandardCharsets.UTF_8), "services.yml", workers)
                        .splitFile(),
                device);
    }

    /** Returns the pipeline of the given worker, or of this device if no worker is given. */
    static Wiring wiringOf(SplitFile splitFile, Optional<String> device) {
        ServicesFile file = device.map(splitFile.workerParts()::get)
                .map(DevicePart::file)
                .or(splitFile::masterFile)
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.WRONG_FILE,
                        "the current services.yml has errors: "
                                + splitFile.faults().getFirst()));
        return new Wiring(file, Set.of());
    }

    /** Throws {@link CommandFailedException} if one of the names is not a microservice of the file. */
    static void requireKnown(Collection<String> names, Wiring wiring) {
        for (String name : names) {
            if (!wiring.services().containsKey(name)) {
                throw CommandFailedException.refused("there is no microservice '" + name + "'"
                        + wiring.file().suggestionFor(name));
            }
        }
    }

    /**
     * Looks up the saved state, such as raised alarms, from which the rules (built-in microservices) start. Warns if a
     * rule keeps state, but no saved state is available.
     *
     * @param servicesToRun the names of the microservices that aionctl will run
     * @param leadTime how long before {@code from} the rules must start
     */
    static SpanStart findStart(
            Env env, AionApi api, Wiring wiring, Set<String> servicesToRun, Instant from, Duration leadTime) {
        List<String> statefulRules =
                servicesToRun.stream().filter(wiring::keepsState).sorted().toList();
        if (statefulRules.isEmpty()) {
            return SpanStart.withoutState(from.minus(leadTime));
        }
        SpanStart start = SpanStart.find(api, from.minus(leadTime));
        if (!start.isStateKnown()) {
            env.printErr("warning: AION does not know the state of " + String.join(", ", statefulRules)
                    + " at the start of this time range. These rules start without their earlier alarms and stored field values, so results may differ"
                    + start.nextKnownStart()
                            .map(time -> ". To start from a known state, use --since " + time.plus(leadTime))
                            .orElse(""));
        }
        return start;
    }

    /**
     * Warns that the user's programs will run, because AION can't prevent their side effects. Returns whether any such
     * program will run.
     */
    static boolean warnOfPrograms(Env env, Wiring wiring, Set<String> servicesToRun) {
        List<String> programs = servicesToRun.stream().filter(wiring::isProgram).toList();
        if (!programs.isEmpty()) {
            env.printErrNow(
                    "Your programs " + String.join(", ", programs)
                            + " will run with AION_TRIAL=true and a separate RabbitMQ. AION does not isolate them from other systems, so their side effects, such as database writes, are real.");
        }
        return !programs.isEmpty();
    }
}
