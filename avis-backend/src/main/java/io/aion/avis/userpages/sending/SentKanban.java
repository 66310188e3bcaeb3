package io.aion.avis.userpages.sending;

import io.aion.services.Secrets;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A kanban that a user-defined web page has sent.
 *
 * @param flow the id of the flow that the kanban starts
 * @param subject the kanban's description for the audit log
 */
public record SentKanban(String flow, String subject) {

    /** Formats metadata for the audit log, with secrets masked. */
    public static String values(JsonNode metadata) {
        return metadata.propertyStream()
                .filter(field -> !field.getKey().equals(PageMetadata.SENDER))
                .map(field -> field.getKey() + "="
                        + Secrets.mask(field.getKey(), field.getValue().toString()))
                .collect(Collectors.joining(" "));
    }
}
