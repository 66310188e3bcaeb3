package io.aion.avis.signin;

import io.aion.avis.signin.access.AttemptLimiter;
import io.aion.avis.signin.access.Caller;
import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.SignedInPerson;
import io.aion.avis.signin.access.User;
import io.aion.spring.ProblemException;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Authenticates users by password. Limits failed attempts per address and per user, whichever page they come from. */
record PasswordCheck(Users users, Passwords passwords, AttemptLimiter attempts) {

    boolean hasUserWithRole(Predicate<Role> roleFilter) {
        return users.all().stream().map(User::role).anyMatch(roleFilter);
    }

    /** Returns the authenticated user. Throws an HTTP error for a wrong password, or after too many failures. */
    SignedInPerson authenticate(String typedName, String password, Caller caller) {
        Optional<String> name = User.name(typedName);
        String limitKey = name.orElse("");
        if (!attempts.tryBegin(caller.address(), limitKey)) {
            throw ProblemException.tooManyRequests("too many wrong passwords; try again in 15 minutes");
        }
        @Nullable User user = name.flatMap(users::find).orElse(null);
        // Verify the password even for an unknown user, so that timing does not reveal which users exist.
        if (!passwords.matches(password, user == null ? null : user.hash()) || user == null) {
            throw ProblemException.forbidden("name or password is wrong");
        }
        attempts.recordSuccess(caller.address(), limitKey);
        return new SignedInPerson(user.name(), user.role(), SignedInPerson.Source.PASSWORD);
    }
}
