package io.aion.avis.signin;

import io.aion.avis.signin.access.Caller;
import io.aion.avis.signin.access.User;
import io.aion.spring.ApiGuard;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditFilter;
import io.aion.spring.audit.AuditLog;
import jakarta.servlet.http.HttpServletRequest;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

/** Records sign-ins, and changes that were rejected as unauthorized, in the audit log. */
record SignInAudit(AuditLog log, Users users) {

    static String displayAddress(Caller caller) {
        return caller.address().isEmpty() ? "behind a proxy" : caller.address();
    }

    /**
     * Runs a sign-in, and records its outcome. Omits an unknown user name, which may be a password typed into the wrong
     * field.
     *
     * @param subject the kind of sign-in, for the audit log: {@code password}, {@code code} or {@code page NAME}
     */
    <T> T runAudited(String typedName, Caller caller, String subject, Supplier<T> signIn) {
        String userName =
                User.name(typedName).flatMap(users::find).map(User::name).orElse("");
        try {
            T result = signIn.get();
            recordSignIn(userName, caller, subject, AuditEntry.DONE);
            return result;
        } catch (ErrorResponseException e) {
            recordSignIn(userName, caller, subject, "refused: " + e.getBody().getDetail());
            throw e;
        }
    }

    /** Records a modifying request that was rejected before it reached {@link AuditFilter}. */
    void recordRejection(HttpServletRequest request, Caller caller, HttpStatus status) {
        if (!ApiGuard.isReadOnly(request)) {
            log.add(
                    AuditFilter.action(request),
                    SessionAuthentication.currentSession()
                            .map(session -> session.person().name())
                            .orElse(""),
                    "page " + displayAddress(caller),
                    request.getMethod() + " " + request.getRequestURI(),
                    "refused: status " + status.value());
        }
    }

    void recordSignIn(String userName, Caller caller, String subject, String result) {
        log.add("sign-in", userName, "page " + displayAddress(caller), subject, result);
    }
}
