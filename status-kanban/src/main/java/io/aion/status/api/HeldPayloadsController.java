package io.aion.status.api;

import io.aion.status.statics.StaticStore;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tells the data-sweeper which payloads are needed by kanban that wait in Redis instead of in a queue. */
@RestController
public record HeldPayloadsController(StaticStore statics, StringRedisTemplate redis) {

    /** Matches the key of a payload reference in a kanban's JSON. */
    private static final Pattern KEY = Pattern.compile("\"key\":\"([0-9a-f-]{36})\"");

    /** Lists the keys of the payloads that static kanban and the unsent outputs of rules refer to. */
    @GetMapping("/api/board/payloads")
    public Set<String> held() {
        Set<String> keys = new HashSet<>();
        Consumer<Object> collect =
                json -> KEY.matcher(json.toString()).results().forEach(key -> keys.add(key.group(1)));
        statics.forEach((_, entry) -> collect.accept(StaticStore.toJson(entry.kanban())));
        // RuleStore keeps a hash for each rule, and RuleJournal a field for each unsent output.
        try (var rules = redis.scan(matching("aion:{rules:*").type("hash").build())) {
            for (String rule : rules.stream().toList()) {
                try (var outputs =
                        redis.opsForHash().scan(rule, matching("output:*").build())) {
                    outputs.forEachRemaining(output -> collect.accept(output.getValue()));
                }
            }
        }
        return keys;
    }

    private static ScanOptions.ScanOptionsBuilder matching(String pattern) {
        return ScanOptions.scanOptions().count(1_000).match(pattern);
    }
}
