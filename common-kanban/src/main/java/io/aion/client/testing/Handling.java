package io.aion.client.testing;

import io.aion.cache.Attachment;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payload;
import io.aion.cache.PayloadGone;
import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.GiveUp;
import io.aion.messaging.Handler;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.Progress;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.State;
import io.aion.messaging.Work;
import io.aion.messaging.handling.KanbanOutputs;
import io.aion.messaging.state.StateChanges;
import io.aion.messaging.state.StoredState;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a handler did with a kanban, with nothing running:
 *
 * <pre>{@code
 * Handling handling = Handling.of(Kanban.of(Map.of("load", 0.93))).by(watch::handle);
 * assertThat(handling.outputs()).singleElement().returns("alert", Kanban::connectionKey);
 * }</pre>
 *
 * Outputs are checked as when they are sent: size, values, number, payloads.
 *
 * @param outputs what it finished, with the number and connection key they are sent with; empty where it failed
 * @param payloads what goes with each of them, by name: {@code Payload.of(bytes)} for what it attached, a
 *     {@link PayloadReference} for what it passes on
 * @param progress what it told
 * @param givenUp the reason, where it gave the kanban up
 * @param failure what it threw otherwise: it would be called again
 */
public record Handling(
        List<Kanban> outputs,
        List<Map<String, Payload>> payloads,
        List<Progress> progress,
        @Nullable String givenUp,
        @Nullable Throwable failure) {

    static final String DEFAULT_SENDER = "test";

    public Handling {
        outputs = List.copyOf(outputs);
        payloads = List.copyOf(payloads);
        progress = List.copyOf(progress);
    }

    /** Whether it returned. */
    public boolean handled() {
        return givenUp == null && failure == null;
    }

    /** A kanban to be handled for the first time, by number 1 of one. */
    public static Given of(Kanban kanban) {
        return new Given(kanban, Map.of(), 1, 1, 1, false);
    }

    /**
     * What the handler is given.
     *
     * @param kanban as it arrives
     * @param payloads that come with it, by name
     * @param number of the instance
     * @param scale how many instances there are
     * @param attempt which, from 1
     * @param repeated whether it may have been handled before
     */
    public record Given(
            Kanban kanban, Map<String, byte[]> payloads, int number, int scale, int attempt, boolean repeated) {

        /** A payload comes with it. */
        public Given withPayload(String name, byte[] bytes) {
            Map<String, byte[]> more = new LinkedHashMap<>(payloads);
            more.put(name, bytes);
            return new Given(kanban, more, number, scale, attempt, repeated);
        }

        public Given withInstance(int instance, int instances) {
            return new Given(kanban, payloads, instance, instances, attempt, repeated);
        }

        public Given withAttempt(int which) {
            return new Given(kanban, payloads, number, scale, which, repeated);
        }

        public Given withRepeated() {
            return new Given(kanban, payloads, number, scale, attempt, true);
        }

        /** Calls the handler once. */
        public Handling by(Handler handler) {
            return by(handler, new StoredState(null), KanbanId.newFlowId(Clock.systemUTC()), DEFAULT_SENDER, "");
        }

        Handling by(Handler handler, StoredState stored, String id, String sender, String timer) {
            Tried work = new Tried(this, stored, Trail.first(id, sender, 1, 0), timer);
            try {
                handler.handle(work);
                stored.commit(work.changes.toRecord(!timer.isEmpty()));
                return new Handling(work.outputs, work.attached, work.progress, null, null);
            } catch (GiveUp | PayloadGone e) {
                return failed(work, e.getMessage(), null);
            } catch (KanbanRefused e) {
                return failed(work, "an output of its handler was refused: " + e.getMessage(), null);
            } catch (Throwable e) {
                return failed(work, null, e);
            } finally {
                work.over = true;
            }
        }

        private static Handling failed(Tried work, @Nullable String givenUp, @Nullable Throwable failure) {
            return new Handling(List.of(), List.of(), work.progress, givenUp, failure);
        }
    }

    private static final class Tried implements Work {

        private final Given given;
        private final KanbanOutputs checks;
        private final Kanban kanban;
        private final Trail trail;
        private final String timer;
        private final StateChanges changes;
        private final List<Kanban> outputs = new ArrayList<>();
        private final List<Map<String, Payload>> attached = new ArrayList<>();
        private final List<Progress> progress = new ArrayList<>();
        private volatile boolean over;

        private Tried(Given given, StoredState stored, Trail trail, String timer) {
            this.given = given;
            this.timer = timer;
            this.trail = trail;
            changes = new StateChanges(stored.entries(), timer, trail.time(Clock.systemUTC()));
            checks = new KanbanOutputs(
                    ReceiverSettings.of("test", given.number()).withScale(given.scale()));
            Kanban numbered = given.kanban().withProcessNumber(given.number());
            kanban = given.payloads().isEmpty()
                    ? numbered
                    : attach(numbered, received(given)).kanban();
        }

        private static Map<String, Payload> received(Given given) {
            Map<String, Payload> received = new LinkedHashMap<>();
            given.payloads().forEach((name, bytes) -> received.put(name, Payload.of(bytes)));
            return received;
        }

        private static Attachment attach(Kanban to, Map<String, ? extends Payload> payloads) {
            return Attachment.of(to, payloads, "test_1", CacheSettings.PAYLOAD_IN_CACHE, Clock.systemUTC());
        }

        @Override
        public Kanban kanban() {
            return kanban;
        }

        @Override
        public Trail trail() {
            return trail;
        }

        @Override
        public boolean foreign() {
            return false;
        }

        @Override
        public boolean repeated() {
            return given.repeated();
        }

        @Override
        public int attempt() {
            return given.attempt();
        }

        @Override
        public String timer() {
            return timer;
        }

        @Override
        public State state() {
            return changes;
        }

        @Override
        public void setTimer(String name, Instant time) {
            changes.setTimer(name, time);
        }

        @Override
        public void cancelTimer(String name) {
            changes.cancelTimer(name);
        }

        @Override
        public void progress(double done, String text) {
            progress.add(new Progress(trail.id(), trail.flow(), done, text));
        }

        @Override
        public byte[] payload(String name) {
            PayloadReference reference = Payloads.of(kanban, name);
            byte[] bytes = given.payloads().get(name);
            if (bytes == null) {
                throw new PayloadGone(
                        "its payload '" + name + "' is gone: the test did not provide the bytes for " + reference);
            }
            return bytes;
        }

        @Override
        public Map<String, PayloadReference> payloads() {
            return Payloads.of(kanban);
        }

        @Override
        public void finish(Kanban output) {
            finish(output, Map.of());
        }

        @Override
        public void finish(Kanban output, Map<String, ? extends Payload> with) {
            if (over) {
                throw new IllegalStateException(
                        "finish(...) was called after the handler had returned; call it before the handler returns");
            }
            Kanban sent = checks.validate(output);
            try {
                Attachment attachment = attach(sent, with);
                checks.validate(attachment.kanban());
                attached.add(attachment.payloads());
            } catch (BadKanban e) {
                throw new KanbanRefused(e.reason());
            }
            outputs.add(sent);
        }
    }
}
