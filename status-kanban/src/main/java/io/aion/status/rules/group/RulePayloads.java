package io.aion.status.rules.group;

import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.rules.RuleOutput;
import io.aion.rules.Step;
import io.aion.spring.StallGuard;
import io.aion.status.rules.plan.RuleDefinition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles the payloads that pass one rule: forwards them, saves the pictures of alarms, and frees the rest. */
final class RulePayloads implements AutoCloseable {

    private final RuleDefinition definition;
    private final Payloads payloads;
    private final @Nullable AlarmPictures pictures;
    private final StallGuard storage = new StallGuard(StallGuard.READ_TIMEOUT);
    private final List<PayloadReference> payloadsToFree = new ArrayList<>();

    RulePayloads(RuleDefinition definition, GroupContext context) {
        this.definition = definition;
        payloads = context.payloadsFactory().apply(definition.folderName());
        pictures = definition.has(Trait.RAISES_ALARMS)
                ? new AlarmPictures(definition, payloads, context.home().root().resolve("Data"))
                : null;
    }

    /** Adds the path under which an alarm would save the kanban's picture. */
    Kanban annotate(Kanban kanban) {
        return pictures == null ? kanban : pictures.withPicturePath(kanban);
    }

    /** Returns the step with the pictures or payloads that its outputs carry. */
    Step prepare(@Nullable Kanban received, Step step) {
        List<RuleOutput> outputs = step.outputs();
        if (pictures != null) {
            outputs = pictures.saveAndAttach(received, step);
        } else if (received != null && Payloads.handedOn(received) != null) {
            // The input carries payloads, which the outputs may forward.
            outputs = outputs.stream()
                    .map(output -> PayloadReaderCounts.adjust(output, definition, payloads))
                    .toList();
        }
        return new Step(outputs, step.written(), step.removed());
    }

    /** Records the kanban's payloads that no output forwards. */
    void onHandled(Kanban kanban, List<RuleOutput> outputs) {
        if (Payloads.handedOn(kanban) != null) {
            List<@Nullable Object> forwardedPayloads = new ArrayList<>();
            outputs.forEach(output -> forwardedPayloads.add(Payloads.handedOn(output.kanban())));
            payloadsToFree.addAll(Payloads.unused(kanban, forwardedPayloads));
        }
    }

    /** Adds a task that frees the payloads that the rule has received since the last call and has not forwarded. */
    void addFreeTask(List<Runnable> tasks) {
        if (!payloadsToFree.isEmpty()) {
            List<PayloadReference> references = List.copyOf(payloadsToFree);
            // A payload that is not freed during a stall expires later.
            tasks.add(() -> storage.run(() -> payloads.free(references)));
            payloadsToFree.clear();
        }
    }

    @Override
    public void close() {
        payloads.close();
    }
}
