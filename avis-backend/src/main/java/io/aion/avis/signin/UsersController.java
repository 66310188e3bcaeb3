package io.aion.avis.signin;

import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.Sessions;
import io.aion.avis.signin.access.User;
import io.aion.spring.ProblemException;
import java.util.List;
import java.util.Objects;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP endpoints for managing the users who sign in with a password. */
@RestController
@RequestMapping("/api/users")
public record UsersController(Users users, Passwords passwords, Sessions sessions, PageSignIn pageSignIn) {

    /** A user's name and role. */
    public record UserView(String name, String role) {
        static UserView of(User user) {
            return new UserView(user.name(), user.role().toString());
        }
    }

    /** The role and password to set for a user. The password is never logged. */
    public record NewUser(String role, String password) {
        public NewUser {
            role = Objects.requireNonNullElse(role, "");
            password = Objects.requireNonNullElse(password, "");
        }

        @Override
        public String toString() {
            return "NewUser[" + role + ", ***]";
        }
    }

    /** Lists the users of the web page, with their roles. */
    @GetMapping
    public List<UserView> all() {
        return users.all().stream().map(UserView::of).toList();
    }

    /** Adds a user, or changes a user's role and password. Ends that user's sessions. */
    @PutMapping("/{name}")
    public UserView put(@PathVariable String name, @RequestBody NewUser newUser) {
        String userName = User.name(name)
                .orElseThrow(() -> ProblemException.badRequest(
                        "a user name may have up to 64 characters: letters, digits, and . _ - @"));
        Role role = Role.fromName(newUser.role())
                .orElseThrow(() -> ProblemException.badRequest(
                        "the role must be screen (may use only the web pages defined in services.yml), viewer (read-only) or operator (may change"
                                + " everything), not '" + newUser.role() + "'"));
        User user = new User(userName, role, passwords.hash(newUser.password()));
        users.put(user);
        sessions.endSessionsOf(userName);
        pageSignIn.endSessionsOf(userName);
        return UserView.of(user);
    }

    /** Removes a user, and ends that user's sessions. */
    @DeleteMapping("/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void remove(@PathVariable String name) {
        String userName = User.name(name).orElse(name);
        if (!users.remove(userName)) {
            throw ProblemException.notFound(
                    "there is no user " + userName + "; 'aionctl web user list' shows all users");
        }
        sessions.endSessionsOf(userName);
        pageSignIn.endSessionsOf(userName);
    }
}
