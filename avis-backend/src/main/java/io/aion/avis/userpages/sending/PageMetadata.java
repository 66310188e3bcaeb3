package io.aion.avis.userpages.sending;

import io.aion.json.JsonErrors;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.springframework.web.ErrorResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses and validates the JSON that a user-defined web page sends. A page supplies only a kanban's metadata, so it
 * can't refer to files or devices.
 */
public final class PageMetadata {

    /** Far more than a form needs. Larger data must be sent as files. */
    static final int MAX_BYTES = 64 << 10;

    static final String SENDER_FIELD = "aionPage";

    private PageMetadata() {}

    public static JsonNode parse(InputStream body) throws IOException {
        return parse(body.readNBytes(MAX_BYTES + 1));
    }

    /**
     * Parses a list of alarm ids. The limit is 1 MiB, so that one request can acknowledge a whole alarm flood. If
     * several requests were needed, a disconnect between them would leave some alarms unacknowledged.
     */
    public static JsonNode parseAlarmIds(InputStream body) throws IOException {
        return readJson(body.readNBytes(1 << 20));
    }

    public static JsonNode parse(byte[] json) {
        if (json.length > MAX_BYTES) {
            throw ProblemException.tooLarge("metadata from a page is limited to 64 KiB. Send larger data as a file.");
        }
        return readJson(json);
    }

    private static JsonNode readJson(byte[] json) {
        try {
            return JsonMapper.shared().readTree(json);
        } catch (JacksonException e) {
            throw ProblemException.badRequest("the submitted data is not JSON: " + JsonErrors.describe(e));
        }
    }

    /**
     * Sets and returns the field {@code aionPage}, which identifies the page and the user. Overwrites any value that
     * the page has sent.
     */
    public static ObjectNode addSender(ObjectNode metadata, UserPage page, String user) {
        return metadata.putObject(SENDER_FIELD).put("name", page.name()).put("user", user);
    }

    public static Kanban toKanban(JsonNode metadata) {
        if (!metadata.isObject()) {
            throw ProblemException.badRequest("the metadata must be an object, such as {\"name\": \"Kim\"}");
        }
        // Names that start with "aion-" are reserved. For example, "aion-payloads" could make a microservice read and
        // delete the payloads of other kanban.
        if (metadata.propertyNames().stream().anyMatch(name -> name.startsWith("aion-"))) {
            throw ProblemException.badRequest(
                    "names that begin with 'aion-' are reserved, and a page may not use them in its metadata");
        }
        try {
            return KanbanCodec.fromJson(JsonMapper.shared().writeValueAsBytes(Map.of("metadata", metadata)));
        } catch (BadKanban e) {
            throw ProblemException.badRequest(e.reason());
        }
    }

    /** Creates the error for a microservice or topic that the page's entry in services.yml does not list. */
    public static ErrorResponseException notListedError(UserPage page, String settingName, String name) {
        return ProblemException.forbidden(
                "'" + name + "' is not in '" + settingName + "' of the page " + page.name() + ". To let the page use '"
                        + name + "', add it to the page's '" + settingName + "' list in services.yml.");
    }
}
