package io.aion.broker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.KnownSecrets;
import io.aion.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that secrets are masked in the output of microservices and in error messages. The tests print random secrets
 * in random contexts and encodings, split the text at random positions, and search what is shown for leaks.
 */
class MaskingPropertyTest {

    /** The surrounding text has none of these letters, so each one in the output is a leak. */
    private static final String SECRET_LETTERS = "GHJKLMNQRVWXYZ";

    private static final int[] SECRET_SYMBOLS =
            " \"'\\/+=&;:@%?#,{}<>*$\tü鍵😀".codePoints().toArray();
    private static final List<String> SURROUNDINGS = List.of(
            "%s",
            "login failed with %s again",
            "host=db password=%s user=me",
            "server=db;password=%s;",
            "{\"path\":\"/in/%s\",\"status\":400}",
            "get /in?code=%s&n=1",
            "get /in?token=%s",
            "amqp://me:%s@host/v",
            "größe=%s%%");
    private static final JsonMapper ASCII_JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII, JsonWriteFeature.ESCAPE_FORWARD_SLASHES)
            .build();
    private static final List<UnaryOperator<String>> ENCODINGS = List.of(
            secret -> secret,
            JsonMapper.shared()::writeValueAsString,
            ASCII_JSON::writeValueAsString,
            secret -> ASCII_JSON.writeValueAsString(ASCII_JSON.writeValueAsString(secret)),
            secret -> URLEncoder.encode(secret, StandardCharsets.UTF_8),
            secret -> URLEncoder.encode(secret, StandardCharsets.UTF_8).replace("+", "%20"));

    @TempDir
    Path root;

    @Test
    void noPartOfASecretIsInTheLastLinesTheStoredLinesOrTheFollowedLog() {
        Seeds.forEach(30, random -> {
            List<String> secrets = List.of(secret(random), secret(random));
            OutputLog log = new OutputLog(Files.createTempDirectory(root, "run"), secrets);
            // One text in four starts with dashes that almost fill the readers' 64 KiB buffer, so that a secret may
            // span two buffers.
            StringBuilder text =
                    new StringBuilder(random.nextInt(4) == 0 ? "-".repeat(65_536 - random.nextInt(60)) : "");
            for (int i = 0; i < 4; i++) {
                text.append(line(pick(secrets, random), random)).append(pick(List.of("", " ", "\n"), random));
            }
            byte[] bytes = (text + "\nend\n").getBytes(StandardCharsets.UTF_8);
            ByteArrayOutputStream followed = new ByteArrayOutputStream();
            StringBuilder stored = new StringBuilder();
            try (InstanceLog.LogFollower follower = log.follow(0);
                    OutputReader reader = log.read("")) {
                // Prints the text in pieces of up to 80 bytes, but most of the dashes at once.
                for (int start = 0, end; start < bytes.length; start = end) {
                    end = Math.min(
                            bytes.length,
                            start
                                    + (start == 0 && bytes.length > 65_000
                                            ? 65_000 + random.nextInt(700)
                                            : 1 + random.nextInt(80)));
                    print(log, Arrays.copyOfRange(bytes, start, end));
                    // The second call shows a line that has stopped growing.
                    follower.copyTo(followed);
                    follower.copyTo(followed);
                    reader.next().ifPresent(chunk -> stored.append(chunk.text()));
                    assertNoLeak(withoutEnd(log.lastLines(10)), secrets);
                }
                reader.next().ifPresent(chunk -> stored.append(chunk.text()));
            }
            for (String output :
                    List.of(followed.toString(StandardCharsets.UTF_8), stored.toString(), log.lastLines(10))) {
                assertNoLeak(output, secrets);
                assertThat(output).contains("***").endsWith("end\n");
            }
        });
    }

    /** Operators see these messages, for example in health alerts and mails. */
    @Test
    void noPartOfASecretIsInAnErrorMessageThatItsSenderTruncated() {
        Seeds.forEach(200, random -> {
            Path home = Files.createTempDirectory(root, "home");
            String secret = secret(random);
            Files.writeString(Files.createDirectory(home.resolve("secrets")).resolve("hook"), secret + "\n");
            String line = line(secret, random);
            int end = line.offsetByCodePoints(0, random.nextInt(line.codePointCount(0, line.length()) + 1));
            String message = line.substring(0, end) + pick(List.of("", " ...", "…"), random);
            KnownSecrets known = new KnownSecrets(new AionHome(home), ServicesFile::empty, List::of);
            assertNoLeak(withoutEnd(known.mask(message)), List.of(secret));
        });
    }

    /**
     * Removes the dashes, a final ellipsis, and the last three characters. Up to three characters of a truncated secret
     * stay visible, because an ordinary word may end with them too.
     */
    private static String withoutEnd(String text) {
        return text.replace("-".repeat(100), "").replaceFirst(".{0,3}( \\.\\.\\.| ?…|\uFFFD)?$", "");
    }

    private static void assertNoLeak(String output, List<String> secrets) {
        assertThat(output.replace("-".repeat(100), ""))
                .as("%s", secrets)
                .doesNotContainPattern("[" + SECRET_LETTERS + "鍵😀]");
    }

    private static String secret(Random random) {
        return random.ints(4 + random.nextInt(random.nextInt(10) == 0 ? 300 : 20))
                        .mapToObj(_ -> Character.toString(
                                random.nextInt(3) == 0
                                        ? SECRET_SYMBOLS[random.nextInt(SECRET_SYMBOLS.length)]
                                        : SECRET_LETTERS.charAt(random.nextInt(SECRET_LETTERS.length()))))
                        .collect(Collectors.joining())
                + "Z";
    }

    private static String line(String secret, Random random) {
        return pick(SURROUNDINGS, random).formatted(pick(ENCODINGS, random).apply(secret));
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static void print(OutputLog log, byte[] bytes) throws IOException {
        Files.write(log.currentFile(), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
