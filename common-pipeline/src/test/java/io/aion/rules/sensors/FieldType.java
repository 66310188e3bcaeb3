package io.aion.rules.sensors;

import java.util.List;

/** The type of a generated field. A list has two numbers, and an object has the number a and the boolean b. */
enum FieldType {
    NUMBER,
    BOOLEAN,
    TEXT,
    LIST,
    OBJECT;

    /** Returns the paths of a field's members, or only the field's own path if it has no members. */
    List<String> paths(String field) {
        return switch (this) {
            case NUMBER, BOOLEAN, TEXT -> List.of(field);
            case LIST -> List.of(field + "[0]", field + "[1]");
            case OBJECT -> List.of(field + ".a", field + ".b");
        };
    }

    boolean hasMembers() {
        return this == LIST || this == OBJECT;
    }

    /** Returns whether the paths are equal, or one leads into the other. */
    static boolean overlap(String path, String other) {
        return contains(path, other) || contains(other, path);
    }

    static boolean contains(String field, String path) {
        return path.equals(field) || path.startsWith(field + ".") || path.startsWith(field + "[");
    }
}
