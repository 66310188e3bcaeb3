package io.aion.services.keys;

import io.aion.services.Amounts;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.Key;
import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.shape.TextRules;
import io.aion.text.TextRule;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * Defines the keys of a user-defined web page, an entry of {@code pages} in services.yml, and builds its
 * {@link UserPage}. The arguments of {@link Key#of} are the name, the type, the default, and the description. Any
 * further arguments are synonyms, for which AION suggests this key.
 */
public final class UserPageKeys {

    /** The maximum number of pages, each of which has its own web server. */
    private static final int MAX_PAGES = 20;

    /** The maximum number of microservices or topics in one list. */
    private static final int MAX_NAMES = 50;

    /**
     * The format of a page's folder. It must be a subfolder, because the folder of services.yml may contain passwords.
     */
    private static final TextRule FOLDER = TextRule.of(
            "[^./\\u0000][^/\\u0000]*(/[^./\\u0000][^/\\u0000]*)*/?",
            512,
            "a non-hidden subfolder of the folder containing services.yml",
            "pages/desk");

    private static final TextRule IP_ADDRESS =
            TextRule.of("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*", 45, "an IP address", "0.0.0.0");
    private static final TextRule SECRET_NAME =
            TextRule.of("[A-Za-z0-9_-][A-Za-z0-9._-]*", 100, "the name of a file in AION_HOME/secrets", "shop.pem");
    private static final ListOf SERVICES = new ListOf(new Text(TextRules.SERVICE_NAME), MAX_NAMES, "- reception");
    private static final ListOf TOPICS = new ListOf(new Text(TextRules.OTHER_NAME), MAX_NAMES, "- visitors");

    /** The keys of a page. The group is strict (the last argument): every unknown key is an error. */
    public static final Group PAGE = new Group(
            "a page",
            List.of(
                    Key.of(
                            "folder",
                            new Text(FOLDER),
                            "the page's name, unless `show` is set",
                            "the folder with the page's files, below `AION_SERVICES_DIR`",
                            "directory",
                            "path",
                            "root"),
                    Key.required(
                            "port",
                            new WholeNumber(1, 65_535, "ports are 16 bits"),
                            "the port on which AION serves the page"),
                    Key.of(
                            "listen",
                            new Text(IP_ADDRESS),
                            "127.0.0.1",
                            "the address on which AION serves the page; `0.0.0.0` allows remote access",
                            "address",
                            "host",
                            "bind"),
                    Key.of(
                            "nodePort",
                            new WholeNumber(30_000, 32_767, "this is the NodePort range of Kubernetes"),
                            "none",
                            "on Kubernetes, allows remote access at this port of each node, regardless of `listen`"),
                    Key.of(
                            "certificate",
                            new Text(SECRET_NAME),
                            "none",
                            "a secret with the private key and the certificates in PEM; the page then uses HTTPS",
                            "tls",
                            "ssl",
                            "https"),
                    Key.of(
                            "access",
                            new Choice(List.of("open", "viewer", "screen", "operator")),
                            "screen",
                            "the lowest role that may use the page. The roles rise from `viewer` to"
                                    + " `screen` to `operator`. `open` needs no sign-in",
                            "signIn",
                            "kiosk",
                            "auth"),
                    Key.of("sends", SERVICES, "none", "microservices that the page may send kanban to", "sendsTo"),
                    Key.of("follows", SERVICES, "none", "microservices whose output kanban the page can see", "sees"),
                    Key.of("reads", TOPICS, "none", "topics of static (retained) kanban that the page may read"),
                    Key.of(
                            "writes",
                            TOPICS,
                            "none",
                            "topics of static (retained) kanban that the page may read and write"),
                    Key.of(
                            "maxRate",
                            new WholeNumber(1, 1_000, "the unit is calls per second"),
                            "20",
                            "maximum sends and writes per second, for all browsers together",
                            "rate"),
                    Key.of(
                            "maxSize",
                            new Text(Amounts.SIZE),
                            "10M",
                            "maximum size of one kanban with its files",
                            "size"),
                    Key.of("title", ShowKeys.LABEL, "the page's name", "the title shown on the page"),
                    Key.of(
                            "show",
                            ShowKeys.SHOW,
                            "none",
                            "values, curves, alarms and controls. Without `folder`, AION generates a screen that shows them",
                            "widgets")),
            true);

    static final MapOf PAGES = new MapOf(TextRules.OTHER_NAME, PAGE, MAX_PAGES, "desk: {port: 8100}");

    private UserPageKeys() {}

    static UserPage buildPage(Field field, String name, Collection<String> serviceNames) {
        Fields fields = (Fields) field.value();
        List<ShowItem> showItems = ShowKeys.buildItems(fields, serviceNames);
        return new UserPage(
                name,
                FieldValues.text(fields, "folder").orElse(showItems.isEmpty() ? name : ""),
                (int) FieldValues.integer(fields, "port", 0),
                FieldValues.text(fields, "listen").orElse("127.0.0.1"),
                (int) FieldValues.integer(fields, "nodePort", 0),
                FieldValues.text(fields, "certificate").orElse(""),
                UserPage.Access.valueOf(
                        FieldValues.text(fields, "access").orElse("screen").toUpperCase(Locale.ROOT)),
                FieldValues.list(fields, "sends"),
                FieldValues.list(fields, "follows"),
                FieldValues.list(fields, "reads"),
                FieldValues.list(fields, "writes"),
                (int) FieldValues.integer(fields, "maxRate", 20),
                Amounts.toBytes(FieldValues.text(fields, "maxSize").orElse("10M")),
                FieldValues.text(fields, "title").orElse(name),
                showItems);
    }
}
