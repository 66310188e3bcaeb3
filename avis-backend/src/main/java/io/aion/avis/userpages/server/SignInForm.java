package io.aion.avis.userpages.server;

import io.aion.avis.signin.PageSignIn;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.util.HtmlUtils;

/**
 * The sign-in form of a web page that a user defines in services.yml. It is served on the page's port but sandboxed
 * into a separate origin, so that the page's scripts can't read the password.
 */
record SignInForm(UserPage page, PageSignIn signIn) {

    /** Matches a safe return address: a path on this origin, and an optional fragment. */
    private static final Pattern RETURN_URL = Pattern.compile("(/(?!/)[!-~&&[^#\\\\]]*)(#[!-~]*)?");

    private static final String HTML_TEMPLATE = """
            <!doctype html>
            <html lang="%4$s">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>%1$s</title>
            <style>
              form { font: 1.1rem system-ui, sans-serif; display: grid; gap: 1rem; max-width: 20rem; margin: 10vh auto; }
              label { display: grid; gap: .25rem; }
              input, button { font: inherit; padding: .6rem; }
              h1, p { margin: 0; }
            </style>
            <form method="post">
              <h1>%1$s</h1>
              <label>%5$s <input name="name" autocomplete="username" autocapitalize="none" required></label>
              <label>%6$s <input name="password" type="password" autocomplete="current-password" required></label>
              <button>%7$s</button>
              <p role="alert">%2$s</p>%3$s
            </form>
            </html>
            """;

    private static final String NO_USERS_HINT = """
            <p>Nobody can sign in yet. On the device, run <code>aionctl web user add NAME --role %s</code>.
            To turn off sign-in instead, set <code>access: open</code> for this page in services.yml.</p>
            """;

    /** The translations, keyed by the start of the English text. */
    private static final Map<String, String> JAPANESE_TEXTS = Map.of(
            "Sign in to %s",
            "%s にサインイン",
            "Sign in",
            "サインイン",
            "Name",
            "名前",
            "Password",
            "パスワード",
            "Name or password",
            "名前またはパスワードが違います。",
            "Too many wrong",
            "パスワードの誤りが多すぎます。15 分後にやり直してください。",
            "This page is for",
            "このユーザーには、このページを使う権限がありません。",
            "This connection",
            "接続が暗号化されていません。services.yml でこのページに certificate を設定してください。",
            "<p>Nobody",
            "<p>ユーザーが未登録です。デバイスで <code>aionctl web user add NAME --role %s</code> を実行してください。</p>");

    void show(HttpServletRequest request, HttpServletResponse response, String problem) throws IOException {
        requireSignInEnabled();
        // Use the browser's first supported language, as the generated dashboards do.
        String language = Collections.list(request.getLocales()).stream()
                .map(Locale::getLanguage)
                .filter(List.of("en", "ja")::contains)
                .findFirst()
                .orElse("en");
        UnaryOperator<String> translate = language.equals("ja") ? SignInForm::translateToJapanese : text -> text;
        String noUsersHint = signIn.hasUsers(page)
                ? ""
                : translate.apply(NO_USERS_HINT).formatted(page.access().name().toLowerCase(Locale.ROOT));
        response.setHeader(
                "Content-Security-Policy",
                "sandbox allow-forms; default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'");
        response.setContentType("text/html;charset=UTF-8");
        response.getWriter()
                .write(HTML_TEMPLATE.formatted(
                        translate.apply("Sign in to %s").formatted(HtmlUtils.htmlEscape(page.name())),
                        HtmlUtils.htmlEscape(translate.apply(problem)),
                        noUsersHint,
                        language,
                        translate.apply("Name"),
                        translate.apply("Password"),
                        translate.apply("Sign in")));
    }

    /**
     * Translates by the longest key that the text starts with. All matching keys are prefixes of the text, so the
     * longest sorts last.
     */
    private static String translateToJapanese(String text) {
        return JAPANESE_TEXTS.keySet().stream()
                .filter(text::startsWith)
                .max(Comparator.naturalOrder())
                .map(JAPANESE_TEXTS::get)
                .orElse(text);
    }

    /** Signs in, and redirects back with the session id in the URL fragment, which browsers never send to servers. */
    void submit(HttpServletRequest request, HttpServletResponse response) throws IOException {
        requireSignInEnabled();
        // Browsers post in the form's encoding without naming it, and Tomcat would assume Latin-1.
        request.setCharacterEncoding(StandardCharsets.UTF_8);
        try {
            String session = signIn.signIn(page, parameter(request, "name"), parameter(request, "password"), request);
            Matcher returnUrl = RETURN_URL.matcher(parameter(request, "back"));
            boolean isSafeUrl = returnUrl.matches();
            response.setStatus(HttpStatus.SEE_OTHER.value());
            response.setHeader(
                    "Location",
                    (isSafeUrl ? returnUrl.group(1) : "/") + "#aion-session=" + session
                            + (isSafeUrl ? Objects.requireNonNullElse(returnUrl.group(2), "") : ""));
        } catch (ErrorResponseException e) {
            String detail = String.valueOf(e.getBody().getDetail());
            response.setStatus(e.getStatusCode().value());
            show(request, response, Character.toUpperCase(detail.charAt(0)) + detail.substring(1) + ".");
        }
    }

    private void requireSignInEnabled() {
        if (page.access() == UserPage.Access.OPEN) {
            throw ProblemException.notFound("a page with 'access: open' has no sign-in");
        }
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }
}
