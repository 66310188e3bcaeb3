package io.aion.avis.signin.access;

/**
 * An authenticated user.
 *
 * @param name the user's name, or empty after a sign-in with a code
 * @param role the user's permissions
 * @param source the authentication method; users with the same name but different methods are different users
 */
public record SignedInPerson(String name, Role role, Source source) {

    /** Describes the user for the log. */
    @Override
    public String toString() {
        return name.isEmpty() ? "somebody with a code" : role + " " + name;
    }

    /** The authentication method: a password, a one-time code, or an OpenID Connect provider. */
    public enum Source {
        PASSWORD,
        CODE,
        PROVIDER
    }
}
