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
    boolean leadsTo(String folder);

    /** Returns whether the scope is a microservice or a folder in {@code Data}, rather than all of {@code Data}. */
    default boolean specific() {
        return !covers(DATA);
    }

    /** A folder and its subfolders. */
    record Folder(String path) implements RuleScope {

        public Folder {
            path = UnicodeNames.composed(path);
        }

        @Override
        public boolean covers(String folder) {
            return within(folder, path);
        }

        @Override
        public boolean leadsTo(String folder) {
            return covers(folder) || within(path, folder);
        }
    }

    /** The folders of all instances of a microservice, such as {@code Data/camera_1}, and their subfolders. */
    record Service(String name) implements RuleScope {
        @Override
        public boolean covers(String folder) {
            int from = DATA.length() + 1;
            if (!folder.startsWith(name + "_", from) || !within(folder, DATA)) {
                return false;
            }
            int digits = from + name.length() + 1;
            int end = folder.indexOf('/', digits) < 0 ? folder.length() : folder.indexOf('/', digits);
            return end > digits && folder.substring(digits, end).chars().allMatch(c -> c >= '0' && c <= '9');
        }

        @Override
        public boolean leadsTo(String folder) {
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
            return within(folder, DATA) && (folder + "/").contains(text);
        }

        @Override
        public boolean leadsTo(String folder) {
            return within(folder, DATA);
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
        public boolean leadsTo(String folder) {
            return within(path, folder);
        }
    }

    private static boolean within(String folder, String parent) {
        return folder.startsWith(parent)
                && (folder.length() == parent.length() || folder.charAt(parent.length()) == '/');
    }
}
