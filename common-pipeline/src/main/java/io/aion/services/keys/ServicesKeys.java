package io.aion.services.keys;

import io.aion.services.Amounts;
import io.aion.services.Device;
import io.aion.services.shape.Key;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.TextRules;
import java.util.List;

/**
 * Defines the top-level keys of {@code services.yml}, and lists all groups of keys. The parser, its suggestions, the
 * JSON Schema and the reference are all derived from this table.
 *
 * <p>The arguments of {@code Key.of} are the name, the allowed values, the default and the description for the
 * documentation. Any further arguments are synonyms: AION does not accept them, but suggests this key instead.
 */
public final class ServicesKeys {

    /**
     * Limits how many queues and pods one file can make RabbitMQ and Kubernetes create. The limit is far above what one
     * device can run.
     */
    static final int MAX_MICROSERVICES = 2_000;

    private static final int MAX_DEVICES = 1_000;

    static final Group DEVICE = GuessedKeys.group(
            "a device",
            List.of(
                    Key.of(
                            "addr",
                            new Text(TextRules.ADDRESS),
                            "none",
                            "the remote device's address. If omitted, that device must open the connection",
                            "address",
                            "host",
                            "ip"),
                    Key.of("sshPort", MicroserviceKeys.PORT_NUMBER, "22", "SSH port", "port"),
                    Key.of("username", new Text(TextRules.ANY_TEXT), "none", "SSH user", "user"),
                    Key.of("password", new Text(TextRules.ANY_TEXT), "none", "password of the SSH user; never shown"),
                    Key.of(
                            "aionHome",
                            new Text(TextRules.ABSOLUTE_PATH),
                            "/var/lib/aion",
                            "AION's folder on the device",
                            "home"),
                    Key.of(
                            "aionPort",
                            MicroserviceKeys.PORT_NUMBER,
                            Integer.toString(Device.DEFAULT_AION_PORT),
                            "port on which that device receives kanban",
                            "devicePort"),
                    Key.of(
                            "maxRate",
                            new Text(Amounts.SIZE),
                            "no limit",
                            "maximum bytes per second sent to that device: `500K`, `2M`",
                            "rate",
                            "limit",
                            "bandwidth"),
                    Key.of(
                            "values",
                            new MapOf(
                                    TextRules.VALUE_NAME,
                                    new Text(TextRules.ENV_VALUE),
                                    MicroserviceKeys.MAX_ENTRIES,
                                    "plc: 10.0.4.2"),
                            "none",
                            "in a file with [workers](../operating/workers.md#values-that-differ-by-device):"
                                    + " the values that replace `${value:name}` on that device",
                            "vars",
                            "variables"),
                    Key.of(
                            "allow",
                            new ListOf(new Text(TextRules.SERVICE_NAME), MAX_MICROSERVICES, "[recorder]"),
                            "none",
                            "local microservices that the remote device may send to. `aionctl device"
                                    + " allow` can add more. A master sets this for each worker"),
                    Key.of(
                            "publicKey",
                            new Text(TextRules.PUBLIC_KEY),
                            "none",
                            "the remote device's public key, trusted without `aionctl device join`. A master sets this for workers that exchange kanban")));

    public static final Group FILE = GuessedKeys.group(
            "the file",
            List.of(
                    Key.of(
                            "deviceName",
                            new Text(TextRules.DEVICE_NAME),
                            "`aion.device-name`",
                            "name of this device",
                            "device",
                            "name"),
                    Key.of(
                            "debug",
                            new Bool(),
                            "no",
                            "turns on verbose logs in the microservices through the environment variable `DEBUG`",
                            "verbose"),
                    Key.of(
                            "timeZone",
                            new Text(TextRules.ANY_TEXT),
                            "`UTC`",
                            "[the plant's time zone](../ready-made/rules.md#the-plants-time-zone), such as `Europe/Berlin`. Programs get it as `AION_TIME_ZONE`",
                            "tz",
                            "zone"),
                    Key.of(
                            "aionArchives",
                            new Text(TextRules.OTHER_NAME),
                            "none",
                            "on a master: a folder next to this file with [the AION release for the workers](../operating/upgrade.md)"),
                    Key.of(
                            "devices",
                            new MapOf(TextRules.DEVICE_NAME, DEVICE, MAX_DEVICES, "device-002: {addr: 192.168.0.12}"),
                            "none",
                            "the other devices by name",
                            "hosts"),
                    Key.of(
                            "microservices",
                            new MapOf(
                                    TextRules.SERVICE_NAME,
                                    MicroserviceKeys.MICROSERVICE,
                                    MAX_MICROSERVICES,
                                    "recorder: {always: yes}"),
                            "none",
                            "the microservices by name",
                            "services"),
                    Key.of("pages", UserPageKeys.PAGES, "none", "your custom web pages, by name"),
                    Key.of("trouble", TroubleKeys.TROUBLE, "none", "where AION sends its health alerts")));

    /** The groups in the order of the reference documentation. */
    public static final List<Group> GROUPS = List.of(
            FILE,
            DEVICE,
            MicroserviceKeys.MICROSERVICE,
            MicroserviceKeys.NEXT_SERVICE,
            MicroserviceKeys.PORT_ENTRY,
            MicroserviceKeys.RESOURCES,
            MicroserviceKeys.RESOURCE_AMOUNTS,
            MicroserviceKeys.PERSONAL_DATA,
            TroubleKeys.TROUBLE,
            UserPageKeys.PAGE,
            ShowKeys.ITEM);

    private ServicesKeys() {}
}
