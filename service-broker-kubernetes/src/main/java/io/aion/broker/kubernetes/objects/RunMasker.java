package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.Run;
import io.aion.broker.runtime.Variables;
import java.util.List;

/** Masks secrets in the messages and output lines of a {@link Run}, one execution of a microservice instance. */
public final class RunMasker {

    private RunMasker() {}

    /**
     * Returns the run with the secrets replaced by {@code ***}. They are replaced in its last output lines, and in the
     * reason why it has not started yet. The output is then shortened to one line.
     */
    public static Run mask(Run run, List<String> secrets) {
        if (run.exit().isEmpty() && run.startingReason().isEmpty()) {
            return run;
        }
        return run.withState(
                run.startingReason().map(text -> Variables.mask(text, secrets)),
                run.isStopping(),
                run.exit()
                        .map(exit -> new Exit(
                                exit.code(),
                                exit.endedAt(),
                                exit.stopRequested(),
                                Exit.summarize(Variables.mask(exit.lastLines(), secrets)))));
    }
}
