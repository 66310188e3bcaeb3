package io.aion.fleet.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.fleet.master.FleetStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the replacement of a services.yml that is a symbolic link into a repository, or that belongs to another user.
 */
class LinkedFileTest {

    private static final String SERVICE_A = "microservices:\n  a: {}\n";
    private static final String SERVICES_A_B = SERVICE_A + "  b: {}\n";

    @TempDir
    private Path folder;

    @TempDir
    private Path repository;

    private final List<DesiredFile> open = new ArrayList<>();

    @AfterEach
    void close() {
        open.forEach(DesiredFile::close);
    }

    private DesiredFile open() throws IOException {
        // At most 10,000 bytes and 20 revisions, polled every 500 ms.
        DesiredSettings settings = new DesiredSettings(folder, 10_000, 20, Duration.ofMillis(500));
        DesiredFile file = DesiredFile.open(
                settings.createFolderSource(),
                settings,
                new FleetStore(settings.folder()),
                services -> List.of(),
                () -> true,
                Clock.systemUTC());
        open.add(file);
        return file;
    }

    /** The target must be replaced atomically, and the link must stay. */
    @Test
    void applyReplacesTheFileThatALinkLeadsTo() throws Exception {
        Path target = repository.resolve("cell-7.yml");
        Files.writeString(target, SERVICE_A);
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r-----"));
        Files.createSymbolicLink(repository.resolve("current.yml"), Path.of("cell-7.yml"));
        Path link = Files.createSymbolicLink(folder.resolve("services.yml"), repository.resolve("current.yml"));
        DesiredFile file = open();
        assertThat(file.apply(bytes(SERVICES_A_B)).changed()).isTrue();
        assertThat(link).isSymbolicLink();
        assertThat(target).isRegularFile().hasContent(SERVICES_A_B);
        assertThat(Files.getPosixFilePermissions(target)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(file.current().microservices()).containsKey("b");
        try (var files = Files.list(repository)) {
            assertThat(files).hasSize(2);
        }

        Files.delete(target);
        assertThat(file.apply(bytes(SERVICE_A)).changed()).isTrue();
        assertThat(target).isRegularFile().hasContent(SERVICE_A);
        assertThat(link).isSymbolicLink();
    }

    @Test
    void linkLoopIsReported() throws Exception {
        Files.createSymbolicLink(folder.resolve("services.yml"), Path.of("services.yml"));
        DesiredFile file = open();
        assertThatThrownBy(() -> file.apply(bytes(SERVICE_A)))
                .isInstanceOf(ApplyException.class)
                .hasMessageContaining("FileSystemLoopException");
    }

    @Test
    @Tag("more")
    void applyPreservesTheOwnerOfTheFile() throws Exception {
        Path target = Files.writeString(repository.resolve("cell-7.yml"), SERVICE_A);
        Assumptions.assumeTrue(Files.getAttribute(target, "unix:uid").equals(0), "only root can give a file away");
        Files.setAttribute(target, "unix:uid", 10_010);
        Files.setAttribute(target, "unix:gid", 10_011);
        Files.createSymbolicLink(folder.resolve("services.yml"), target);
        assertThat(open().apply(bytes(SERVICES_A_B)).changed()).isTrue();
        assertThat(target).hasContent(SERVICES_A_B);
        assertThat(Files.readAttributes(target, "unix:uid,gid"))
                .containsEntry("uid", 10_010)
                .containsEntry("gid", 10_011);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
