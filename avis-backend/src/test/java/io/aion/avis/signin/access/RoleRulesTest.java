package io.aion.avis.signin.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the claims from an OpenID Connect provider map to a role. */
class RoleRulesTest {

    /** In the claim "groups", "maintenance" grants the role operator, and "/works/press" the role viewer. */
    private static final RoleRules GROUPS = new RoleRules("groups", List.of("maintenance"), List.of("/works/press"));

    private static Map<String, Object> claimsWithGroups(String... groups) {
        return Map.of("sub", "4711", "groups", List.of(groups));
    }

    @Test
    void keycloakGroupIsMatchedByItsFullPath() {
        assertThat(GROUPS.roleFor(claimsWithGroups("/maintenance"))).contains(Role.OPERATOR);
        assertThat(GROUPS.roleFor(claimsWithGroups("/works/press"))).contains(Role.VIEWER);
        assertThat(GROUPS.roleFor(claimsWithGroups("/guests/maintenance", "/maintenance/former", "press")))
                .isEmpty();
    }

    @Test
    void dottedClaimNameMatchesANestedOrATopLevelClaim() {
        RoleRules roles = new RoleRules("realm_access.roles", List.of("maintenance"), List.of());
        assertThat(roles.roleFor(Map.of("realm_access", Map.of("roles", List.of("maintenance")))))
                .contains(Role.OPERATOR);
        assertThat(roles.roleFor(Map.of("realm_access.roles", "maintenance"))).contains(Role.OPERATOR);
        assertThat(roles.roleFor(Map.of("realm_access", "maintenance"))).isEmpty();
    }

    @Test
    void refusalListsTheReceivedGroupsOrClaims() {
        assertThat(GROUPS.refusalReason(claimsWithGroups("/guests\n", "/canteen")))
                .contains("[/guests, /canteen]", "[maintenance]");
        assertThat(GROUPS.refusalReason(Map.of("sub", "4711", "roles", "x")))
                .contains("no value for the role claim groups", "[roles, sub]")
                .doesNotContain("4711");
    }
}
