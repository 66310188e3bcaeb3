package io.aion.kanban;

/**
 * The size limits of a kanban. They are checked during encoding and parsing, so that parsing stops before an oversized
 * kanban fills the memory.
 *
 * @param maxBytes the encoded size of a whole kanban
 * @param maxDepth the nesting depth of objects and lists, including the outermost object
 * @param maxFiles the number of entries in {@code fileList}
 * @param maxValues the number of values in the metadata, including nested ones
 * @param maxText the length of a string in the metadata
 * @param maxName the length of a metadata key, path, device name or connection key
 */
public record KanbanLimits(int maxBytes, int maxDepth, int maxFiles, int maxValues, int maxText, int maxName) {

    private static final int MIB = 1024 * 1024;

    /**
     * The limits for sending over RabbitMQ, with a total of 1 MiB. The depth of 100 matches protobuf's parsers. The
     * limits of 10,000 files and 50,000 values keep the parsed objects within about ten times the body's size. The name
     * length of 4,096 is that of the longest path on Linux.
     */
    public static final KanbanLimits STANDARD = new KanbanLimits(MIB, 100, 10_000, 50_000, MIB, 4_096);

    /**
     * The limits for kanban that are sent over gRPC. Every receiver applies these limits, because any kanban may come
     * from gRPC. A gRPC message has at most 4 MiB, as in aion-core, AION's predecessor. The total limit is 8 MiB,
     * because the message can double in size when it is converted to JSON for RabbitMQ.
     */
    public static final KanbanLimits GRPC = new KanbanLimits(8 * MIB, 100, 10_000, 200_000, 4 * MIB, 4_096);

    public KanbanLimits {
        if (maxBytes < 1 || maxDepth < 1 || maxFiles < 0 || maxValues < 0 || maxText < 1 || maxName < 1) {
            throw new IllegalArgumentException(
                    "all values of KanbanLimits must be positive, but they are: maxBytes " + maxBytes + ", maxDepth "
                            + maxDepth + ", maxFiles " + maxFiles + ", maxValues " + maxValues + ", maxText " + maxText
                            + ", maxName "
                            + maxName);
        }
    }

    /** Throws {@link BadKanban} if the encoded size exceeds the limit. */
    public void checkBytes(long bytes) {
        if (bytes > maxBytes) {
            throw new BadKanban("the kanban has " + bytes + " bytes, the limit is " + maxBytes
                    + "; put the data in a file and name it in fileList");
        }
    }

    void checkDepth(int depth) {
        if (depth > maxDepth) {
            throw new BadKanban("the metadata is nested deeper than " + maxDepth + " levels");
        }
    }

    void checkFiles(int fileCount) {
        if (fileCount > maxFiles) {
            throw new BadKanban("fileList has more than " + maxFiles + " entries; name their folder instead");
        }
    }

    void checkValues(int valueCount) {
        if (valueCount > maxValues) {
            throw new BadKanban("the metadata has more than " + maxValues + " values");
        }
    }

    void checkText(int characters) {
        if (characters > maxText) {
            throw new BadKanban("a string in the metadata is longer than " + maxText + " characters");
        }
    }

    void checkName(String subject, int characters) {
        if (characters > maxName) {
            throw new BadKanban(subject + " is longer than " + maxName + " characters");
        }
    }
}
