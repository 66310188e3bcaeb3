package io.aion.ctl.command;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A text file that the command line names; {@code -} is standard input. */
public final class InputFile {

    private static final String STANDARD_INPUT = "-";

    private InputFile() {}

    /** As messages name it. */
    public static String called(String name) {
        return name.equals(STANDARD_INPUT) ? "standard input" : name;
    }

    /**
     * Its text, of UTF-8 or UTF-16.
     *
     * @param notText how the command ends where it is neither: sent as it is, it would arrive with other characters
     * @throws Failure where it can't be read
     */
    public static String text(Env env, String name, ExitCode notText) {
        byte[] bytes = TextEncoding.toUtf8(bytes(env, name));
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new Failure(
                    notText, called(name) + ":" + line(bytes) + ": error: not UTF-8 (save the file as UTF-8)");
        }
    }

    private static byte[] bytes(Env env, String name) {
        try {
            return name.equals(STANDARD_INPUT) ? env.in().readAllBytes() : Files.readAllBytes(Path.of(name));
        } catch (IOException e) {
            throw new Failure(ExitCode.USAGE, "'" + name + "' can't be read: " + reason(e));
        }
    }

    /** Java's own words for the first two are only the name of the file. */
    private static String reason(IOException e) {
        return switch (e) {
            case NoSuchFileException none -> "there is no such file";
            case AccessDeniedException denied -> "you have no permission to read it";
            default -> String.valueOf(e.getMessage());
        };
    }

    /** The first line that is not UTF-8. */
    private static int line(byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.ISO_8859_1).split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            byte[] raw = lines[i].getBytes(StandardCharsets.ISO_8859_1);
            if (new String(raw, StandardCharsets.UTF_8).indexOf('\uFFFD') >= 0) {
                return i + 1;
            }
        }
        return 1;
    }
}
