package io.aion.services.shape;

import io.aion.services.Volumes;
import io.aion.services.yaml.Lookalikes;
import io.aion.text.TextRule;

/**
 * The validation rules for the names and texts in services.yml. The arguments of {@link TextRule#of} are the pattern,
 * the maximum length, a description and an example. A function passed to {@code withReason} explains a mismatch more
 * precisely, or returns an empty string if it can't.
 */
public final class TextRules {

    /** The hostname of a pod is {@code <service>-<NNN>}, and may have at most 63 characters. */
    static final int MAX_SERVICE_NAME_LENGTH = 59;

    /** The characters that are safe in queue names, file names and URLs. */
    private static final String NAME_REGEX = "[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?";

    private static final String NAME_DESCRIPTION =
            "made of letters, digits, '-', '_' and '.' with a letter or digit at both ends";

    public static final TextRule SERVICE_NAME = name(MAX_SERVICE_NAME_LENGTH, "load-watch");
    public static final TextRule DEVICE_NAME = name(128, "device-002");
    /** The name of anything else, such as a port, a page or a topic. */
    public static final TextRule OTHER_NAME = name(63, "http");

    /**
     * A connection key, which becomes part of a RabbitMQ routing key of at most 255 bytes. {@code NameChecks} checks
     * the exact length, including the instance number and escapes.
     */
    public static final TextRule CONNECTION_KEY =
            TextRule.of("[^\\s\\u0000-\\u001F\\u007F]+", 200, "a connection key: a word without spaces", "default");

    /** What Kubernetes accepts as the name of an environment variable. */
    public static final TextRule ENV_NAME = TextRule.of(
                    "[A-Za-z_.-][A-Za-z0-9_.-]*",
                    256,
                    "the name of an environment variable: letters, digits and '_'",
                    "LOG_LEVEL")
            .withReason(TextRules::explainInvalidEnvName);

    /** Linux limits a variable to 128 KiB. A quarter of that leaves room for the other variables. */
    public static final TextRule ENV_VALUE =
            TextRule.of("[^\\u0000]*", 32_768, "a text", "").withReason(text -> "contains a NUL character");

    public static final TextRule ANY_TEXT = TextRule.of("[^\\u0000]*", 4_096, "a text", "");
    public static final TextRule COMMAND_ARGUMENT = TextRule.of("[^\\u0000]*", 32_768, "a text", "");
    public static final TextRule ADDRESS = TextRule.of(
                    "[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*",
                    253,
                    "a host name or an address",
                    "192.168.0.12")
            .withReason(text -> text.contains("://") || text.contains(":")
                    ? "must be only a host name or an address, without scheme or port"
                    : "");
    public static final TextRule ABSOLUTE_PATH =
            TextRule.of("/[^\\u0000]*", 1_024, "a path that begins with '/'", "/var/lib/aion");
    /** A relative path without {@code ..}, below the folder that a microservice's key {@code position} selects. */
    public static final TextRule RELATIVE_PATH = TextRule.of(
                    "(?!(.*/)?\\.\\.(/|$))[^/\\u0000][^\\u0000]*",
                    512,
                    "a path below the 'position' folder",
                    "vision/face")
            .withReason(text -> text.startsWith("/")
                    ? "begins with '/', but must be relative to the 'position' folder"
                    : text.contains("..") ? "uses '..' to leave the 'position' folder" : "");
    /** A relative path without {@code .} or {@code ..} segments. */
    public static final TextRule DATA_FOLDER = TextRule.of(
                    "(?!(.*/)?\\.\\.?(/|$))[^/\\u0000]+(/[^/\\u0000]+)*/?",
                    512,
                    "a subfolder of the instance's folder, AION_HOME/Data/<service>_<number>",
                    "frames")
            .withReason(text -> text.startsWith("/")
                    ? "begins with '/', but must be relative to AION_HOME/Data/<service>_<number>"
                    : "");
    /** A field path as written after {@code meta.} in {@code GET /api/kanban}. */
    public static final TextRule METADATA_FIELD = TextRule.of(
            "[^.\\u0000]+(\\.[^.\\u0000]+)*", 1_000, "a metadata field, with dots between nested keys", "person.id");

    public static final TextRule IMAGE_TAG =
            TextRule.of("[A-Za-z0-9_][A-Za-z0-9_.-]*", 128, "an image tag: letters, digits, '_', '.' and '-'", "1.2.0");
    public static final TextRule KUBERNETES_NAME = TextRule.of(
            "[a-z0-9]([a-z0-9.-]*[a-z0-9])?",
            253,
            "a Kubernetes name: lower-case letters, digits, '-' and '.'",
            "default");
    public static final TextRule TARGET_NODE = TextRule.of(
            "[A-Za-z0-9*]([A-Za-z0-9._*-]*[A-Za-z0-9*])?",
            253,
            "the name of a worker or node, with '*' for a group of workers",
            "press-1");

    /** The name in a {@code ${value:name}} placeholder. */
    public static final TextRule VALUE_NAME = name(63, "plc");

    public static final TextRule PUBLIC_KEY = TextRule.of("[A-Za-z0-9+/]+=*", 1_024, "a public key in Base64", "");

    public static final TextRule MEMORY = TextRule.of(
                    "[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+|[KMGTPE]i|[kMGTPE])?", 32, "an amount of memory", "512Mi")
            .withReason(TextRules::explainInvalidMemory);
    public static final TextRule CPU = TextRule.of("[0-9]+(\\.[0-9]+)?m?", 32, "an amount of CPU", "500m");
    public static final TextRule VOLUME = TextRule.of(
                    "/[^:\\u0000]*:/[^:\\u0000]*(:(None|HostToContainer|Bidirectional))?",
                    2_048,
                    "container:host[:propagation]",
                    "/data:/var/lib/aion/Data/shared")
            .withReason(Volumes::explainInvalid);

    private TextRules() {}

    private static TextRule name(int maxLength, String example) {
        return TextRule.of(NAME_REGEX, maxLength, "a name " + NAME_DESCRIPTION, example)
                .withReason(TextRules::explainInvalidName);
    }

    private static String explainInvalidName(String text) {
        if (text.isEmpty()) {
            return "is empty";
        }
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int c = text.codePointAt(i);
            // Only ASCII letters and digits are allowed.
            if (c > 126 || !(Character.isLetterOrDigit(c) || c == '.' || c == '_' || c == '-')) {
                return "has the character " + Lookalikes.describe(c) + "; a name is " + NAME_DESCRIPTION;
            }
        }
        return "";
    }

    private static String explainInvalidEnvName(String text) {
        if (text.isEmpty()) {
            return "is empty";
        }
        return Character.isDigit(text.charAt(0))
                ? "begins with a digit, which is not allowed for an environment variable"
                : "";
    }

    private static String explainInvalidMemory(String text) {
        if (text.matches("[0-9.]+ ?[kKMGT][bB]")) {
            return "is not an amount of memory: write the unit without B";
        }
        return text.startsWith("-") ? "is negative" : "";
    }
}
