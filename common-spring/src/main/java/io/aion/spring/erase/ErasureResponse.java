package io.aion.spring.erase;

import java.util.List;
import java.util.Objects;

/**
 * A service's response to an erasure request.
 *
 * @param gone the number of erased kanban, lines or values
 * @param left the reason why some data could not be erased yet; empty if none remains. It contains no personal data
 * @param files the files that the matching data refers to, which the caller deletes
 */
public record ErasureResponse(long gone, String left, List<String> files) {

    public ErasureResponse {
        files = Objects.requireNonNullElse(files, List.<String>of());
    }

    /** Creates a response without files. */
    public ErasureResponse(long gone, String left) {
        this(gone, left, List.of());
    }
}
