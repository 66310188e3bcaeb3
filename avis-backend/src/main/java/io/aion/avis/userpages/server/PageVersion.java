package io.aion.avis.userpages.server;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;

/** Computes a version that identifies a page's code, so that open browsers can reload when the code changes. */
final class PageVersion {

    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(3);
    /** Excludes pictures and data, which a microservice may replace constantly. */
    private static final Pattern CODE_FILE = Pattern.compile("(?i).*\\.(html?|m?js|css|wasm)");

    /** A scan stops after this many files, whether they are code or not. */
    private static final int MAX_FILES = 5_000;

    private final Path folder;
    private long lastScanNanos = System.nanoTime();
    private long lastHash;
    private long stableHash;

    PageVersion(Path folder) {
        this.folder = folder;
        lastHash = computeCodeHash();
        stableHash = lastHash;
    }

    /**
     * Returns the version. The version changes only after two consecutive scans agree, so that browsers do not reload
     * while the page's files are still being copied.
     */
    synchronized String current() {
        if (System.nanoTime() - lastScanNanos >= SCAN_INTERVAL.toNanos()) {
            lastScanNanos = System.nanoTime();
            long hash = computeCodeHash();
            stableHash = hash == lastHash && hash != 0 ? hash : stableHash;
            lastHash = hash;
        }
        return Long.toHexString(stableHash);
    }

    /** Hashes the names, sizes and times of the code files. Returns 0 if the folder is missing or has none. */
    private long computeCodeHash() {
        try {
            CodeFileHasher hasher = new CodeFileHasher(folder.toRealPath());
            Files.walkFileTree(hasher.root, hasher);
            return hasher.hashSum;
        } catch (IOException e) {
            return 0;
        }
    }

    private static final class CodeFileHasher extends SimpleFileVisitor<Path> {

        private final Path root;
        private long hashSum;
        private int visitedFiles;

        CodeFileHasher(Path root) {
            this.root = root;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            String name = String.valueOf(directory.getFileName());
            boolean shouldSkip = !directory.equals(root) && (name.startsWith(".") || name.equals("node_modules"));
            return shouldSkip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (CODE_FILE.matcher(file.toString()).matches()) {
                hashSum += Objects.hash(
                        file.toString(),
                        attributes.size(),
                        attributes.lastModifiedTime().toMillis());
            }
            return ++visitedFiles < MAX_FILES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE;
        }
    }
}
