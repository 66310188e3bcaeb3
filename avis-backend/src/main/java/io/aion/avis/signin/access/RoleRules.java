package io.aion.avis.signin.access;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Maps the claims from an OpenID Connect provider to a role.
 *
 * @param claim the claim to check, such as {@code groups}
 * @param operators the values that grant the role operator
 * @param viewers the values that grant the role viewer; {@code *} admits all of the provider's users
 */
public record RoleRules(String claim, List<String> operators, List<String> viewers) {

    private static final String EVERYBODY = "*";

    /** The maximum number of characters of a provider's data to log. */
    private static final int MAX_LOGGED_CHARS = 1_000;

    /** Returns the highest role that the claims grant, or empty if access is denied. */
    public Optional<Role> roleFor(Map<String, ?> claims) {
        List<String> values = claimValues(claims);
        if (matchesAny(operators, values)) {
            return Optional.of(Role.OPERATOR);
        }
        return viewers.contains(EVERYBODY) || matchesAny(viewers, values) ? Optional.of(Role.VIEWER) : Optional.empty();
    }

    /** Explains, in one line for the log, why the claims grant no role. */
    public String refusalReason(Map<String, ?> claims) {
        List<String> values = claimValues(claims);
        return values.isEmpty()
                ? "the OpenID Connect provider sent no value for the role claim " + claim + ". It sent only the claims "
                        + formatForLog(new TreeSet<>(claims.keySet()))
                        + ". Configure the provider to add the claim to the ID token, or set aion.avis-backend.sign-in.role-claim"
                : "the user matches no role: the claim " + claim + " contains " + formatForLog(values)
                        + ", but aion.avis-backend.sign-in.operators lists " + operators
                        + " and aion.avis-backend.sign-in.viewers lists " + viewers;
    }

    /**
     * Returns whether any value is allowed. Ignores the leading slash of Keycloak's group paths, so
     * {@code /maintenance} matches {@code maintenance}. {@code /guests/maintenance} does not.
     */
    private static boolean matchesAny(List<String> allowed, List<String> values) {
        return values.stream()
                .anyMatch(value ->
                        allowed.contains(value) || (value.startsWith("/") && allowed.contains(value.substring(1))));
    }

    /**
     * Returns the claim's values. A dotted name may refer to a nested claim, such as Keycloak's
     * {@code realm_access.roles}.
     */
    private List<String> claimValues(Map<String, ?> claims) {
        Object node = claims;
        for (String name : claims.containsKey(claim) ? List.of(claim) : List.of(claim.split("\\."))) {
            node = node instanceof Map<?, ?> object ? object.get(name) : null;
        }
        // A claim has a list of values, a single value, or none.
        return node instanceof Collection<?> collection
                ? collection.stream().map(String::valueOf).toList()
                : node == null ? List.of() : List.of(node.toString());
    }

    private static String formatForLog(Collection<String> values) {
        String text = values.toString().replaceAll("\\p{C}", "");
        return text.length() > MAX_LOGGED_CHARS ? text.substring(0, MAX_LOGGED_CHARS) + "…" : text;
    }
}
