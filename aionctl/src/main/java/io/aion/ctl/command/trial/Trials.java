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
final class Trials {

    private Trials() {}

    /** Fetches the services.yml in effect, with its secrets. Masked secrets would look like changes. */
    static String textInEffect(AionApi api) {
        return api.text("/api/file", true);
    }

    /** Parses the services.yml in effect, and returns the pipeline of one device. */
    static Wiring parseCurrent(String text, Optional<String> device) {
        Set<String> workers = device.map(Set::of).orElse(Set.of());
        return wiringOf(
                OfflineFile.readAccepted(text.getBytes(StandardCharsets.UTF_8), "services.yml", workers)
                        .split(),
                device);
    }

    /** Returns the pipeline of the given worker, or of this device if no worker is given. */
    static Wiring wiringOf(SplitFile split, Optional<String> device) {
        ServicesFile file = device.map(split.workers()::get)
                .map(DevicePart::file)
                .or(split::own)
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.WRONG_FILE,
                        "the file in effect has errors: " + split.faults().getFirst()));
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
     * Looks up the saved state from which the rules start, such as raised alarms. Warns if a rule keeps state, but no
     * saved state is available.
     *
     * @param runs the names of the microservices that aionctl will run
     * @param leadTime how long before {@code from} the rules must start
     */
    static SpanStart start(Env env, AionApi api, Wiring wiring, Set<String> runs, Instant from, Duration leadTime) {
        List<String> stateful =
                runs.stream().filter(wiring::keepsState).sorted().toList();
        if (stateful.isEmpty()) {
            return SpanStart.unknown(from.minus(leadTime));
        }
        SpanStart start = SpanStart.find(api, from.minus(leadTime));
        if (!start.known()) {
            env.say("warning: AION does not know what " + String.join(", ", stateful)
                    + " remembered before this span, so an alarm that was raised or a field that was kept is missing"
                    + start.knownFrom()
                            .map(time -> ". It knows that for --since " + time.plus(leadTime))
                            .orElse(""));
        }
        return start;
    }

    /**
     * Warns that the user's programs will run, because AION can't prevent their side effects. Returns whether any such
     * program will run.
     */
    static boolean warnOfPrograms(Env env, Wiring wiring, Set<String> runs) {
        List<String> programs = runs.stream().filter(wiring::isProgram).toList();
        if (!programs.isEmpty()) {
            env.say("These programs of yours will run, with AION_TRIAL=true and a RabbitMQ of their own: "
                    + String.join(", ", programs) + ". What they do elsewhere is real.");
            env.err().flush();
        }
        return !programs.isEmpty();
    }
}
