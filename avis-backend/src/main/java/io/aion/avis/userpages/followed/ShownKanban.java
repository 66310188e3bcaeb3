package io.aion.avis.userpages.followed;

import io.aion.spring.DataLinks;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A kanban in the form that user-defined web pages receive. It is serialized once for all browsers.
 *
 * @param service the microservice that sent the kanban
 * @param finished the send time, in epoch milliseconds
 */
public record ShownKanban(String service, String json, long finished) {

    /** Returns the signed URL at which a page can load a file. */
    static String signedUrl(DataLinks links, String path) {
        String link = links.urlFor(path);
        return "/aion/file" + link.substring(link.indexOf('?'));
    }

    /** Extracts the path from an entry of {@code files}. It is absolute, or relative to {@code AION_HOME/Data}. */
    static String filePath(JsonNode file) {
        return URLDecoder.decode(
                file.path("url").asString().replaceFirst(".*?path=([^&]*).*", "$1"), StandardCharsets.UTF_8);
    }

    /**
     * Returns the members {@code age} and {@code kanban} for a JSON object, without the braces. An age is sent instead
     * of a time, because the browser's clock may be wrong.
     */
    public String jsonMembers(Clock clock) {
        return "\"age\":" + Math.max(0, clock.millis() - finished) + ",\"kanban\":" + json;
    }

    /** Renews the file links of an old kanban. Links expire, and a microservice's latest kanban may be days old. */
    ShownKanban withFreshLinks(DataLinks links, Clock clock) {
        // Keep the links if the kanban is less than an hour old or has no files.
        if (clock.millis() - finished < Duration.ofHours(1).toMillis() || json.endsWith("\"files\":[]}")) {
            return this;
        }
        JsonNode kanban = JsonMapper.shared().readTree(json);
        for (JsonNode file : kanban.path("files")) {
            ((ObjectNode) file).put("url", signedUrl(links, filePath(file)));
        }
        return new ShownKanban(service, kanban.toString(), finished);
    }
}
