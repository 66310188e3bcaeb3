package io.aion.ctl.command.web;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.api.ApiService;
import io.aion.ctl.command.AionCommand;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The address of the web page, with a code that signs in. */
@Command(
        name = "web",
        description =
                "Prints an address of AION's web page that allows changes there. It works once, within 10 minutes.")
public final class WebCommand extends AionCommand {

    /** The default of --url, as a person would type it. */
    private static final String DEFAULT_URL = "http://localhost:11080";

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    public WebCommand(Env env) {
        super(env);
    }

    @Override
    protected ExitCode run(AionApi api) {
        String code = api.send(ApiService.BROKER, "POST", "/api/page/codes", "", "")
                .at("code")
                .text();
        if (code.isEmpty()) {
            throw new Failure(ExitCode.FAILED, "AION's answer has no code");
        }
        env().out().println(page() + "/#code=" + code);
        return ExitCode.OK;
    }

    /** Where this command has just found it, by the name that people know. */
    private String page() {
        @Nullable String given = spec.findOption("--url").getValue();
        String known = env().variable("AION_URL");
        String url = Objects.requireNonNullElse(given, known.isEmpty() ? DEFAULT_URL : known);
        return url.strip().replaceFirst("/$", "").replaceFirst("^http://127\\.0\\.0\\.1(?=[:/]|$)", "http://localhost");
    }
}
