package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.command.rollout.WorkerPartDelivery;
import java.util.List;
import picocli.CommandLine.Option;

/** Replaces AION's services.yml, for {@code apply} and {@code rollback}. */
final class FileReplacement {

    @Option(names = "--dry-run", description = "Shows what would change, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Skips the confirmation. In a terminal, aionctl asks you before it applies a file"
                    + " that stops every microservice of a device, or names a program that AION can't find.")
    private boolean skipConfirmation;

    /** Set by scripts/run, because one broken program must not keep AION from starting. */
    @Option(names = "--at-start", hidden = true)
    private boolean isAtStart;

    ProgramBuild build() {
        return dryRun ? ProgramBuild.SKIP : isAtStart ? ProgramBuild.TRY : ProgramBuild.REQUIRE;
    }

    /**
     * Asks for confirmation if necessary, sends the file, and prints the response.
     *
     * @param rollback whether the file is an earlier revision. If so, the workers also get the program versions of that
     *     revision
     * @param successMessage the message to print once the file is in effect
     */
    void run(Env env, AionApi api, FileChange change, boolean rollback, String successMessage) {
        String pathPrefix = rollback ? "/api/file?rollback=true&dryRun=" : "/api/file?dryRun=";
        if (!dryRun && !skipConfirmation && env.inIsTerminal() && env.errIsTerminal()) {
            // Do a dry run first, to learn what needs confirmation.
            confirmRisks(env, change.submit(api, "PUT", pathPrefix + true), change);
        }
        if (!dryRun) {
            change.uploadFiles(api);
        }
        FileResponse response = change.submitAndPrint(api, "PUT", pathPrefix + dryRun, "no microservice changes");
        if (response.hasChanges() || response.hasTextChanged()) {
            env.printErr(dryRun ? "nothing was changed (--dry-run)" : successMessage);
        }
        response.addresses().forEach(env::printErr);
        if (response.stopsAllServices() && !dryRun) {
            env.printErr("To undo it: aionctl rollback");
        }
        if (!dryRun && !response.changedWorkers().isEmpty()) {
            // Wait for the connected workers to receive the services.yml files that the master generates for them.
            List<String> programs = rollback || isAtStart ? List.of() : response.newPrograms();
            WorkerPartDelivery.await(env, api, response.changedWorkers(), programs);
        }
    }

    private static void confirmRisks(Env env, FileResponse preview, FileChange change) {
        change.folder()
                .flatMap(preview::missingProgramsWarning)
                .ifPresent(reason -> confirm(env, "AION would not find a program: " + reason, "Apply it anyway?"));
        if (preview.stopsAllServices()) {
            confirm(
                    env,
                    change.fileName() + " stops every running microservice: " + preview.previousServiceNames(),
                    "Stop them all?");
        } else {
            preview.fullyStoppedWorkers()
                    .ifPresent(names ->
                            confirm(env, change.fileName() + " stops every microservice on " + names, "Stop them?"));
        }
    }

    private static void confirm(Env env, String warning, String question) {
        env.printErr(warning);
        if (!StandardInput.confirm(env, question)) {
            throw CommandFailedException.refused("Nothing was changed. Add --yes to apply the file without a prompt.");
        }
    }
}
