package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.command.rollout.RolloutStatusCommand;
import io.aion.ctl.json.Json;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Applies an earlier revision of services.yml. */
@Command(
        name = "rollback",
        description = "Applies an earlier services.yml again: the previous one, or the given revision.")
public final class RollbackCommand extends AionCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "REVISION",
            description =
                    "Revision id from 'aionctl get revisions', or a prefix of it. Default: the previous revision.")
    private Optional<String> revision = Optional.empty();

    @Mixin
    private final FileReplacement fileReplacement = new FileReplacement();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Override
    protected ExitCode run(AionApi api) {
        List<String> ids = api.get("/api/file/revisions").items().stream()
                .map(entry -> entry.text("id"))
                .toList();
        String id = revision.isEmpty()
                ? revisionBeforeRollout(api, ids).orElseGet(() -> selectRevision(ids))
                : selectRevision(ids);
        String text = api.getText("/api/file/revisions/" + id, true);
        FileChange change = new FileChange(env(), output, "revision " + id, text, Optional.empty());
        fileReplacement.run(env(), api, change, true, "applied revision " + id);
        return ExitCode.OK;
    }

    /**
     * Returns the revision that was in effect before an active or rolled-back roll-out, or empty if there is none. A
     * roll-out applies a change to the workers in stages.
     *
     * <p>For a rolled-back roll-out, the result is the newest revision, because reverting the roll-out restored it. The
     * usual default, the second newest revision, would apply the faulty change again.
     */
    private static Optional<String> revisionBeforeRollout(AionApi api, List<String> ids) {
        Json rollout = RolloutStatusCommand.fetch(api);
        if (RolloutStatusCommand.isRolledBack(rollout)) {
            return ids.stream().findFirst();
        }
        return Optional.of(rollout.text("previous"))
                .filter(id -> RolloutStatusCommand.isActive(rollout) && ids.contains(id));
    }

    /** Selects the requested revision, or by default the previous one. The ids are ordered newest first. */
    private String selectRevision(List<String> ids) {
        if (revision.isEmpty()) {
            return ids.stream()
                    .skip(1)
                    .findFirst()
                    .orElseThrow(() -> CommandFailedException.refused(
                            "there is no earlier revision of services.yml; nothing was changed"));
        }
        // Reject an argument such as deployment/NAME, which `kubectl rollout undo` takes.
        if (!CommandAliases.withoutKind(revision.get()).equals(revision.get())) {
            throw CommandFailedException.usage(
                    "a rollback replaces the whole services.yml, not one microservice; 'aionctl rollback --dry-run' shows"
                            + " what that would change");
        }
        List<String> matches =
                ids.stream().filter(id -> id.startsWith(revision.get())).toList();
        if (matches.size() != 1) {
            throw CommandFailedException.refused(
                    (matches.isEmpty() ? "no revision begins with " : matches.size() + " revisions begin with ")
                            + revision.get() + "; 'aionctl get revisions' lists them");
        }
        return matches.getFirst();
    }
}
