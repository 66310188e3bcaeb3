package io.aion.sweeper.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * All rules: those of a person, then AION's own. A file belongs to the first rule that names it. What AION needs belongs to none,
 * whatever a person writes.
 */
public final class RuleSet {

    /** Folder of the sweeper itself. */
    public static final String OWN = RuleScope.DATA + "/.sweeper";

    /** The folder in which AION keeps what it knows of running instances, and their output. */
    public static final String RUN = "run";

    /** Folder of an instance with its payload files. */
    public static final String PAYLOAD = "payload";
    /** Marks of kanban in work, the handler's state, and kanban that were given up: a microservice needs them after a crash. */
    private static final Set<String> NEEDED = Set.of(".in-hand", ".state", "dead");

    /** Files that came with kanban of other devices, in a folder for each kanban. */
    public static final String RECEIVED = "received";
    /** How AION calls such a folder. Others of the microservice may have any name. */
    private static final Pattern KANBAN = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    /** A microservice may go on with a file after it has handled the kanban. */
    private static final Duration IN_HAND = Duration.ofDays(1);

    private static final Pattern ROTATED = Pattern.compile("output\\.log\\.[0-9]+");

    private final List<SweepRule> rules;
    private final int own;

    /**
     * Whose files those in one folder are.
     *
     * @param rules numbers of the rules that may name them, in order
     * @param below numbers of the rules that may name files in folders below
     * @param needed whether they are AION's, and it needs them
     */
    public record Territory(List<Integer> rules, List<Integer> below, boolean needed) {
        private static final Territory NEEDED = new Territory(List.of(), List.of(), true);
    }

    /**
     * Puts them together.
     *
     * @param written by a person
     * @param payload a payload file that is younger may still be awaited
     * @param grace a file that is younger may still be written to
     */
    public RuleSet(List<SweepRule> written, Duration payload, Duration grace) {
        rules = new ArrayList<>(written);
        own = written.size();
        rules.add(own("payload files", RuleScope.DATA, NamePattern.ALL, payload));
        rules.add(own("old output", RUN, new NamePattern("output.log.N", ROTATED.asMatchPredicate()), grace));
        rules.add(own("received files", RuleScope.DATA, NamePattern.ALL, IN_HAND));
    }

    private static SweepRule own(String name, String folder, NamePattern pattern, Duration youngest) {
        return new SweepRule(
                name,
                new RuleScope.Folder(folder),
                pattern,
                SweepRule.Limits.OPEN,
                youngest,
                true,
                new SweepSchedule.Every(Duration.ofDays(1)),
                false);
    }

    /**
     * For one folder, from which all files go.
     *
     * @param below whether those in folders below go too
     * @param except names of files that stay
     * @param written by a person; what these {@linkplain SweepRule#keeps keep} stays
     * @param payload see {@link #RuleSet}
     * @param grace see {@link #RuleSet}
     */
    public static RuleSet emptying(
            String folder,
            boolean below,
            NamePattern except,
            List<SweepRule> written,
            Duration payload,
            Duration grace) {
        RuleScope place = below ? new RuleScope.Folder(folder) : new RuleScope.Only(folder);
        SweepRule.Limits nothing = new SweepRule.Limits(0, SweepRule.NONE, SweepRule.NONE, 0, false);
        SweepSchedule once = new SweepSchedule.Every(Duration.ZERO);
        List<SweepRule> rules =
                new ArrayList<>(written.stream().filter(SweepRule::keeps).toList());
        rules.add(SweepRule.keeps("exceptions", place, except));
        rules.add(new SweepRule(folder, place, NamePattern.ALL, nothing, grace, false, once, false));
        return new RuleSet(rules, payload, grace);
    }

    /** The rules, by their numbers. */
    public List<SweepRule> rules() {
        return List.copyOf(rules);
    }

    /** How many of them a person wrote; these come first. */
    public int written() {
        return own;
    }

    /** Whether AION needs the files in this folder of {@code Data}, whatever anybody says. */
    public static boolean needed(String folder) {
        String[] parts = folder.split("/", 4);
        // Where 'received' is on another disk, files from other devices arrive in a folder inside it.
        boolean arriving = parts.length > 3 && parts[2].equals(RECEIVED) && (parts[3] + "/").startsWith(".in-hand/");
        return folder.equals(OWN) || arriving || (parts.length > 2 && NEEDED.contains(parts[2]));
    }

    /** Whose files those in this folder are. */
    public Territory of(String folder) {
        String[] parts = folder.split("/", 4);
        if (parts[0].equals(RUN)) {
            List<Integer> output = List.of(own + 1);
            return new Territory(parts.length == 2 ? output : List.of(), parts.length == 1 ? output : List.of(), true);
        }
        if (needed(folder)) {
            return Territory.NEEDED;
        }
        if (parts.length > 2 && parts[2].equals(PAYLOAD)) {
            return new Territory(parts.length == 3 ? List.of(own) : List.of(), List.of(), false);
        }
        String composed = UnicodeNames.composed(folder);
        List<Integer> here = new ArrayList<>(written(rule -> rule.place().covers(composed)));
        List<Integer> below = new ArrayList<>(written(rule -> rule.place().leadsTo(composed)));
        if (forOneKanban(folder)) {
            here.add(own + 2);
            below.add(own + 2);
        } else if (parts.length < 3) {
            below.add(own);
            below.add(own + 2);
        } else if (parts.length == 3 && parts[2].equals(RECEIVED)) {
            below.add(own + 2);
        }
        return new Territory(here, below, false);
    }

    /** Whether AION made this folder, or one above it, for the files of one kanban, so that nobody needs it without them. */
    public static boolean forOneKanban(String folder) {
        String[] parts = folder.split("/", 5);
        return parts.length > 3
                && parts[0].equals(RuleScope.DATA)
                && parts[2].equals(RECEIVED)
                && KANBAN.matcher(parts[3]).matches();
    }

    /** Whether the files of a rule are older than any kanban that can need them. */
    public boolean outlived(int rule) {
        return rule == own || rule == own + 1;
    }

    /** The names of the folders in that of a microservice which these rules need; empty for all. */
    public List<String> only(List<Integer> due) {
        return due.stream().allMatch(rule -> rule >= own)
                ? due.stream().map(rule -> rule == own ? PAYLOAD : RECEIVED).toList()
                : List.of();
    }

    private List<Integer> written(Predicate<SweepRule> which) {
        return IntStream.range(0, own)
                .filter(rule -> which.test(rules.get(rule)))
                .boxed()
                .toList();
    }
}
