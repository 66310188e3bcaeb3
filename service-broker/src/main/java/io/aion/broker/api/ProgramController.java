package io.aion.broker.api;

import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.master.Workers;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.spring.AionHome;
import io.aion.spring.CallerHeaders;
import io.aion.spring.ProblemException;
import io.aion.spring.programs.ProgramStore;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the programs that a master device delivers to the worker devices that it manages. A program version consists
 * of files and a manifest that lists them. On the master and on the worker, the caller is the local send-anything
 * service, which connects the devices.
 */
@RestController
public record ProgramController(Workers workers, ServicesDir servicesDir, AionHome home) {

    /**
     * The maximum chunk size. A hundred workers may download at once, and each response is copied in memory several
     * times.
     */
    private static final int MAX_CHUNK_BYTES = 256 << 10;

    private static final String MISSING_FILE_MESSAGE =
            "a file of this program is missing in the master's AION_HOME/programs; apply services.yml on"
                    + " the master again";

    /**
     * Returns a chunk of a program version, on a master. The version must be assigned to the calling worker.
     *
     * @param files indexes into the manifest, from 0; their contents are concatenated. If empty, the manifest itself is
     *     read
     * @param from the number of bytes to skip in the first file
     * @param bytes the size of the chunk; only the last chunk is smaller
     */
    @GetMapping(path = "/api/programs/{id}", produces = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    public byte[] piece(
            @PathVariable String id,
            @RequestParam(defaultValue = "") List<Integer> files,
            @RequestParam(defaultValue = "0") long from,
            @RequestParam int bytes,
            HttpServletRequest request)
            throws IOException {
        if (!workers.fetchableProgramIds(CallerHeaders.user(request)).contains(id)) {
            throw ProblemException.notFound("this program is not assigned to the calling worker");
        }
        if (from < 0 || bytes < 0 || bytes > MAX_CHUNK_BYTES) {
            throw ProblemException.badRequest(
                    "'from' must not be negative, and 'bytes' must be 0 to " + MAX_CHUNK_BYTES);
        }
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        long bytesToSkip = from;
        for (Path path : resolvePaths(id, files)) {
            try (InputStream in = Files.newInputStream(path)) {
                in.skipNBytes(Math.min(bytesToSkip, Files.size(path)));
                chunk.writeBytes(in.readNBytes(bytes - chunk.size()));
            } catch (NoSuchFileException e) {
                throw ProblemException.conflict(MISSING_FILE_MESSAGE);
            }
            bytesToSkip = 0;
        }
        return chunk.toByteArray();
    }

    /**
     * Returns which of the given programs a worker still has to download. The request and the response both map a
     * program's folder to its version ID.
     */
    @PostMapping("/api/programs/lacking")
    public Map<String, String> lacking(@RequestBody Map<String, String> programs) {
        return servicesDir.missingPrograms(programs);
    }

    private List<Path> resolvePaths(String id, List<Integer> indexes) throws IOException {
        if (indexes.isEmpty()) {
            return List.of(store().manifestPath(id));
        }
        List<ProgramFile> manifestFiles = store().readManifest(id)
                .orElseThrow(() -> ProblemException.conflict(MISSING_FILE_MESSAGE))
                .files();
        if (indexes.stream().anyMatch(index -> index == null || index < 0 || index >= manifestFiles.size())) {
            throw ProblemException.badRequest(
                    "'files' must contain only indexes into the program's file list, each at least 0 and less than "
                            + manifestFiles.size());
        }
        return indexes.stream()
                .map(index -> store().contentPath(manifestFiles.get(index).hash()))
                .toList();
    }

    private ProgramStore store() {
        return new ProgramStore(home.root());
    }
}
