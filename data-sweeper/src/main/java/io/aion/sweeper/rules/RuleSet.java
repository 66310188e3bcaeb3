package io.aion.sweeper.rules;

import io.aion.cache.PayloadPolicy;
import io.aion.services.InstanceFolders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The ordered sweep rules: the user's rules, followed by the built-in ones. A file belongs to the first rule that
 * matches it. No rule matches the files that AION itself needs. Only a rule that names a {@linkplain InstanceFolders
 * hidden entry} of an instance matches that entry.
 *
 * <p>A sweep rule says which files may be deleted. Paths are relative to AION's home, and each microservice instance
 * has a folder in {@code Data} and one in {@code run}. The three built-in rules apply only when the disk is full. They
 * cover payload files (large data that kanban refer to), rotated output logs, and files received from other devices.
 */
public final class RuleSet {

    /** The folder of the sweeper's state files. */
    public static final String STATE_DIR = RuleScope.DATA + "/.sweeper";

    /** The folder with the runtime state and the output of instances. */
    public static final String RUN_DIR = "run";

    /** The subfolder of an instance that holds its payload files. */
    public static final String PAYLOAD_DIR = "payload";
    /** The subfolders that a microservice needs after a crash: in-flight markers, handler state and dead letters. */
    private static final Set<String> NEEDED_SUBFOLDERS = Set.of(".in-hand", ".state", "dead");

    /** The subfolder of an instance for files from other devices, with one folder per kanban. */
    public static final String RECEIVED_DIR = "received";
    /** The name of a per-kanban folder. Folders with other names belong to the microservice. */
    private static final Pattern KANBAN_FOLDER_NAME = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    /** The minimum age for deleting received files. A microservice may still use a file after handling its kanban. */
    private static final Duration RECEIVED_MIN_AGE = Duration.ofDays(1);

    private static final Pattern ROTATED_LOG_NAME = Pattern.compile("output\\.log\\.[0-9]+");

    private final List<SweepRule> rules;
    /**
     * The index of the first built-in rule, which is for payload files. The rule for rotated output logs is at
     * {@code firstBuiltIn + 1}, and the rule for received files at {@code firstBuiltIn + 2}.
     */
    private final int firstBuiltIn;

    /**
     * The rules that apply to one folder.
     *
     * @param fileRules indexes of the rules that may match its files, in order
     * @param subfolderRules indexes of the rules that may match files in its subfolders
     * @param isNeededByAion whether the folder is AION's own. If so, AION needs every file in it that none of these
     *     rules matches
     */
    public record FolderRules(List<Integer> fileRules, List<Integer> subfolderRules, boolean isNeededByAion) {
        private static final FolderRules NEEDED_BY_AION = new FolderRules(List.of(), List.of(), true);
    }

    /**
     * Combines the user's rules with the built-in ones.
     *
     * @param userRules the user's rules
     * @param payloadMinAge age below which a kanban may still need a payload file
     * @param minAge age below which a file may still be incomplete
     */
    public RuleSet(List<SweepRule> userRules, Duration payloadMinAge, Duration minAge) {
        rules = new ArrayList<>(userRules);
        firstBuiltIn = userRules.size();
        rules.add(builtInRule("payload files", RuleScope.DATA, NamePattern.ALL, payloadMinAge));
        rules.add(builtInRule(
                "old output", RUN_DIR, new NamePattern("output.log.N", ROTATED_LOG_NAME.asMatchPredicate()), minAge));
        rules.add(builtInRule("received files", RuleScope.DATA, NamePattern.ALL, RECEIVED_MIN_AGE));
    }

    /** Creates a rule that deletes files only when the disk is full. */
    private static SweepRule builtInRule(String name, String folder, NamePattern pattern, Duration minAge) {
        return new SweepRule(
                name,
                new RuleScope.Folder(folder),
                pattern,
                SweepRule.Limits.UNLIMITED,
                minAge,
                true,
                new SweepSchedule.FixedDelay(Duration.ofDays(1)),
                false);
    }

    /**
     * Returns a rule set that deletes all files in one folder.
     *
     * @param recursive whether to include subfolders
     * @param excluded names of the files to keep
     * @param userRules the user's rules. Only those that {@linkplain SweepRule#protects protect} files are included
     * @param payloadMinAge age below which a kanban may still need a payload file
     * @param minAge age below which a file may still be incomplete
     */
    public static RuleSet forEmptyingFolder(
            String folder,
            boolean recursive,
            NamePattern excluded,
            List<SweepRule> userRules,
            Duration payloadMinAge,
            Duration minAge) {
        RuleScope scope = recursive ? new RuleScope.Folder(folder) : new RuleScope.SingleFolder(folder);
        // A maximum age of 0 deletes every file that has reached the minimum age.
        SweepRule.Limits keepNothing = new SweepRule.Limits(0, SweepRule.NO_LIMIT, SweepRule.NO_LIMIT, 0, false);
        SweepSchedule once = new SweepSchedule.FixedDelay(Duration.ZERO);
        List<SweepRule> rules =
                new ArrayList<>(userRules.stream().filter(SweepRule::protects).toList());
        rules.add(SweepRule.protecting("exceptions", scope, excluded));
        rules.add(new SweepRule(folder, scope, NamePattern.ALL, keepNothing, minAge, false, once, false));
        return new RuleSet(rules, payloadMinAge, minAge);
    }

    /** Returns all rules. Other methods refer to them by index. */
    public List<SweepRule> rules() {
        return List.copyOf(rules);
    }

    /** Returns the number of user rules. They come before the built-in rules. */
    public int userRuleCount() {
        return firstBuiltIn;
    }

    /** Returns whether AION needs the files in this folder of {@code Data}, so that no rule may delete them. */
    public static boolean isNeededByAion(String folder) {
        String[] parts = folder.split("/", 4);
        // If 'received' is on another disk, files from other devices are first written to received/.in-hand.
        boolean isBeingReceived =
                parts.length > 3 && parts[2].equals(RECEIVED_DIR) && (parts[3] + "/").startsWith(".in-hand/");
        return folder.equals(STATE_DIR)
                || folder.equals(PayloadPolicy.FOLDER)
                || isBeingReceived
                || (parts.length > 2 && NEEDED_SUBFOLDERS.contains(parts[2]));
    }

    /**
     * Returns the rules that apply to a folder, whose path has the form {@code Data/INSTANCE/SUBFOLDER/...} or
     * {@code run/INSTANCE}.
     */
    public FolderRules rulesFor(String folder) {
        String[] parts = folder.split("/", 4);
        // In run/INSTANCE, only the rotated output logs may be deleted.
        if (parts[0].equals(RUN_DIR)) {
            List<Integer> outputLogRule = List.of(firstBuiltIn + 1);
            return new FolderRules(
                    parts.length == 2 ? outputLogRule : List.of(), parts.length == 1 ? outputLogRule : List.of(), true);
        }
        if (isNeededByAion(folder)) {
            return FolderRules.NEEDED_BY_AION;
        }
        if (parts.length > 2 && parts[2].equals(PAYLOAD_DIR)) {
            return new FolderRules(parts.length == 3 ? List.of(firstBuiltIn) : List.of(), List.of(), false);
        }
        String composed = UnicodeNames.composed(folder);
        // A rule that covers the instance's whole folder does not name a hidden folder in it.
        String instance = parts.length > 2 ? UnicodeNames.composed(parts[0] + "/" + parts[1]) : "";
        boolean isHidden = isInstanceFolder(instance) && InstanceFolders.isHiddenEntry(parts[2]);
        Predicate<SweepRule> reaches =
                rule -> !isHidden || rule.protects() || !rule.scope().covers(instance);
        List<Integer> fileRules = new ArrayList<>(
                userRulesMatching(reaches.and(rule -> rule.scope().covers(composed))));
        List<Integer> subfolderRules = new ArrayList<>(
                userRulesMatching(reaches.and(rule -> rule.scope().mayCoverSubfolders(composed))));
        if (isKanbanFolder(folder)) {
            fileRules.add(firstBuiltIn + 2);
            subfolderRules.add(firstBuiltIn + 2);
        } else if (parts.length < 3) {
            // Data and Data/INSTANCE have both payload files and received files below them.
            subfolderRules.add(firstBuiltIn);
            subfolderRules.add(firstBuiltIn + 2);
        } else if (parts.length == 3 && parts[2].equals(RECEIVED_DIR)) {
            subfolderRules.add(firstBuiltIn + 2);
        }
        return new FolderRules(fileRules, subfolderRules, false);
    }

    /** Returns whether this is the top folder of an instance, such as {@code Data/camera_1}. */
    public static boolean isInstanceFolder(String folder) {
        String[] parts = folder.split("/", 3);
        return parts.length == 2 && parts[0].equals(RuleScope.DATA) && InstanceFolders.isInstanceFolder(parts[1]);
    }

    /**
     * Returns whether AION created this folder, or an ancestor, for the files of one kanban. Such a folder can be
     * deleted when it is empty.
     */
    public static boolean isKanbanFolder(String folder) {
        String[] parts = folder.split("/", 5);
        return parts.length > 3
                && parts[0].equals(RuleScope.DATA)
                && parts[2].equals(RECEIVED_DIR)
                && KANBAN_FOLDER_NAME.matcher(parts[3]).matches();
    }

    /**
     * Returns whether the rule deletes only files that are too old for any queued kanban to need. This is true for the
     * built-in rules for payload files and for rotated output logs.
     */
    public boolean outlivesKanban(int rule) {
        return rule == firstBuiltIn || rule == firstBuiltIn + 1;
    }

    /**
     * Returns the subfolders of {@code Data/INSTANCE} to which the given rules apply, or an empty list for all
     * subfolders. The caller never passes the rule for output logs, because that rule applies only in {@code run}.
     */
    public List<String> subfoldersFor(List<Integer> ruleIndexes) {
        return ruleIndexes.stream().allMatch(rule -> rule >= firstBuiltIn)
                ? ruleIndexes.stream()
                        .map(rule -> rule == firstBuiltIn ? PAYLOAD_DIR : RECEIVED_DIR)
                        .toList()
                : List.of();
    }

    private List<Integer> userRulesMatching(Predicate<SweepRule> filter) {
        return IntStream.range(0, firstBuiltIn)
                .filter(rule -> filter.test(rules.get(rule)))
                .boxed()
                .toList();
    }
}
