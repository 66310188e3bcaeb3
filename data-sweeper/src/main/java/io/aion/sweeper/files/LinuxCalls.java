package io.aion.sweeper.files;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Native bindings for the Linux system calls of a directory walk. Names are passed as raw addresses, which avoids an
 * allocation per file. A failed call stores {@code errno} in the {@code error} segment that is its first argument.
 */
final class LinuxCalls {

    private static final StructLayout ERROR_LAYOUT = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = ERROR_LAYOUT.byteOffset(PathElement.groupElement("errno"));
    /** The size of the segment that receives {@code errno}. */
    static final long ERROR_BYTES = ERROR_LAYOUT.byteSize();

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;

    /**
     * The nice value for {@link #lowerPriority}. It stays below the maximum of 19, because a starved thread would stall
     * the JVM, which waits for all threads before a garbage collection.
     */
    private static final int NICE = 10;

    private static final int EPERM = 1;
    private static final int ENOENT = 2;
    private static final int EIO = 5;
    private static final int EACCES = 13;
    private static final int EROFS = 30;
    private static final int EUCLEAN = 117;

    /** A buffer size that is large enough for {@code struct statvfs}. */
    private static final int STATVFS_BYTES = 256;
    /** The offset of {@code f_files} in {@code struct statvfs}; {@code f_ffree} follows. */
    private static final int F_FILES_OFFSET = 40;

    /** The charset in which the JVM passes file names to the operating system. */
    static final Charset NAME_CHARSET = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

    private static final int O_CLOEXEC = 0x80000;
    private static final int AT_REMOVEDIR = 0x200;
    /** The values of {@code O_DIRECTORY} and {@code O_NOFOLLOW}, which depend on the architecture. */
    private static final Map<String, List<Integer>> OPEN_FLAGS_BY_ARCH =
            Map.of("amd64", List.of(0x10000, 0x20000), "aarch64", List.of(0x4000, 0x8000));

    /** Whether the calls can be used. Old systems lack some of them, and the JVM must have native access enabled. */
    static final boolean AVAILABLE = isAvailable();

    private LinuxCalls() {}

    /** Holds the method handles. They are linked on first use, because that takes about 50 ms. */
    private static final class Handles {
        static final MethodHandle STATX = link("statx", INT, INT, LONG, INT, INT, LONG);
        static final MethodHandle GETDENTS = link("getdents64", LONG, INT, LONG, LONG);
        static final MethodHandle OPENAT = link("openat", INT, INT, LONG, INT);
        static final MethodHandle UNLINKAT = link("unlinkat", INT, INT, LONG, INT);
        static final MethodHandle CLOSE = link("close", INT, INT);
        static final MethodHandle STATVFS = link("statvfs", INT, LONG, LONG);
        static final MethodHandle SETPRIORITY = link("setpriority", INT, INT, INT, INT);
        static final int O_DIRECTORY = openFlag(0);
        static final int O_NOFOLLOW = openFlag(1);

        private static MethodHandle link(String name, ValueLayout result, ValueLayout... arguments) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(
                    linker.defaultLookup().findOrThrow(name),
                    FunctionDescriptor.of(result, arguments),
                    Linker.Option.captureCallState("errno"));
        }

        private static int openFlag(int index) {
            return OPEN_FLAGS_BY_ARCH
                    .getOrDefault(System.getProperty("os.arch"), List.of())
                    .get(index);
        }
    }

    private static boolean isAvailable() {
        return System.getProperty("os.name").equals("Linux")
                && OPEN_FLAGS_BY_ARCH.containsKey(System.getProperty("os.arch"))
                && LinuxCalls.class.getModule().isNativeAccessEnabled()
                && List.of("statx", "getdents64", "openat", "unlinkat", "close", "statvfs", "setpriority").stream()
                        .allMatch(name ->
                                Linker.nativeLinker().defaultLookup().find(name).isPresent());
    }

    /** Reads a file's attributes. Returns a negative number on failure. */
    static int statx(MemorySegment error, int folderFd, long nameAddress, int flags, int mask, long buffer) {
        try {
            return (int) Handles.STATX.invokeExact(error, folderFd, nameAddress, flags, mask, buffer);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Reads the next entries of a folder. Returns the byte count, 0 at the end, or a negative number on failure. */
    static long getdents(MemorySegment error, int folderFd, long buffer, long size) {
        try {
            return (long) Handles.GETDENTS.invokeExact(error, folderFd, buffer, size);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /**
     * Opens a folder, and returns its file descriptor, or a negative number on failure. Opening a link fails unless
     * {@code followLinks} is set.
     */
    static int open(MemorySegment error, int folderFd, long nameAddress, boolean followLinks) {
        int flags = O_CLOEXEC | Handles.O_DIRECTORY | (followLinks ? 0 : Handles.O_NOFOLLOW);
        try {
            return (int) Handles.OPENAT.invokeExact(error, folderFd, nameAddress, flags);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Deletes a file or an empty folder. Returns a negative number on failure. */
    static int unlink(MemorySegment error, int folderFd, long nameAddress, boolean isFolder) {
        try {
            return (int) Handles.UNLINKAT.invokeExact(error, folderFd, nameAddress, isFolder ? AT_REMOVEDIR : 0);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    static void close(MemorySegment error, int folderFd) {
        try {
            int unused = (int) Handles.CLOSE.invokeExact(error, folderFd);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Returns the total and the free number of inodes of a folder's file system. */
    static long[] readInodeCounts(Path folder) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment error = arena.allocate(ERROR_LAYOUT);
            MemorySegment name = arena.allocateFrom(folder.toString(), NAME_CHARSET);
            MemorySegment statvfs = arena.allocate(STATVFS_BYTES, Long.BYTES);
            if ((int) Handles.STATVFS.invokeExact(error, name.address(), statvfs.address()) < 0) {
                throw toException(error, folder.toString());
            }
            return new long[] {statvfs.get(LONG, F_FILES_OFFSET), statvfs.get(LONG, F_FILES_OFFSET + Long.BYTES)};
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /** Lowers the scheduling priority of the current thread, and of the threads that it starts later. */
    static void lowerPriority() {
        if (!AVAILABLE) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            // The arguments are PRIO_PROCESS (0) and the process ID 0, which on Linux means the calling thread.
            int unused = (int) Handles.SETPRIORITY.invokeExact(arena.allocate(ERROR_LAYOUT), 0, 0, NICE);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    private static IllegalStateException unexpected(Throwable e) {
        return new IllegalStateException("a Linux system call threw an exception", e);
    }

    /** Converts the captured {@code errno} to an exception. */
    static IOException toException(MemorySegment error, String name) {
        return toException(errno(error), name);
    }

    /** Returns the captured {@code errno}, which is positive. */
    static int errno(MemorySegment error) {
        return error.get(INT, ERRNO_OFFSET);
    }

    /** Converts an {@code errno} value to an exception. */
    static IOException toException(int errno, String name) {
        return switch (errno) {
            case ENOENT -> new NoSuchFileException(name);
            case EPERM, EACCES -> new AccessDeniedException(name);
            case EIO -> new FileSystemException(name, null, "the disk can't be read or written");
            case EROFS -> new FileSystemException(name, null, "the disk is read-only");
            case EUCLEAN -> new FileSystemException(name, null, "its file system is damaged; repair it with fsck");
            default -> new FileSystemException(name, null, "Linux error number " + errno);
        };
    }
}
