package io.aion.sweeper.rules;

/**
 * The folders to which a deletion rule applies. Paths are relative to AION's home, such as {@code Data/camera_1}, and
 * are in Unicode's composed form (NFC).
 */
public sealed interface RuleScope {

    /** The folder that holds the files of all microservices. */
    String DATA = "Data";

    /** Returns whether the files in this folder are in scope. */
    boolean covers(String folder);

    /** Returns whether files in subfolders may be in scope. */
    boolean mayCoverSubfolders(String folder);

    /** Returns whether the scope is a microservice or a folder in {@code Data}, rather than all of {@code Data}. */
    default boolean isSpecific() {
        return !covers(DATA);
    }

    /** A folder and its subfolders. */
    record Folder(String path) implements RuleScope {

        public Folder {
            path = UnicodeNames.composed(path);
        }

        @Override
        public boolean covers(String folder) {
            return isWithin(folder, path);
        }

        @Override
        public boolean mayCoverSubfolders(String folder) {
            return covers(folder) || isWithin(path, folder);
        }
    }

    /** The folders of all instances of a microservice, such as {@code Data/camera_1}, and their subfolders. */
    record Service(String name) implements RuleScope {
        @Override
        public boolean covers(String folder) {
            int nameStart = DATA.length() + 1;
            if (!folder.startsWith(name + "_", nameStart) || !isWithin(folder, DATA)) {
                return false;
            }
            int numberStart = nameStart + name.length() + 1;
            int numberEnd = folder.indexOf('/', numberStart) < 0 ? folder.length() : folder.indexOf('/', numberStart);
            return numberEnd > numberStart
                    && folder.substring(numberStart, numberEnd).chars().allMatch(c -> c >= '0' && c <= '9');
        }

        @Override
        public boolean mayCoverSubfolders(String folder) {
            return folder.equals(DATA) || covers(folder);
        }
    }

    /** All folders whose path contains the text. */
    record PathContains(String text) implements RuleScope {

        public PathContains {
            text = UnicodeNames.composed(text);
        }

        @Override
        public boolean covers(String folder) {
            return isWithin(folder, DATA) && (folder + "/").contains(text);
        }

        @Override
        public boolean mayCoverSubfolders(String folder) {
            return isWithin(folder, DATA);
        }
    }

    /** A folder without its subfolders. */
    record SingleFolder(String path) implements RuleScope {

        public SingleFolder {
            path = UnicodeNames.composed(path);
        }

        @Override
        public boolean covers(String folder) {
            return folder.equals(path);
        }

        @Override
        public boolean mayCoverSubfolders(String folder) {
            return isWithin(path, folder);
        }
    }

    private static boolean isWithin(String folder, String parent) {
        return folder.startsWith(parent)
                && (folder.length() == parent.length() || folder.charAt(parent.length()) == '/');
    }
}
