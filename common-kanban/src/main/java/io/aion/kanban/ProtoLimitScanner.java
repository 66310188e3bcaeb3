package io.aion.kanban;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Checks the file count, value count and depth of an encoded {@code StatusKanban} before it is parsed. Otherwise 1 MiB
 * of empty values would become 50 MiB of objects before being rejected.
 */
final class ProtoLimitScanner {

    /**
     * This and the following constants are field numbers in {@code StatusKanban} and protobuf's {@code struct.proto}.
     */
    private static final int FILE_LIST_FIELD = 8;

    private static final int METADATA_FIELD = 9;
    private static final int STRUCT_ENTRIES_FIELD = 1;
    private static final int ENTRY_VALUE_FIELD = 2;
    private static final int VALUE_STRUCT_FIELD = 5;
    private static final int VALUE_LIST_FIELD = 6;
    private static final int LIST_VALUES_FIELD = 1;

    private final KanbanLimits limits;
    private final CodedInputStream in;
    private int fileCount;
    private int valueCount;

    private ProtoLimitScanner(CodedInputStream in, KanbanLimits limits) {
        this.in = in;
        this.limits = limits;
    }

    static void check(byte[] body, KanbanLimits limits) {
        try {
            new ProtoLimitScanner(CodedInputStream.newInstance(body), limits).scanKanban();
        } catch (IOException e) {
            throw new BadKanban("the body is not a StatusKanban in protobuf: " + e.getMessage());
        }
    }

    private void scanKanban() throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field == FILE_LIST_FIELD) {
                limits.checkFiles(++fileCount);
            }
            if (field == METADATA_FIELD && isMessage(tag)) {
                // The kanban is nesting level 1, so its metadata is level 2.
                scanNested(() -> scanStruct(2));
            } else {
                in.skipField(tag);
            }
        }
    }

    private void scanStruct(int depth) throws IOException {
        limits.checkDepth(depth);
        scanFields(STRUCT_ENTRIES_FIELD, () -> scanFields(ENTRY_VALUE_FIELD, () -> scanValue(depth)));
    }

    private void scanValue(int depth) throws IOException {
        limits.checkValues(++valueCount);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field == VALUE_STRUCT_FIELD && isMessage(tag)) {
                scanNested(() -> scanStruct(depth + 1));
            } else if (field == VALUE_LIST_FIELD && isMessage(tag)) {
                limits.checkDepth(depth + 1);
                scanNested(() -> scanFields(LIST_VALUES_FIELD, () -> scanValue(depth + 1)));
            } else {
                in.skipField(tag);
            }
        }
    }

    /** Scans each nested message that has the given field number, and skips all other fields. */
    private void scanFields(int fieldNumber, MessageScanner scanner) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == fieldNumber && isMessage(tag)) {
                scanNested(scanner);
            } else {
                in.skipField(tag);
            }
        }
    }

    /** Runs the scanner on one nested message, which starts with its length. */
    private void scanNested(MessageScanner scanner) throws IOException {
        int outerLimit = in.pushLimit(in.readRawVarint32());
        scanner.scan();
        in.popLimit(outerLimit);
    }

    private static boolean isMessage(int tag) {
        return WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    private interface MessageScanner {
        void scan() throws IOException;
    }
}
