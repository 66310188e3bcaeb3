package io.aion.broker.kubernetes;

import io.aion.broker.runtime.pods.EventPlan.DueEvent;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/** Creates core Events, which {@code kubectl events} lists. */
record EventWriter(KubernetesAccess access, Clock clock) implements Consumer<DueEvent> {

    private static final String DEPLOYMENT = "aion-servicebroker";

    @Override
    public void accept(DueEvent due) {
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        Event event = new EventBuilder()
                .withNewMetadata()
                .withGenerateName("aion-")
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion("apps/v1")
                .withKind("Deployment")
                .withNamespace(access.namespace())
                .withName(DEPLOYMENT)
                .endInvolvedObject()
                .withNewSource("aion", null)
                .withType(due.warning() ? "Warning" : "Normal")
                .withReason(due.reason())
                .withMessage(due.message())
                .withFirstTimestamp(now)
                .withLastTimestamp(now)
                .withCount(1)
                .build();
        access.client()
                .v1()
                .events()
                .inNamespace(access.namespace())
                .resource(event)
                .create();
    }
}
