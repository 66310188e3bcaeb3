package io.aion.send.files;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;

/** A file descriptor for Linux system calls that Java lacks. Loading this class takes time and memory. */
final class LinuxFile implements AutoCloseable {

    private static final StructLayout CALL_STATE_LAYOUT = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = CALL_STATE_LAYOUT.byteOffset(PathElement.groupElement("errno"));
    private static final ValueLayout INT = ValueLayout.JAVA_INT;
    private static final ValueLayout LONG = ValueLayout.JAVA_LONG;
    private static final int O_CLOEXEC = 0x80000;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final int ENXIO = 6;

    private static final boolean AVAILABLE = System.getProperty("os.name").equals("Linux")
            && LinuxFile.class.getModule().isNativeAccessEnabled()
            && Linker.nativeLinker().defaultLookup().find("syncfs").isPresent();

    private final int descriptor;

    private LinuxFile(int descriptor) {
        this.descriptor = descriptor;
    }

    /** Holds the method handles, so that they are linked on first use, and only on systems that support the calls. */
    private static final class NativeHandles {
        static final MethodHandle OPEN = link("open", INT, ValueLayout.ADDRESS, INT);
        static final MethodHandle SYNCFS = link("syncfs", INT, INT);
        static final MethodHandle LSEEK = link("lseek", LONG, INT, LONG, INT);
        static final MethodHandle CLOSE = link("close", INT, INT);

        private static MethodHandle link(String name, ValueLayout result, ValueLayout... arguments) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(
                    linker.defaultLookup().findOrThrow(name),
                    FunctionDescriptor.of(result, arguments),
                    Linker.Option.captureCallState("errno"));
        }
    }

    private interface NativeCall {
        long invoke(Arena arena, MemorySegment callState) throws Throwable;
    }

    /** Makes a native call, and returns its result or the negated {@code errno}. */
    private static long call(NativeCall call) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment callState = arena.allocate(CALL_STATE_LAYOUT);
            long result = call.invoke(arena, callState);
            return result < 0 ? -callState.get(ValueLayout.JAVA_INT, ERRNO_OFFSET) : result;
        } catch (Throwable e) {
            throw new IllegalStateException("a Linux system call threw an exception", e);
        }
    }

    /** Opens a path for reading. Returns empty on failure, and on systems other than Linux. */
    static Optional<LinuxFile> open(Path path) {
        if (!AVAILABLE) {
            return Optional.empty();
        }
        long result = call((arena, callState) ->
                (int) NativeHandles.OPEN.invokeExact(callState, arena.allocateFrom(path.toString()), O_CLOEXEC));
        return result < 0 ? Optional.empty() : Optional.of(new LinuxFile((int) result));
    }

    /** Waits until all writes to this file's file system are on disk. */
    void syncFileSystem() throws IOException {
        long result = call((_, callState) -> (int) NativeHandles.SYNCFS.invokeExact(callState, descriptor));
        if (result < 0) {
            throw new IOException("the disk failed to write the files: Linux errno " + -result);
        }
    }

    /**
     * Returns the start of the first hole at or after the offset, or a negative number on failure. The end of the file
     * counts as a hole.
     */
    long nextHole(long offset) {
        return seek(offset, SEEK_HOLE);
    }

    /**
     * Returns the first data position at or after the offset, {@link Long#MAX_VALUE} if there is none, or a negative
     * number on failure.
     */
    long nextData(long offset) {
        long position = seek(offset, SEEK_DATA);
        return position == -ENXIO ? Long.MAX_VALUE : position;
    }

    private long seek(long offset, int whence) {
        return call((_, callState) -> (long) NativeHandles.LSEEK.invokeExact(callState, descriptor, offset, whence));
    }

    @Override
    public void close() {
        call((_, callState) -> (int) NativeHandles.CLOSE.invokeExact(callState, descriptor));
    }
}
