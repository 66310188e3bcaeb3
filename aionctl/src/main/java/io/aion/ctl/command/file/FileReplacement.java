package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.command.rollout.PartDelivery;
import picocli.CommandLine.Option;

/** Replaces AION's services.yml, for {@code apply} and {@code rollback}. */
final class FileReplacement {

    @Option(names = "--dry-run", description = "Shows what would change, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Skips the confirmation, even if the file stops every microservice of a device, or AION will not"
                            + " find its programs. aionctl prompts only in an interactive terminal.")
    private boolean yes;

    /**
     * Asks for confirmation if necessary, sends the file, and prints the response.
     *
     * @param rollback whether the file is an earlier revision. If so, the workers also get the program versions of that
     *     revision
     * @param successMessage the message to print once the file is in effect
     */
    void run(Env env, AionApi api, FileChange change, boolean rollback, String successMessage) {
        String path = rollback ? "/api/file?rollback=true&dryRun=" : "/api/file?dryRun=";
        if (!dryRun && !yes && env.inIsTerminal() && env.errIsTerminal()) {
            // Do a dry run first (the path ends in "dryRun="), to learn what needs confirmation.
            confirmRisks(env, change.submit(api, "PUT", path + true), change);
        }
        if (!dryRun) {
            change.sendFiles(api);
        }
        FileAnswer answer = change.send(api, "PUT", path + dryRun, "no microservice changes");
        if (answer.hasChanges() || answer.textChanged()) {
            env.say(dryRun ? "nothing was changed (--dry-run)" : successMessage);
        }
        answer.addresses().forEach(env::say);
        if (answer.stopsAllServices() && !dryRun) {
            env.say("To undo it: aionctl rollback");
        }
        if (!dryRun && !answer.workers().isEmpty()) {
            // Wait for the connected workers to receive the services.yml files that the master generates for them.
            PartDelivery.await(env, api, answer.workers());
        }
    }

    private static void confirmRisks(Env env, FileAnswer plan, FileChange change) {
        change.folder()
                .flatMap(plan::programsNotFound)
                .ifPresent(why -> confirm(env, "A program would not be found: " + why, "Apply it anyway?"));
        if (plan.stopsAllServices()) {
            confirm(env, change.name() + " ends every microservice that runs: " + plan.namesBefore(), "End them all?");
        } else {
            plan.emptiedWorkers()
                    .ifPresent(
                            names -> confirm(env, change.name() + " ends every microservice on " + names, "End them?"));
        }
    }

    private static void confirm(Env env, String warning, String question) {
        env.say(warning);
        if (!StandardInput.confirms(env, question)) {
            throw CommandFailedException.refused("nothing was changed; --yes does not ask");
        }
    }
}
