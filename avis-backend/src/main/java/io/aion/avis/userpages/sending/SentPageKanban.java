package io.aion.avis.userpages.sending;

import io.aion.services.Secrets;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A kanban that a user-defined web page has sent.
 *
 * @param flowId the id of the flow that the kanban starts
 * @param auditSubject the kanban's description for the audit log
 */
public record SentPageKanban(String flowId, String auditSubject) {

    /** Formats metadata for the audit log, with secrets masked. */
    public static String formatForAudit(JsonNode metadata) {
        return metadata.propertyStream()
                .filter(field -> !field.getKey().equals(PageMetadata.SENDER_FIELD))
                .map(field -> field.getKey() + "="
                        + Secrets.mask(field.getKey(), field.getValue().toString()))
                .collect(Collectors.joining(" "));
    }
}
