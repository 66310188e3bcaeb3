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
 * A finished kanban as pages get it. The JSON is made once for all browsers.
 *
 * @param finished milliseconds since the epoch
 */
public record ShownKanban(String service, String json, long finished) {

    /** The address under which a page gets a file. */
    static String url(DataLinks links, String path) {
        String link = links.to(path);
        return "/aion/file" + link.substring(link.indexOf('?'));
    }

    /** The path of an entry of {@code files}: absolute, or below {@code AION_HOME/Data}. */
    static String path(JsonNode file) {
        return URLDecoder.decode(
                file.path("url").asString().replaceFirst(".*?path=([^&]*).*", "$1"), StandardCharsets.UTF_8);
    }

    /** The members of a message about it. A browser gets an age, because its clock may be wrong. */
    public String members(Clock clock) {
        return "\"age\":" + Math.max(0, clock.millis() - finished) + ",\"kanban\":" + json;
    }

    /** Links expire, and the newest kanban of a microservice may be days old. */
    ShownKanban withFreshLinks(DataLinks links, Clock clock) {
        if (clock.millis() - finished < Duration.ofHours(1).toMillis() || json.endsWith("\"files\":[]}")) {
            return this;
        }
        JsonNode kanban = JsonMapper.shared().readTree(json);
        for (JsonNode file : kanban.path("files")) {
            ((ObjectNode) file).put("url", url(links, path(file)));
        }
        return new ShownKanban(service, kanban.toString(), finished);
    }
}
