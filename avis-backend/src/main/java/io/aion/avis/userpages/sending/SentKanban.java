package io.aion.avis.userpages.sending;

import io.aion.services.Secrets;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A kanban that a page has sent.
 *
 * @param subject what the audit log says of it
 */
public record SentKanban(String flow, String subject) {

    /** The fields of these metadata for a subject, without secrets. */
    public static String values(JsonNode metadata) {
        return metadata.propertyStream()
                .filter(field -> !field.getKey().equals(PageMetadata.SENDER))
                .map(field -> field.getKey() + "="
                        + Secrets.mask(field.getKey(), field.getValue().toString()))
                .collect(Collectors.joining(" "));
    }
}
