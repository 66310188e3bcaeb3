package io.aion.ctl.command;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a text file that is named on the command line. The name {@code -} means standard input. */
public final class InputFile {

    private static final String STANDARD_INPUT = "-";

    private InputFile() {}

    /** Returns the name to use for the file in messages. */
    public static String displayName(String name) {
        return name.equals(STANDARD_INPUT) ? "standard input" : name;
    }

    /**
     * Reads the file as UTF-8 or UTF-16. Rejects other encodings, because their characters would be corrupted.
     *
     * @param encodingExitCode the exit code for an unsupported encoding
     * @throws CommandFailedException if the file can't be read or decoded
     */
    public static String read(Env env, String name, ExitCode encodingExitCode) {
        byte[] bytes = TextEncoding.toUtf8(readBytes(env, name));
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new CommandFailedException(
                    encodingExitCode,
                    displayName(name) + ":" + firstInvalidLine(bytes) + ": error: not UTF-8 (save the file as UTF-8)");
        }
    }

    private static byte[] readBytes(Env env, String name) {
        try {
            return name.equals(STANDARD_INPUT) ? env.in().readAllBytes() : Files.readAllBytes(Path.of(name));
        } catch (IOException e) {
            throw CommandFailedException.usage("'" + name + "' can't be read: " + describe(e));
        }
    }

    /** Describes an I/O error. Two exceptions get their own text, because their messages contain only the file name. */
    private static String describe(IOException e) {
        return switch (e) {
            case NoSuchFileException notFound -> "there is no such file";
            case AccessDeniedException denied -> "you have no permission to read it";
            default -> String.valueOf(e.getMessage());
        };
    }

    /** Returns the number of the first line that is not valid UTF-8. */
    private static int firstInvalidLine(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.substring(0, Math.max(0, text.indexOf('\uFFFD'))).split("\n", -1).length;
    }
}
