package io.aion.avis.signin;

import io.aion.avis.page.PageFiles;
import io.aion.spring.ApiToken;
import io.aion.spring.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Passes the API token to a browser: the token's holder requests a one-time code, and the browser exchanges it. These
 * paths are exempt from the general token check, so each method checks its own credentials.
 */
@RestController
@RequestMapping("/api/page")
public record SignInController(
        SignInCodes codes,
        ApiToken token,
        PageFiles pageFiles,
        CallerResolver callers,
        SignInProperties settings,
        SignInAudit audit) {

    /** The path at which a browser exchanges its code. */
    static final String SIGN_IN_PATH = "/api/page/sign-in";

    private static final String BEARER_PREFIX = "Bearer ";

    /** A one-time sign-in code. Never logged. */
    public record Code(String code) {
        public Code {
            code = Objects.requireNonNullElse(code, "");
        }

        @Override
        public String toString() {
            return "Code[***]";
        }
    }

    /** The API token. Never logged. */
    public record Token(String token) {
        @Override
        public String toString() {
            return "Token[***]";
        }
    }

    /** Creates a one-time code for a sign-in link. The code can be exchanged for the caller's token. */
    @PostMapping("/codes")
    public ResponseEntity<Code> code(@RequestHeader(name = "Authorization", defaultValue = "") String authorization) {
        String bearer = authorization.startsWith(BEARER_PREFIX) ? authorization.substring(BEARER_PREFIX.length()) : "";
        if (!token.matches(bearer)) {
            throw new ProblemException(
                    HttpStatus.UNAUTHORIZED,
                    "to create a sign-in code, send the token from AION_HOME/token as 'Authorization: Bearer TOKEN'");
        }
        if (!pageFiles.isBundled()) {
            throw ProblemException.unavailable(
                    "this AION was built without its web page. Install Node.js 18 or later with"
                            + " npm (sudo apt-get install nodejs npm), and build AION again.");
        }
        return uncached(new Code(codes.create(bearer)));
    }

    /** Exchanges a one-time code for the API token. */
    @PostMapping("/sign-in")
    public ResponseEntity<Token> signIn(@RequestBody Code code, HttpServletRequest request) {
        SessionController.requireEncryption(callers.resolve(request), settings);
        return uncached(
                new Token(audit.runAudited("", callers.resolve(request), "code", () -> exchange(codes, code.code()))));
    }

    /**
     * Consumes a code, and returns the API token. Throws an HTTP error for an invalid code, or after too many failures.
     */
    static String exchange(SignInCodes codes, String code) {
        try {
            return codes.exchange(code)
                    .orElseThrow(() -> ProblemException.forbidden(
                            "this sign-in code is wrong, has expired, or was already used. Run 'aionctl web' to get"
                                    + " a new sign-in link."));
        } catch (SignInCodes.TooManyCodeAttemptsException e) {
            throw ProblemException.tooManyRequests("too many wrong sign-in codes; try again in a minute");
        }
    }

    static <T> ResponseEntity<T> uncached(T body) {
        return ResponseEntity.ok().header(HttpHeaders.CACHE_CONTROL, "no-store").body(body);
    }
}
