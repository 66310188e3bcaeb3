package io.aion.ctl.command.web;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.cluster.Kubectl;
import io.aion.ctl.command.AionCommand;
import picocli.CommandLine.Command;

/** Prints a link to the web page with a one-time sign-in code. */
@Command(
        name = "web",
        description =
                "Prints a sign-in link for AION's web page, with permission to make changes. The link works once, within 10 minutes.")
public final class WebCommand extends AionCommand {

    @Override
    protected ExitCode run(AionApi api) {
        String code = api.send("POST", "/api/page/codes").text("code");
        if (code.isEmpty()) {
            throw CommandFailedException.failed("AION's response contains no sign-in code");
        }
        // Show "localhost", which is more familiar than 127.0.0.1.
        String pageUrl = api.baseUrl().replaceFirst("^http://127\\.0\\.0\\.1(?=[:/]|$)", "http://localhost");
        env().println(pageUrl + "/#code=" + code);
        if (Kubectl.of(env()).isPresent()) {
            env().out().flush();
            env().printErrNow("The link works until you end this command with Ctrl-C.");
            // On Kubernetes, the link uses a port that kubectl forwards until aionctl exits. So wait for kubectl, the
            // only child process.
            ProcessHandle.current()
                    .children()
                    .forEach(kubectl -> kubectl.onExit().join());
        }
        return ExitCode.OK;
    }
}
