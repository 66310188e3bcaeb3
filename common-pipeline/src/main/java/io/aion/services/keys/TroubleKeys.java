package io.aion.services.keys;

import io.aion.services.shape.Key;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.TextRules;
import io.aion.text.TextRule;
import java.util.List;

/**
 * Defines the keys of the {@code trouble} section of services.yml, which says where AION sends its health alerts.
 *
 * <p>The arguments of {@link Key#of} are the name, the type, the default and the description. Any further arguments are
 * synonyms, for which AION suggests this key.
 */
final class TroubleKeys {

    private static final TextRule HEARTBEAT_URL = TextRule.of(
            "(https?://\\S|\\$\\{secret:[A-Za-z0-9._-]+\\})\\S*", 2_048, "a URL or a secret", "${secret:heartbeat}");

    static final Group TROUBLE = new Group(
            "trouble",
            List.of(
                    Key.of(
                            "to",
                            new Text(TextRules.SERVICE_NAME),
                            "none",
                            "the microservice that gets a kanban when a health alert starts or ends",
                            "nextService",
                            "service",
                            "name"),
                    Key.of(
                            "heartbeat",
                            new Text(HEARTBEAT_URL),
                            "none",
                            "AION calls this URL every 2 minutes while the device is healthy",
                            "url",
                            "ping")));

    private TroubleKeys() {}
}
