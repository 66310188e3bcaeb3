package io.aion.fleet.master;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.split.Worker;
import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerReport;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The status of a worker, which is a device that another device (its master) manages. Shows whether the worker runs its
 * <em>part</em>: the services.yml that the master generates for it.
 *
 * @param name the worker's name
 * @param state {@code current}, {@code pending}, {@code waiting}, {@code away}, {@code refused}, {@code held},
 *     {@code unused} or {@code removed}; see {@link State}
 * @param why the reason for the state, or the suggested fix, for display; may be empty
 * @param microservices the number of microservices in its part
 * @param ageMs the age of the health report; null without one
 * @param health the last health report, even while the worker is unreachable; null if none has arrived since this
 *     service broker started
 * @param revision the ID of the master's revision that the worker last reported running; empty if unknown
 * @param aionVersion its AION version; empty if unknown
 * @param original whether it runs the original AION, which reports no health and answers no API calls
 */
public record WorkerStatus(
        String name,
        String state,
        String why,
        int microservices,
        @Nullable Long ageMs,
        @Nullable WorkerHealth health,
        String revision,
        String aionVersion,
        boolean original) {

    WorkerStatus asOriginal() {
        return new WorkerStatus(name, state, why, microservices, null, null, "", "", true);
    }

    WorkerStatus withHealth(WorkerHealth lastHealth, Duration age) {
        return new WorkerStatus(
                name, state, why, microservices, age.toMillis(), lastHealth, revision, aionVersion, original);
    }

    WorkerStatus withVersions(String newRevision, String newVersion) {
        return new WorkerStatus(name, state, why, microservices, ageMs, health, newRevision, newVersion, original);
    }

    enum State {
        /** The worker runs its part, the services.yml that the master has generated for it. */
        CURRENT,
        /** The part is being sent. */
        PENDING,
        /** The worker runs its previous part until a stepwise roll-out reaches it. */
        WAITING,
        /** The worker is not connected. */
        AWAY,
        /**
         * The worker rejects the part, can't upgrade to the AION version that the part requires, or does not let this
         * master manage it.
         */
        REFUSED,
        /** The master sends no part, because the file has errors, or an operator or AION has put the worker on hold. */
        HELD,
        /** No microservice is assigned to the worker, so it keeps its own services.yml. */
        UNUSED,
        /** The worker has left the master, or has a new key. */
        REMOVED
    }

    /**
     * A worker's state and the reason for it.
     *
     * @param shouldSend whether to send the worker its part now
     */
    record Decision(State state, String reason, boolean shouldSend) {

        /** Creates a status without health or versions. The note, if any, is appended to the reason. */
        WorkerStatus toStatus(String name, int microserviceCount, String note) {
            String why = reason.isEmpty() || note.isEmpty() ? reason + note : reason + "; " + note;
            String stateName = state.name().toLowerCase(Locale.ROOT);
            return new WorkerStatus(name, stateName, why, microserviceCount, null, null, "", "", false);
        }
    }

    /**
     * Compares what a worker should run with what it runs.
     *
     * @param part the desired part; null while the master has no valid file
     * @param version the hash of the part's text
     * @param report the worker's last report since this service broker started
     * @param isWaiting whether a later step of a roll-out has a newer part for it
     * @param holdReason why the worker is held; empty if it is not
     */
    static Decision decide(
            Worker worker,
            @Nullable DevicePart part,
            String version,
            @Nullable WorkerReport report,
            boolean isWaiting,
            String holdReason,
            boolean isConnected) {
        if (worker.removed()) {
            return withoutSending(
                    State.REMOVED,
                    "this worker was removed, but services.yml still assigns microservices to it. Add the worker again with 'aionctl device invite', or change their targetNode");
        }
        if (part == null) {
            return withoutSending(State.HELD, "the master's services.yml is missing or has errors");
        }
        if (!part.errors().isEmpty()) {
            Fault firstError = part.errors().getFirst();
            return withoutSending(
                    State.HELD,
                    "line " + firstError.line() + ": " + firstError.message()
                            + (firstError.hint().isEmpty() ? "" : " (" + firstError.hint() + ")"));
        }
        boolean isUpToDate = report != null && report.file().version().equals(version);
        boolean hasNoMicroservices = part.file().microservices().isEmpty();
        if (!holdReason.isEmpty()) {
            return withoutSending(isConnected ? State.HELD : State.AWAY, holdReason);
        }
        if (report == null || !isConnected) {
            return withoutSending(
                    State.AWAY,
                    isUpToDate && !isWaiting
                            ? "its configuration is up to date"
                            : hasNoMicroservices ? "" : "it will get its configuration when it reconnects");
        }
        if (isUpToDate) {
            return withoutSending(isWaiting ? State.WAITING : State.CURRENT, "");
        }
        if (hasNoMicroservices && !report.file().fromMaster()) {
            return withoutSending(
                    State.UNUSED,
                    "no targetNode in the master's services.yml matches this worker, so it keeps its own services.yml");
        }
        // obeys() is whether the worker lets this master manage it.
        if (!report.obeys()) {
            return withoutSending(
                    State.REFUSED,
                    "it does not accept files from this master. To allow that, run on the worker: aionctl device allow "
                            + worker.master().name() + " --manage");
        }
        if (report.file().upgradeError(part.file()).orElse(null) instanceof String upgradeError) {
            return new Decision(State.REFUSED, "it " + upgradeError, true);
        }
        // Keep resending a refused part, because the cause, such as a full disk, may go away.
        return report.refusedVersion().equals(version)
                ? new Decision(State.REFUSED, report.refusal(), true)
                : new Decision(State.PENDING, "", true);
    }

    private static Decision withoutSending(State state, String reason) {
        return new Decision(state, reason, false);
    }
}
