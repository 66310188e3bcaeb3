package io.aion.ctl.command;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.api.AionApi;
import picocli.CommandLine.Option;

/** Replaces AION's services.yml, for {@code apply} and {@code rollback}. */
final class FileReplacement {

    @Option(names = "--dry-run", description = "Shows what would change, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Does not ask, even if the file ends every microservice that runs. Only a terminal is asked. Also applies a file whose programs AION will not find.")
    private boolean yes;

    /**
     * Sends the file and shows the answer.
     *
     * @param rollback whether the file is a revision, which names its workers' programs
     * @param done what is said once the file is in effect
     */
    void run(Env env, AionApi api, FileChange change, boolean rollback, String done) {
        String path = rollback ? "/api/file?rollback=true&dryRun=" : "/api/file?dryRun=";
        boolean terminal = env.inIsTerminal() && env.errIsTerminal();
        if (!dryRun && !yes && (terminal || change.programFolder().isPresent())) {
            FileAnswer plan = change.answer(api, "PUT", path + true);
            change.programFolder().flatMap(plan::programsNotFound).ifPresent(why -> {
                throw new Failure(
                        ExitCode.REFUSED,
                        "a program would not be found: " + why
                                + ". Nothing was changed; --yes applies the file anyway");
            });
            if (terminal) {
                askFirst(env, plan, change);
            }
        }
        FileAnswer answer = change.send(api, "PUT", path + dryRun, "no microservice changes");
        if (answer.different() || answer.otherText()) {
            env.say(dryRun ? "nothing was changed (--dry-run)" : done);
        }
        if (answer.endsEverything() && !dryRun) {
            env.say("To undo it: aionctl rollback");
        }
        if (!dryRun && !answer.workers().isEmpty()) {
            PartDelivery.await(env, api, answer.workers());
        }
    }

    private static void askFirst(Env env, FileAnswer plan, FileChange change) {
        if (plan.endsEverything()) {
            env.say(change.name() + " ends every microservice that runs: " + plan.namesBefore());
            if (!StandardInput.confirms(env, "End them all?")) {
                throw new Failure(ExitCode.REFUSED, "nothing was changed; --yes does not ask");
            }
        }
    }
}
