package io.aion.services;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One widget of a dashboard, as listed under a page's {@code show} in {@code services.yml}. Each widget also grants the
 * page access to exactly the data and microservices that it names.
 */
public sealed interface ShowItem {

    /**
     * A {@code value} or {@code curve} widget, which shows the latest value of a field.
     *
     * @param curve whether AION also keeps the field's history and draws it as a chart
     * @param limit a limit that is drawn as a line but raises no alarm
     * @param decimals the number of decimal places
     */
    record Reading(
            FieldPath field, boolean curve, String label, String unit, Optional<BigDecimal> limit, OptionalInt decimals)
            implements ShowItem {}

    /** Lists all tags of a microservice and grants access to their trends. */
    record Tags(String service) implements ShowItem {}

    /** Lists the alarms of the given {@code alarm} rules. */
    record Alarms(List<String> services) implements ShowItem {
        public Alarms {
            services = List.copyOf(services);
        }
    }

    /**
     * Sends the operator's input as a single field.
     *
     * @param text whether the input is sent as a string even if it looks like a number
     * @param expires whether an {@code mqtt} connector discards the value if it can't publish the value in time
     */
    record Input(FieldPath field, String label, String unit, boolean text, boolean expires) implements ShowItem {}

    /**
     * Sends a query to a microservice and shows the resulting rows in the requesting browser.
     *
     * @param fields the label of each query field; their values are sent as strings
     */
    record Lookup(String service, String label, Map<String, String> fields) implements ShowItem {
        public Lookup {
            fields = OrderedMaps.copy(fields);
        }
    }

    /**
     * Shows the first image among the files of a microservice's latest kanban.
     *
     * @param caption the fields of that kanban to show with it
     * @param button an optional button. It sends its own fields together with the kanban of the displayed image
     */
    record Picture(String service, String label, List<String> caption, Optional<Button> button) implements ShowItem {
        public Picture {
            caption = List.copyOf(caption);
        }
    }

    /**
     * Sends a fixed kanban.
     *
     * @param metadata its fields: strings, {@link BigDecimal}s and {@link Boolean}s
     * @param expires as for an {@link Input}
     */
    record Button(String label, String service, Map<String, Object> metadata, boolean expires) implements ShowItem {
        public Button {
            metadata = OrderedMaps.copy(metadata);
        }
    }

    /**
     * A {@code tiles} or {@code rows} widget, which repeats its inner widgets for each distinct value of a field, such
     * as each machine name. Other classes call such a value a <em>thing</em>.
     *
     * @param kind {@code tiles} or {@code rows}
     * @param by the grouping field. It must occur in the kanban of every microservice that the inner widgets name
     * @param show the inner widgets, which can't include another {@link Repeat}
     */
    record Repeat(String kind, String by, String label, List<ShowItem> show) implements ShowItem {
        /** The maximum total number of curves, because each uses memory and writes to disk. */
        public static final int MAX_CURVES = 200;

        public Repeat {
            show = List.copyOf(show);
        }
    }

    /** Returns the widgets of one type, excluding those inside a {@link Repeat}. */
    static <T extends ShowItem> List<T> ofType(Class<T> type, List<ShowItem> items) {
        return items.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /**
     * A field in the kanban of a microservice, written like {@code press.speed}.
     *
     * @param path keys or list indexes, separated by dots
     */
    record FieldPath(String service, String path) {

        /**
         * Parses a field path. Microservice names may contain dots, so the longest matching name is used, or else the
         * text before the first dot.
         */
        public static FieldPath of(String text, Collection<String> services) {
            int dot = services.stream()
                    .filter(name -> text.startsWith(name + "."))
                    .map(String::length)
                    .max(Comparator.naturalOrder())
                    .orElse(text.indexOf('.'));
            return new FieldPath(text.substring(0, dot), text.substring(dot + 1));
        }

        /** Returns {@code service.path}. Keep this format: the names of stored curve files are hashes of it. */
        @Override
        public String toString() {
            return service + "." + path;
        }
    }
}
