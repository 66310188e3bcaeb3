package io.aion.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.OnRabbitMq;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that erasing a person leaves their ID only in the places that the manual lists. It sends the ID through each
 * kind of rule (built-in processing step) and into a health alert, erases it, and searches the device's API, Redis and
 * files for it.
 */
@OnRabbitMq
@Tag("more")
class ErasureSearchTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String ID = "B-4711-marked";

    private static final String SERVICES = """
            trouble: {to: on-call}
            microservices:
              on-call: {readyMade: {compute: {where: $exists(trouble)}}}
              erp: {readyMade: {compute: {set: {number: "$error('unknown badge ' & badge)"}}}}
              gate:
                readyMade: {compute: {where: $exists(badge)}}
                personalData: {metadata: [badge]}
                nextService:
                  default: [{name: kept}, {name: copied}, {name: brief}, {name: daily}, {name: hot}, {name: lone}, {name: erp}]
              kept: {readyMade: {compute: {keep: {badge: null}}}}
              copied: {readyMade: {compute: {keep: {last: null}, set: {last: badge}}}}
              brief: {readyMade: {window: {every: 1s, fields: {badge: [first, list]}}}}
              daily: {readyMade: {window: {every: 24h, fields: {badge: [last, list, seconds]}}}}
              hot: {readyMade: {alarm: {when: bar > 100, for: 1s, text: "{badge} is at the press"}}}
              lone: {readyMade: {alarm: {silence: 1s, by: badge}}}
              printer:
                command: [sh, -c, "echo seen B-4711''-marked; exec sleep 100000"]
                startup: yes
            """;

    /** Lists the keys, in all databases, whose name or content has the ID. */
    private static final String REDIS_SEARCH = """
            local read = {string = {'GET'}, hash = {'HGETALL'}, set = {'SMEMBERS'}, list = {'LRANGE', 0, -1},
              zset = {'ZRANGE', 0, -1}, stream = {'XRANGE', '-', '+'}}
            local found = {}
            for db = 0, 15 do
              redis.call('SELECT', db)
              for _, key in ipairs(redis.call('KEYS', '*')) do
                local how = read[redis.call('TYPE', key).ok]
                if string.find(key .. cjson.encode(redis.call(how[1], key, unpack(how, 2))), ARGV[1], 1, true) then
                  table.insert(found, key)
                end
              end
            end
            return redis.status_reply(table.concat(found, ' '))
            """;

    private static final String ALARM_HISTORY = "/api/kanban/alarms?rules=hot,lone,on-call&fields=alarm,badge,trouble";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void erasedIdRemainsOnlyInThePlacesThatTheManualLists() throws Exception {
        try (Device device = Device.onShared(folder)) {
            device.apply(SERVICES);
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> device.change(
                                    "POST",
                                    "/api/services/gate/1/kanban",
                                    "{\"metadata\":{\"bar\":120,\"badge\":\"" + ID + "\"}}")
                            != null);
            // First waits until the ID has reached every place.
            for (String path : List.of(
                    "/api/kanban?service=brief",
                    "/api/kanban?service=hot",
                    "/api/kanban?service=lone",
                    "/api/board/kept/kept",
                    "/api/logs",
                    ALARM_HISTORY,
                    // The health alert about the dead kanban of erp quotes the ID.
                    "/api/kanban?service=on-call")) {
                await(path).atMost(LIMIT).until(() -> device.ask(path).body().contains(ID));
            }
            await().atMost(LIMIT).until(() -> searchRedis(device).contains("daily"));
            // Another person's kanban clears the alarm. That output still has the text of the raised alarm.
            device.change("POST", "/api/services/hot/1/kanban", "{\"metadata\":{\"bar\":20,\"badge\":\"other\"}}");
            await().atMost(LIMIT)
                    .until(() -> device.ask("/api/kanban?service=hot").body().contains("cleared"));

            // The erasure also removes the dead kanban of erp, which clears the health alert.
            device.aionctl().run("erase", "person", ID, "--yes").exits(0);

            await().atMost(LIMIT)
                    .until(() ->
                            device.ask("/api/kanban?service=on-call").body().contains("cleared"));
            // The comments below quote the manual's exceptions.
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(search(device))
                            .containsExactlyInAnyOrder(
                                    // "an ID that a rule has copied into a field that no metadata names"
                                    "/api/board/kept/copied", "Redis: copied"));
        }
    }

    /** Returns every API path, Redis key and file that contains the ID. */
    private static Set<String> search(Device device) throws IOException {
        Set<String> places = new TreeSet<>();
        List<String> services =
                List.of("gate", "kept", "copied", "brief", "daily", "hot", "lone", "printer", "erp", "on-call");
        device.get("/api/openapi.json").path("paths").forEachEntry((template, calls) -> {
            // An event stream never ends, and contains only what happens after the call.
            if (calls.has("get") && !template.endsWith("/events")) {
                boolean takesService = !template.contains("{")
                        && calls.path("get").findValuesAsString("name").contains("service");
                String query = takesService ? "?service={name}" : "";
                services.stream()
                        .flatMap(service -> Stream.of(template, template + query)
                                .map(path -> path.replace("{number}", "1").replaceAll("\\{\\w+}", service)))
                        .distinct()
                        .filter(path -> device.ask(path).body().contains(ID))
                        .forEach(places::add);
            }
        });
        if (device.ask(ALARM_HISTORY).body().contains(ID)) {
            places.add(ALARM_HISTORY);
        }
        for (String key : searchRedis(device).split(" ", -1)) {
            places.add("Redis: "
                    + services.stream().filter(key::contains).findFirst().orElse(key));
        }
        try (Stream<Path> files = Files.walk(device.home())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try {
                    if (Files.readString(file, ISO_8859_1).contains(ID)) {
                        places.add(device.home().relativize(file).toString());
                    }
                } catch (NoSuchFileException _) {
                    // AION has replaced a temporary file.
                }
            }
        }
        return places;
    }

    private static String searchRedis(Device device) throws IOException {
        URI url = URI.create(device.redis().url());
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            if (url.getUserInfo() != null) {
                socket.getOutputStream()
                        .write(("AUTH " + url.getUserInfo().replace(':', ' ') + "\r\n").getBytes(ISO_8859_1));
                assertThat(in.readLine()).isEqualTo("+OK");
            }
            socket.getOutputStream()
                    .write(("EVAL \"" + REDIS_SEARCH.replace('\n', ' ') + "\" 0 " + ID + "\r\n").getBytes(ISO_8859_1));
            String reply = in.readLine();
            assertThat(reply).startsWith("+");
            return reply.substring(1);
        }
    }
}
