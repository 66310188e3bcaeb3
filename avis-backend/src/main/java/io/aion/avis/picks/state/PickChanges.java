package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.picks.groups.LineTokenizer;
import io.aion.avis.picks.groups.MessageGroup;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.state.Picks.PendingNotification;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Applies users' actions to picks (important log lines) and to groups of similar messages: acknowledging, muting,
 * merging, splitting and erasing.
 *
 * <p>A group has a pattern: the text of its lines, with a wildcard for each varying word. A group has at most one pick,
 * so the same id addresses both. Merged groups remain separate objects. Their {@link MessageGroup#displayId()}
 * identifies the group that represents them all.
 */
public record PickChanges(Collection<ServicePicks> services, int maxGroupsPerService) {

    /** Matches a group's id in the API: the hash of the service's name, a dash, and the group's number. */
    private static final Pattern GROUP_ID = Pattern.compile("([0-9a-f]{1,16})-([0-9]{1,9})");

    /** The longest delay before a line is grouped. An incomplete stack trace is held back for this long. */
    private static final long MAX_GROUPING_DELAY_MILLIS = 10_000;

    /** Rejects a change. The message is shown to the user. */
    public static final class InvalidPickChangeException extends Exception {
        InvalidPickChangeException(String reason) {
            super(reason);
        }
    }

    private record GroupRef(ServicePicks service, MessageGroup group) {}

    private Optional<GroupRef> find(String id) {
        Matcher parts = GROUP_ID.matcher(id);
        return parts.matches()
                ? services.stream()
                        .filter(service -> service.id().equals(parts.group(1)))
                        .findFirst()
                        .flatMap(service -> service.groups()
                                .get(Integer.parseInt(parts.group(2)))
                                .map(group -> new GroupRef(service, group)))
                : Optional.empty();
    }

    /** Applies a change to a group and to all groups merged with it. Returns whether the group exists. */
    private boolean change(String id, Consumer<MessageGroup> change) {
        Optional<GroupRef> found = find(id);
        found.ifPresent(ref -> {
            ref.service().groups().displayedUnder(ref.group().displayId()).forEach(change);
            ref.service().setChanged(true);
        });
        return found.isPresent();
    }

    /** Sets or withdraws a pick's acknowledgement, and returns whether its group exists. */
    public boolean acknowledge(String id, boolean acknowledged) {
        return change(id, group -> group.setAcknowledged(acknowledged));
    }

    /** Mutes a pick until a time in epoch milliseconds, or unmutes it for 0. Returns whether its group exists. */
    public boolean mute(String id, long until) {
        return change(id, group -> group.muteUntil(until));
    }

    /** Marks a notification as delivered or abandoned, unless the rule has matched a newer line meanwhile. */
    public void markNotified(PendingNotification notification) {
        find(notification.pick().id()).ifPresent(ref -> {
            Pick pick = ref.group().pick();
            if (pick != null
                    && Objects.equals(pick.lines().get(notification.rule().name()), notification.line())) {
                ref.group().markNotified(notification.rule().name());
                ref.service().setChanged(true);
            }
        });
    }

    /**
     * Merges groups for display.
     *
     * @throws InvalidPickChangeException if there are fewer than two groups, a group does not exist, the groups belong
     *     to different services, or users have changed too many groups
     */
    public void merge(List<String> ids) throws InvalidPickChangeException {
        List<GroupRef> refs = ids.stream().flatMap(id -> find(id).stream()).toList();
        if (refs.size() < 2 || refs.size() < ids.size()) {
            throw new InvalidPickChangeException("a merge needs two or more existing groups of log lines");
        }
        ServicePicks service = refs.getFirst().service();
        if (refs.stream().anyMatch(candidate -> candidate.service() != service)) {
            throw new InvalidPickChangeException(
                    "groups of log lines can be merged only if they belong to the same microservice");
        }
        checkPinnedLimit(service);
        service.groups().merge(refs.stream().map(GroupRef::group).toList());
        service.setChanged(true);
    }

    /**
     * Undoes a merge, or splits an unmerged group by the word at a position.
     *
     * @param position the index of a wildcard among the words of the pattern; ignored for a merged group
     * @throws InvalidPickChangeException if the group or position is invalid, or too many groups were changed
     */
    public void split(String id, int position) throws InvalidPickChangeException {
        GroupRef ref = find(id).orElseThrow(() ->
                new InvalidPickChangeException("there is no group " + id + " among the groups of similar log lines"));
        ServicePicks service = ref.service();
        int displayId = ref.group().displayId();
        if (service.groups().displayedUnder(displayId).size() > 1) {
            service.groups().unmerge(displayId);
        } else {
            String[] words = ref.group().pattern().split(" ", -1);
            if (position < 0 || position >= words.length || !words[position].contains(LineTokenizer.WILDCARD)) {
                throw new InvalidPickChangeException(
                        "to split a group of log lines, 'position' must be the zero-based index of a word that contains the wildcard "
                                + LineTokenizer.WILDCARD + " in the group's pattern");
            }
            checkPinnedLimit(service);
            service.groups().split(ref.group(), position);
        }
        service.setChanged(true);
    }

    /**
     * Undoes the split of a group by a word.
     *
     * @throws InvalidPickChangeException if there is no such split group
     */
    public void unsplit(String id) throws InvalidPickChangeException {
        GroupRef ref = find(id).filter(candidate -> candidate.group().splitPosition() >= 0)
                .orElseThrow(
                        () -> new InvalidPickChangeException(
                                "there is no split group " + id
                                        + ". To undo the split of a group of log lines, use the ID in the field 'split.group' of GET /api/picks."));
        ref.service().groups().unsplit(ref.group());
        ref.service().setChanged(true);
    }

    /**
     * Deletes the picks that show erased lines, and the groups that consist only of erased lines.
     *
     * @return whether anything was deleted
     */
    public boolean erase(Predicate<LogLine> shouldErase) {
        boolean changed = false;
        for (ServicePicks service : services) {
            service.assemblers().erase(shouldErase);
            for (MessageGroup group : List.copyOf(service.groups().all())) {
                if (erase(service, group, shouldErase)) {
                    service.setChanged(true);
                    changed = true;
                }
            }
        }
        return changed;
    }

    /**
     * Deletes a group that consists only of erased lines. If the group stays, clears its pick if the pick shows an
     * erased line. Returns whether anything has changed.
     *
     * <p>A group does not keep its lines, so its pattern is tested as a line, at the times of its first and last
     * occurrence.
     */
    private static boolean erase(ServicePicks service, MessageGroup group, Predicate<LogLine> shouldErase) {
        String pattern = group.pattern();
        Pick pick = group.pick();
        // A pattern with this prefix belongs to an event without a log line, such as silence.
        if (!pattern.startsWith(PickView.EVENT_PREFIX)
                && isErased(shouldErase, service, group.firstSeenAt(), pattern)
                && isErased(shouldErase, service, group.lastSeenAt(), pattern)) {
            service.groups().delete(group);
        } else if (pick != null
                && ((!pick.text().isEmpty() && isErased(shouldErase, service, pick.last(), pick.text()))
                        || pick.allContext()
                                .anyMatch(context ->
                                        shouldErase.test(toLogLine(service, context.at(), context.text()))))) {
            group.clearPick();
        } else {
            return false;
        }
        return true;
    }

    /**
     * Tests a text as a log line at the given time, and again at a slightly earlier time. Groups and picks record when
     * a multi-line entry was complete, which may be later than the time of its first line.
     */
    private static boolean isErased(
            Predicate<LogLine> shouldErase, ServicePicks service, long epochMillis, String text) {
        return shouldErase.test(toLogLine(service, epochMillis, text))
                || shouldErase.test(toLogLine(service, epochMillis - MAX_GROUPING_DELAY_MILLIS, text));
    }

    private static LogLine toLogLine(ServicePicks service, long epochMillis, String text) {
        return new LogLine(service.name(), 0, StandardStream.ANY, LineLevel.NONE, epochMillis, text);
    }

    /**
     * Rejects a merge or split if the pinned groups exceed half of the service's group limit. A group is pinned, and
     * never evicted, once a user has merged, split or permanently muted it.
     */
    private void checkPinnedLimit(ServicePicks service) throws InvalidPickChangeException {
        if (service.groups().pinnedCount() > maxGroupsPerService / 2) {
            throw new InvalidPickChangeException(
                    "too many groups of this microservice's log lines are already merged or split. Undo an earlier merge or split first.");
        }
    }
}
