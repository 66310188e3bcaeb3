package io.aion.services;

import java.util.List;
import java.util.stream.Stream;

/**
 * A user's web page, defined by an entry of {@code pages}.
 *
 * @param name its name
 * @param folder its folder in {@code AION_SERVICES_DIR}; empty for a screen, a dashboard that AION generates from
 *     {@code show}
 * @param port the port on which it is served
 * @param listen the address on which it is served
 * @param nodePort its Kubernetes node port, or 0 for none
 * @param certificate the name of the secret with its key and certificates; empty for plain HTTP
 * @param access who may use it
 * @param sends the microservices that it may send kanban to
 * @param follows the microservices whose output kanban it may read
 * @param reads the static kanban topics that it may read
 * @param writes the static kanban topics that it may read and write
 * @param maxRate the maximum sends and writes per second, across all its browsers
 * @param maxSize the maximum size in bytes of one kanban with its files
 * @param title the title of its screen
 * @param show the entries of its screen, in order
 */
public record UserPage(
        String name,
        String folder,
        int port,
        String listen,
        int nodePort,
        String certificate,
        Access access,
        List<String> sends,
        List<String> follows,
        List<String> reads,
        List<String> writes,
        int maxRate,
        long maxSize,
        String title,
        List<ShowItem> show) {

    public UserPage {
        sends = List.copyOf(sends);
        follows = List.copyOf(follows);
        reads = List.copyOf(reads);
        writes = List.copyOf(writes);
        show = List.copyOf(show);
    }

    /** Returns the {@code value} and {@code curve} entries of {@code show}. */
    public List<ShowItem.Reading> readings() {
        return ShowItem.ofType(ShowItem.Reading.class, show);
    }

    /** Returns the {@code tiles} and {@code rows} entries of {@code show}. */
    public List<ShowItem.Repeat> repeats() {
        return ShowItem.ofType(ShowItem.Repeat.class, show);
    }

    /** Returns the fields whose history the page may read. */
    public List<ShowItem.FieldPath> curveFields() {
        return readings().stream()
                .filter(ShowItem.Reading::curve)
                .map(ShowItem.Reading::field)
                .toList();
    }

    /** Returns the microservices whose latest kanban the page needs, for {@code follows} or for a picture. */
    public List<String> followedServices() {
        return Stream.concat(
                        follows.stream(),
                        ShowItem.ofType(ShowItem.Picture.class, show).stream().map(ShowItem.Picture::service))
                .toList();
    }

    /** Returns the microservices that the page may send to, through {@code sends} or a widget such as a button. */
    public List<String> receivers() {
        return Stream.concat(sends.stream(), show.stream().flatMap(UserPage::receivers))
                .distinct()
                .toList();
    }

    private static Stream<String> receivers(ShowItem item) {
        return switch (item) {
            case ShowItem.Input input -> Stream.of(input.field().service());
            case ShowItem.Button button -> Stream.of(button.service());
            case ShowItem.Lookup lookup -> Stream.of(lookup.service());
            case ShowItem.Picture picture -> picture.button().stream().map(ShowItem.Button::service);
            case ShowItem.Repeat repeat -> repeat.show().stream().flatMap(UserPage::receivers);
            case ShowItem.Reading _, ShowItem.Alarms _, ShowItem.Tags _ -> Stream.empty();
        };
    }

    /**
     * Returns whether the page may read a topic of static kanban. A static kanban is a stored value, like a retained
     * message in MQTT.
     */
    public boolean mayRead(String topic) {
        return reads.contains(topic) || writes.contains(topic);
    }

    /** Who may use a page. */
    public enum Access {
        /** Anyone who can reach the page's port. */
        OPEN,
        /** Every user who has signed in. */
        VIEWER,
        /** Users with the role "screen", and operators. */
        SCREEN,
        /** Operators who have signed in. */
        OPERATOR
    }
}
