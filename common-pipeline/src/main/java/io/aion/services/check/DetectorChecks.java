package io.aion.services.check;

import io.aion.services.DetectorUse;
import io.aion.services.Faults;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.Spelling;
import io.aion.services.keys.ReadyMadeKeys;
import java.util.List;
import java.util.Locale;

/** Warns if a camera or a detector can't supply what the rules behind it need. */
public final class DetectorChecks implements ServicesCheck {

    private static final long SLOWEST_FRAME_MILLIS = 500;

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        for (Microservice service : draft.file().microservices().values()) {
            String kind = service.readyMade().map(ReadyMade::name).orElse("");
            if (kind.equals("track")) {
                checkTrackInputs(draft, service, faults);
            } else if (kind.equals("model")
                    && service.setting("file").toLowerCase(Locale.ROOT).endsWith(".tflite")) {
                // The connector runs only one TFLite model. It reports the labels of other models itself.
                checkLabels(draft, service, ReadyMadeKeys.schema(kind).texts("tfliteLabels"), faults);
            }
        }
    }

    private static void checkTrackInputs(ServicesDraft draft, Microservice rule, Faults faults) {
        DetectorUse use = new DetectorUse(draft.file());
        for (Microservice camera : use.connectorsBefore(rule, "camera")) {
            if (camera.settings().get("every") instanceof Number millis && millis.longValue() > SLOWEST_FRAME_MILLIS) {
                faults.warning(
                        draft.positionOf(camera, "readyMade", "camera", "every"),
                        "'" + camera.name() + "' sends fewer than 2 frames a second, so '" + rule.name()
                                + "' will lose objects and count too few",
                        "write every: 200ms");
            }
        }
        for (Microservice model : use.connectorsBefore(rule, "model")) {
            if (model.setting("minScore").isEmpty()) {
                faults.warning(
                        draft.keyPositionOf(model, "readyMade"),
                        "'" + model.name() + "' drops the weak boxes with which '" + rule.name()
                                + "' follows partly hidden objects",
                        "add minScore: 20 to its settings");
            }
        }
    }

    private static void checkLabels(ServicesDraft draft, Microservice model, List<String> labels, Faults faults) {
        for (DetectorUse.WantedLabel wanted : new DetectorUse(draft.file()).labelsWantedFrom(model)) {
            if (labels.stream()
                    .noneMatch(wanted.anyCase() ? wanted.label()::equalsIgnoreCase : wanted.label()::equals)) {
                Microservice rule = draft.file().microservice(wanted.rule()).orElseThrow();
                faults.warning(
                        draft.positionOfSetting(rule, List.of(wanted.setting().split("\\.", 2))),
                        "'" + rule.name() + "' looks for the label '" + wanted.label() + "', which the model of '"
                                + model.name() + "' never gives",
                        Spelling.hint(wanted.label(), labels, "its labels are " + String.join(", ", labels)));
            }
        }
    }
}
