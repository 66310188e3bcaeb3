package io.aion.spring;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFilesTest {

    @TempDir
    private Path folder;

    @Test
    void secretIsReadInAnyEncodingWithOrWithoutBomAndLineBreak() throws IOException {
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            for (String text : List.of("pässword", "\uFEFFpässword", "\uFEFFpässword\r\n")) {
                Files.writeString(folder.resolve("db"), text, charset);
                assertThat(new SecretFiles(folder).read("db")).as("%s", charset).isEqualTo("pässword");
            }
        }
    }

    @Test
    void binaryContentIsRejected() throws IOException {
        for (byte[] content : List.of(new byte[] {'a', 'b', (byte) 0xFF}, new byte[] {'a', 'b', 0, 'c'})) {
            Files.write(folder.resolve("db"), content);
            assertThatIOException()
                    .isThrownBy(() -> new SecretFiles(folder).read("db"))
                    .withMessageContaining("is not text");
        }
    }
}
