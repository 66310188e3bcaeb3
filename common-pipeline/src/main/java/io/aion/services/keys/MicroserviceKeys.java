package io.aion.services.keys;

import io.aion.services.Cycle;
import io.aion.services.shape.Key;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.shape.TextRules;
import io.aion.text.TextRule;
import io.aion.text.TimeSpans;
import java.util.List;

/**
 * Defines the keys of a microservice in {@code services.yml}, and of the groups below it.
 *
 * <p>The arguments of {@code Key.of} are the name, the allowed values, the default and the description for the
 * documentation. Any further arguments are synonyms: AION does not accept them, but suggests this key instead.
 * {@code Key.required} has no default.
 *
 * <p>A group is a YAML mapping with predefined keys. {@link GuessedKeys#group} creates one that rejects unsupported
 * keys that users often try, such as {@code when}. Most other unknown keys cause only a warning.
 */
public final class MicroserviceKeys {

    /** The maximum scale, since instance names have three digits. */
    public static final int MAX_SCALE = 999;

    /** The maximum number of entries in a list or map, such as a command, an environment or a list of targets. */
    static final int MAX_ENTRIES = 500;

    /** The maximum value of {@code gpu}, which is the number of GPUs in the largest machines. */
    private static final int MAX_GPUS = 16;

    private static final long YEAR_MILLIS = 365L * 24 * 60 * 60 * 1000;

    private static final Bool BOOL = new Bool();

    static final WholeNumber PORT_NUMBER = new WholeNumber(1, 65_535, "ports are 16 bits");

    static final Group NEXT_SERVICE = GuessedKeys.group(
            "a next service",
            List.of(
                    Key.required(
                            "name",
                            new Text(TextRules.SERVICE_NAME),
                            "the microservice that receives the kanban",
                            "service"),
                    Key.of(
                            "pattern",
                            new Choice(List.of("n", "0")),
                            "n",
                            "the receiving instance: `n` means the same instance number as the sender, `\"0\"` always means instance 1",
                            "numberPattern"),
                    Key.of(
                            "device",
                            new Text(TextRules.DEVICE_NAME),
                            "this device",
                            "the device that the receiver runs on, as named in `devices`",
                            "nextDevice",
                            "deviceName"),
                    Key.of(
                            "priority",
                            new Choice(List.of("normal", "high")),
                            "normal",
                            "with `device`: kanban of `high` priority are sent before other kanban queued for that device",
                            "urgent")));

    public static final Group PORT_ENTRY = GuessedKeys.group(
            "a port",
            List.of(
                    Key.of(
                            "name",
                            new Text(TextRules.OTHER_NAME),
                            "none",
                            "name of the port, unique in the microservice"),
                    Key.of("protocol", new Choice(List.of("TCP", "UDP", "SCTP")), "TCP", "protocol"),
                    Key.required(
                            "port",
                            PORT_NUMBER,
                            "the port that the microservice listens on",
                            "containerPort",
                            "targetPort"),
                    Key.of("nodePort", PORT_NUMBER, "none", "the port on the device, with `network: NodePort`")));

    public static final Group RESOURCE_AMOUNTS = GuessedKeys.group(
                    "requests and limits",
                    List.of(
                            Key.of(
                                    "memory",
                                    new Text(TextRules.MEMORY),
                                    "none",
                                    "memory, written as in Kubernetes: `512Mi`, `1G`",
                                    "mem"),
                            Key.of(
                                    "cpu",
                                    new Text(TextRules.CPU),
                                    "none",
                                    "CPU, written as in Kubernetes: `500m`, `2`",
                                    "cpus")))
            // Also accept the resources of device plugins, such as squat.ai/serial.
            .withPatternKey(Key.of(
                    "[a-z0-9][a-z0-9.-]*/[A-Za-z0-9][A-Za-z0-9._-]*",
                    new Text(TextRule.of("[0-9]+", 9, "a whole number", "1")),
                    "none",
                    "number of devices from a device plugin"));

    public static final Group RESOURCES = GuessedKeys.group(
            "resources",
            List.of(
                    Key.of(
                            "requests",
                            RESOURCE_AMOUNTS,
                            "none",
                            "resources reserved for the microservice on Kubernetes",
                            "reservations",
                            "request"),
                    Key.of(
                            "limits",
                            RESOURCE_AMOUNTS,
                            "none",
                            "maximum resources that the microservice may use on Kubernetes",
                            "limit")));

    /** The maximum number of folders or fields with personal data. An erasure searches all stored data for each. */
    private static final int MAX_PERSONAL_DATA_ENTRIES = 50;

    /** The keys of {@code personalData}. The group is strict (the last argument): every unknown key is an error. */
    public static final Group PERSONAL_DATA = new Group(
            "personal data",
            List.of(
                    Key.of(
                            "keep",
                            new Text(TimeSpans.FORMAT),
                            "until somebody erases it",
                            "how long AION keeps the microservice's files, logged kanban and log output, such as"
                                    + " `30m` or `7d`",
                            "maxAge",
                            "olderThan",
                            "retention",
                            "ttl"),
                    Key.of(
                            "folders",
                            new ListOf(new Text(TextRules.DATA_FOLDER), MAX_PERSONAL_DATA_ENTRIES, "- frames"),
                            "all files of the microservice",
                            "folders with personal data, below `AION_HOME/Data/<service>_<number>`",
                            "folder",
                            "paths",
                            "files"),
                    Key.of(
                            "metadata",
                            new ListOf(new Text(TextRules.METADATA_FIELD), MAX_PERSONAL_DATA_ENTRIES, "- person.id"),
                            "none",
                            "metadata fields that identify a person. `aionctl erase person` uses them to find kanban",
                            "fields",
                            "field")),
            true);

    public static final Group MICROSERVICE = GuessedKeys.group(
            "a microservice",
            List.of(
                    Key.of(
                            "command",
                            new ListOf(new Text(TextRules.COMMAND_ARGUMENT), MAX_ENTRIES, "[\"python3\", \"main.py\"]"),
                            "the image's command, or the file `run` outside Kubernetes",
                            "program and arguments, one entry each",
                            "cmd",
                            "args",
                            "entrypoint"),
                    Key.of(
                            "readyMade",
                            ReadyMadeKeys.GROUP,
                            "none",
                            "runs a built-in connector or rule. `startup` and `always` then default to yes",
                            "use",
                            "uses"),
                    Key.of(
                            "startup",
                            BOOL,
                            "no",
                            "starts the microservice when AION starts",
                            "startOnBoot",
                            "autostart"),
                    Key.of(
                            "always",
                            BOOL,
                            "no",
                            "keeps the microservice running. Without this key, AION starts it when a kanban is waiting, and the program"
                                    + " decides when to exit",
                            "restart",
                            "keepAlive"),
                    Key.of(
                            "scale",
                            new WholeNumber(1, MAX_SCALE, "instance numbers have at most three digits"),
                            "1",
                            "number of instances, each with its own queue. To spread one sender's kanban over several processes, use `multiple`",
                            "replicas",
                            "instances",
                            "count"),
                    Key.of(
                            "multiple",
                            BOOL,
                            "no",
                            "runs several processes per instance, which share its queue; kanban may then be processed out of order",
                            "parallel"),
                    Key.of(
                            "minInstances",
                            new WholeNumber(1, MAX_SCALE, "a device cannot run more processes"),
                            "1",
                            "number of processes per instance that AION keeps running. Requires `multiple: yes` and `always: yes`",
                            "minReplicas"),
                    Key.of(
                            "maxInstances",
                            new WholeNumber(1, MAX_SCALE, "a device cannot run more processes"),
                            "4, or `minInstances` if that is more",
                            "maximum number of processes per instance. Requires `multiple: yes`",
                            "maxReplicas"),
                    Key.of(
                            "interval",
                            // The last argument, 1, is the unit in milliseconds. It also allows values such as 5s.
                            new WholeNumber(0, YEAR_MILLIS, "the unit is milliseconds, and the maximum is one year", 1),
                            "none",
                            "time between two starts, in milliseconds",
                            "period"),
                    Key.of(
                            "stopTimeout",
                            new WholeNumber(
                                    3, 120, "the unit is seconds, and a shutdown of AION may take only 150 s", 1000),
                            "10",
                            "seconds that the microservice may take to finish its work when AION stops it",
                            "terminationGracePeriodSeconds",
                            "stop_grace_period"),
                    Key.of(
                            "env",
                            new MapOf(
                                    TextRules.ENV_NAME, new Text(TextRules.ENV_VALUE), MAX_ENTRIES, "LOG_LEVEL: debug"),
                            "none",
                            "environment variables, `KEY: VALUE`. Numbers and booleans are passed as written. These variables"
                                    + " override those that AION sets. `${secret:name}` inserts a stored"
                                    + " secret",
                            "environment",
                            "envs",
                            "variables"),
                    Key.of(
                            "nextService",
                            new MapOf(
                                    TextRules.CONNECTION_KEY,
                                    new ListOf(NEXT_SERVICE, MAX_ENTRIES, "- name: recorder"),
                                    MAX_ENTRIES,
                                    "default: [{name: recorder}]"),
                            "none",
                            "maps each connection key to the microservices that receive the output kanban. `default` applies to"
                                    + " keys without an entry",
                            "next",
                            "nextServices",
                            "output",
                            "outputs"),
                    Key.of(
                            "ports",
                            new ListOf(PORT_ENTRY, MAX_ENTRIES, "- port: 8080"),
                            "none",
                            "ports that the microservice listens on",
                            "expose"),
                    Key.of(
                            "network",
                            new Choice(List.of("ClusterIP", "NodePort")),
                            "ClusterIP",
                            "how clients reach the microservice's ports",
                            "serviceType"),
                    Key.of("tag", new Text(TextRules.IMAGE_TAG), "latest", "image tag", "image", "version"),
                    Key.of(
                            "fromFolder",
                            new Bool(),
                            "no",
                            "on Kubernetes, runs `command` from the folder containing services.yml, in AION's Python image, so no custom image is needed"),
                    Key.of(
                            "position",
                            new Choice(List.of("Runtime", "BackendService", "UI")),
                            "Runtime",
                            "the microservice's category, and the name of its parent folder",
                            "kind",
                            "type"),
                    Key.of(
                            "directoryPath",
                            new Text(TextRules.RELATIVE_PATH),
                            "the service's name",
                            "the microservice's folder, inside the `position` folder",
                            "dirPath",
                            "directory",
                            "path"),
                    Key.of(
                            "volumeMountPathList",
                            new ListOf(new Text(TextRules.VOLUME), MAX_ENTRIES, "- /data:/var/lib/aion/Data/shared"),
                            "none",
                            "volume mounts, as `container:host[:propagation]`. Unlike in Docker, the path in the container comes first",
                            "volumes",
                            "volumeMounts",
                            "mounts"),
                    Key.of("privileged", BOOL, "no", "runs with full privileges on the device"),
                    Key.of(
                            "serviceAccount",
                            new Text(TextRules.KUBERNETES_NAME),
                            "default",
                            "Kubernetes service account",
                            "serviceAccountName"),
                    Key.of("withoutKanban", BOOL, "no", "runs the microservice without a queue", "noKanban"),
                    Key.of(
                            "targetNode",
                            new Text(TextRules.TARGET_NODE),
                            "this node",
                            "where the microservice runs: a [worker](../operating/workers.md), a worker group such as `press-*`, or else a cluster node",
                            "node",
                            "nodeName",
                            "nodeSelector"),
                    Key.of(
                            "resources",
                            RESOURCES,
                            "none",
                            "requests and limits for memory, CPU and device plugin resources such as `squat.ai/serial: 1`. Ignored outside Kubernetes"),
                    Key.of(
                            "runtimeClass",
                            new Text(TextRules.KUBERNETES_NAME),
                            "the node's own",
                            "name of the Kubernetes RuntimeClass, such as `nvidia`",
                            "runtimeClassName"),
                    Key.of(
                            "gpu",
                            new WholeNumber(0, MAX_GPUS, "no device has more GPUs"),
                            "none",
                            "number of GPUs (`nvidia.com/gpu`) reserved for the microservice on Kubernetes",
                            "gpus"),
                    Key.of(
                            "supplementalGroups",
                            new ListOf(
                                    new WholeNumber(0, Integer.MAX_VALUE, "Kubernetes allows no larger group id"),
                                    MAX_ENTRIES,
                                    "- 104"),
                            "none",
                            "additional group ids of the microservice's pod on Kubernetes, such as the group of a device file",
                            "groups"),
                    Key.of(
                            "order",
                            new Choice(List.of("normal", "strict")),
                            "normal",
                            "with `strict`, the microservice waits for RabbitMQ to confirm each kanban"
                                    + " before sending the next. A full queue then can't reorder them"),
                    Key.of(
                            "fast",
                            BOOL,
                            "no",
                            "delivers kanban without waiting for the disk; a power cut can then lose the newest ones",
                            "speed",
                            "lowLatency",
                            "realtime"),
                    Key.of(
                            "inMemory",
                            BOOL,
                            "no",
                            "keeps kanban in memory only, for latencies of a few milliseconds. Implies `fast`. A restart of"
                                    + " RabbitMQ loses the queued kanban",
                            "transient"),
                    Key.of(
                            "cycle",
                            new Text(TimeSpans.POSITIVE_FORMAT),
                            "none",
                            "the deadline for sending or handling each kanban. AION measures how often it is met",
                            "cycleTime",
                            "deadline"),
                    Key.of(
                            "onTime",
                            new Text(Cycle.GOAL_FORMAT),
                            Cycle.DEFAULT_GOAL,
                            "the percentage of kanban that must meet the `cycle` deadline",
                            "goal"),
                    Key.of(
                            "traced",
                            BOOL,
                            "no",
                            "routes messages for the `QUEUE_TO` queues through AION, so that the kanban log, traces and live status"
                                    + " show them",
                            "trace"),
                    Key.of(
                            "renamedFrom",
                            new Text(TextRules.SERVICE_NAME),
                            "none",
                            "the microservice's previous name. AION moves the waiting kanban to the new name",
                            "oldName",
                            "formerly"),
                    Key.of(
                            "whenFull",
                            new Choice(List.of("wait", "dropOldest")),
                            "wait",
                            "applies when the microservice's queue and disk buffer are full. `wait`"
                                    + " blocks its senders, and `dropOldest` drops the oldest kanban on disk",
                            "overflow"),
                    Key.of(
                            "personalData",
                            PERSONAL_DATA,
                            "none",
                            "which of the microservice's data is personal, and how long AION keeps it",
                            "privacy",
                            "personal")));

    private MicroserviceKeys() {}
}
