package io.aion.broker.api.original;

import io.aion.broker.explain.InstanceFacts;
import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.master.OriginalWorkers;
import io.aion.fleet.master.ProgramApplier;
import io.aion.services.Fault;
import io.aion.services.ProgramPins;
import io.aion.services.change.ServicesEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Implements the gRPC service {@code projectpb.Project}, which the aionctl of aion-core (the original AION) calls. In
 * that protocol, a <em>setting</em> is the content of a services.yml.
 *
 * <p>aion-core's aionctl prints only the {@code message} field of a response, so that field must contain all details.
 */
record ProjectCalls(
        DesiredFile file,
        ProgramApplier programApplier,
        OriginalWorkers workers,
        Supplier<List<InstanceFacts>> instances) {

    /** Replaces the whole services.yml with the setting. */
    Map<String, Object> apply(Map<String, Object> setting) {
        // Reject an empty setting: aion-core's aionctl sends one for any YAML or JSON file that is not a services.yml.
        if (microserviceNames(setting).isEmpty()) {
            return failureResponse(
                    List.of(
                            "error: the file has no microservices; is it a services.yml?"
                                    + " To stop all microservices, apply 'microservices: {}' with AION's own aionctl, not aion-core's"));
        }
        return replaceFile(OriginalSetting.toYaml(setting), _ -> true);
    }

    /** Removes the microservices that the setting names. As in aion-core, unknown names are ignored. */
    Map<String, Object> delete(Map<String, Object> setting) {
        byte[] baseText = file.validText();
        return ServicesEdits.removeMicroservices(baseText, microserviceNames(setting))
                .map(text -> replaceFile(text, current -> ProgramPins.equalIgnoringPins(current, baseText)))
                .orElseGet(() -> response("Success", OriginalMessages.CODE_OK));
    }

    /** Returns, for each node as {@code NAME/ADDRESS}, a JSON object that says which microservices are running. */
    Map<String, Object> status() {
        Map<String, Boolean> running = new TreeMap<>();
        file.current().microservices().keySet().forEach(name -> running.put(name, false));
        instances.get().stream()
                .filter(facts -> facts.status().state().runs())
                .forEach(facts -> running.put(facts.id().service(), true));
        Map<String, String> status = new TreeMap<>();
        status.put(workers.masterName() + "/127.0.0.1", JsonMapper.shared().writeValueAsString(running));
        workers.startedServices()
                .forEach((node, started) -> status.put(node, JsonMapper.shared().writeValueAsString(started)));
        return Map.of("response", response("", OriginalMessages.CODE_OK), "status", status);
    }

    /** Applies a new services.yml, provided that {@code isExpectedText} accepts the current text. */
    private Map<String, Object> replaceFile(byte[] text, Predicate<byte[]> isExpectedText) {
        ApplyResult result;
        try {
            // The argument false means that this is not a rollback.
            result = programApplier.apply(text, false, isExpectedText, new Author("", "original"));
        } catch (ApplyException e) {
            return failureResponse(List.of("error: " + e.getMessage()));
        }
        List<String> lines = new ArrayList<>();
        List<String> yamlPaths = ServicesEdits.keyPathsAt(
                text, result.faults().stream().map(Fault::line).toList());
        for (int i = 0; i < yamlPaths.size(); i++) {
            lines.add(formatFault(yamlPaths.get(i), result.faults().get(i)));
        }
        if (result.wasRejected()) {
            return failureResponse(lines);
        }
        if (result.endsEverything()) {
            lines.add("WARNING: THIS ENDS EVERY MICROSERVICE THAT RAN BEFORE (to undo, run: aionctl rollback)");
        }
        lines.addFirst("Success");
        return response(String.join("\n", lines), OriginalMessages.CODE_OK);
    }

    /**
     * Formats an error or warning with its path of YAML keys. A line number would be useless, because the caller has
     * never seen the generated text.
     */
    private static String formatFault(String yamlPath, Fault fault) {
        return (yamlPath.isEmpty() ? "" : yamlPath + ": ")
                + fault.severity().name().toLowerCase(Locale.ROOT) + ": " + fault.message()
                + (fault.hint().isEmpty() ? "" : " (" + fault.hint() + ")");
    }

    private static Set<String> microserviceNames(Map<String, Object> setting) {
        return ((Map<?, ?>) setting.getOrDefault("microservices", Map.of()))
                .keySet().stream().map(String::valueOf).collect(Collectors.toSet());
    }

    private static Map<String, Object> failureResponse(List<String> lines) {
        return response("Failed; nothing was changed\n" + String.join("\n", lines), OriginalMessages.CODE_FAILED);
    }

    private static Map<String, Object> response(String message, int code) {
        return Map.of("message", message, "code", code);
    }
}
