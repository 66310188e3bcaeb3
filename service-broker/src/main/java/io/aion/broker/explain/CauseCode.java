package io.aion.broker.explain;

import java.util.Locale;

/**
 * The reasons why a microservice instance (called "it" in the descriptions) is not running or not working. A published
 * code must keep its meaning, because scripts depend on it. docs/reference/explain.md is generated from this enum.
 */
public enum CauseCode {
    WAITING_FOR_KANBAN("The microservice starts on demand, and no kanban is waiting.", Platform.BOTH),
    INTERVAL_NOT_DUE("The microservice runs on an `interval`, and its next start is not due yet.", Platform.BOTH),
    STARTING("The instance is starting; nothing is wrong yet.", Platform.BOTH),
    ENDING("The instance, or the instance that it replaces, is still stopping.", Platform.BOTH),
    FINISHED("The instance finished its work.", Platform.BOTH),
    DRAINING("The microservice is no longer in services.yml, but still runs or has waiting kanban.", Platform.BOTH),
    OTHER_NODE("The microservice's `targetNode` is another node.", Platform.PROCESS),
    NOT_YET(
            "AION is still preparing something that the instance needs, such as its RabbitMQ user or routes.",
            Platform.BOTH),
    QUEUE_TOO_NEW("The instance's queue was just created and does not receive kanban yet.", Platform.BOTH),
    QUEUE_MISSING("The instance's queue does not exist.", Platform.BOTH),
    BROKER_UNREACHABLE("RabbitMQ is unreachable.", Platform.BOTH),
    BROKER_FULL("RabbitMQ blocks publishers, because its disk or memory is at its limit.", Platform.BOTH),
    DISK_READ_ONLY("AION's disk has become read-only.", Platform.BOTH),
    LAST_RUN_OPEN("The instance has exited, and AION is still checking whether it handled a kanban.", Platform.BOTH),
    NO_COMMAND("The microservice has no program to start.", Platform.PROCESS),
    DEFINITION_INVALID(
            "The microservice's definition is invalid: for example, a secret is missing, or Kubernetes does not accept its name.",
            Platform.BOTH),
    NOT_STARTED("The system could not start the instance's process.", Platform.PROCESS),
    COMMAND_NOT_FOUND("The microservice's program, or the interpreter of its script, does not exist.", Platform.BOTH),
    COMMAND_NOT_EXECUTABLE("The microservice's program exists but can't be run.", Platform.BOTH),
    EXITED("The instance exited, although it is meant to run continuously.", Platform.BOTH),
    CRASH_LOOP("The instance keeps exiting.", Platform.BOTH),
    KILLED("The instance was killed by signal 9, which AION did not send.", Platform.BOTH),
    NOTHING_ACKNOWLEDGED("The instance exited without acknowledging the kanban it was started for.", Platform.BOTH),
    STUCK("The instance is running, but does not process the kanban in its queue.", Platform.BOTH),
    NOT_CONNECTED("The queue specified in the microservice's `env` has had no consumer for a minute.", Platform.BOTH),
    COUNTERPART_AWAY(
            "The instance is running, but its remote system, such as a PLC, is unreachable or refuses its requests.",
            Platform.BOTH),
    RULE_CANT_JUDGE(
            "The rule is not producing results: it rejects every kanban, is too slow, or is blocked by Redis or a full queue.",
            Platform.BOTH),
    RULE_NOT_RUN("AION's service `status-kanban`, which hosts all rules, is not running this rule.", Platform.BOTH),
    OUT_OF_MEMORY("The instance exceeded its memory limit.", Platform.POD),
    IMAGE_MISSING(
            "The image is not in the registry, or is missing on a node that is not allowed to pull it.", Platform.POD),
    IMAGE_REFUSED("The registry denies access to the image.", Platform.POD),
    PULL_SECRET_MISSING("The Secret for pulling the image does not exist.", Platform.POD),
    REGISTRY_UNREACHABLE("The image registry is unreachable.", Platform.POD),
    IMAGE_NAME_INVALID("The name of the image is invalid.", Platform.POD),
    IMAGE_NOT_PULLED("The image can't be pulled, for a reason that has no code of its own.", Platform.POD),
    NO_NODE_CPU("No node has enough free CPU.", Platform.POD),
    NO_NODE_MEMORY("No node has enough free memory.", Platform.POD),
    NO_NODE_GPU("No node has a free GPU.", Platform.POD),
    NO_NODE_TARGET(
            "The node that the pod must run on (`targetNode`, or AION's own node) does not exist.", Platform.POD),
    NO_NODE_TAINT("The node accepts only pods that tolerate its taint.", Platform.POD),
    NO_NODE_PRESSURE("The node is short of disk space, memory or process ids, and accepts no new pods.", Platform.POD),
    NO_NODE_FITS("No node accepts the pod, for a reason that has no code of its own.", Platform.POD),
    NODE_OFFLINE("The pod's node is unreachable.", Platform.POD),
    EVICTED("The node evicted the instance's pod.", Platform.POD),
    QUOTA("The quota of the namespace is exhausted.", Platform.POD),
    FORBIDDEN("A policy of the cluster forbids the pod.", Platform.POD),
    SERVICE_ACCOUNT_MISSING("The pod's service account does not exist.", Platform.POD),
    RUNTIME_CLASS_MISSING("The pod's runtime class does not exist.", Platform.POD),
    NODE_PORT_TAKEN(
            "Another Service already uses the microservice's node port, or the port is out of range.", Platform.POD),
    NAME_TAKEN("A Kubernetes object with the same name already exists, and AION did not create it.", Platform.POD),
    REFUSED("Kubernetes rejected the microservice, for a reason that has no code of its own.", Platform.POD),
    NAMESPACE_MISSING("The namespace does not exist or is being deleted.", Platform.POD),
    VOLUME_MISSING("A folder or volume that the pod mounts does not exist.", Platform.POD),
    SECRET_MISSING("A Secret or one of its keys is missing.", Platform.POD),
    CONFIG_MAP_MISSING("A ConfigMap or one of its keys is missing.", Platform.POD),
    CONTAINER_NOT_MADE("The node can't create the pod's container.", Platform.POD),
    NOT_READY("The pod is running, but is not ready.", Platform.POD),
    NOT_LIVE("Kubernetes restarts the container because its liveness probe fails.", Platform.POD),
    SCALED_TO_ZERO("Somebody scaled the instance's Deployment to 0.", Platform.POD),
    SUSPENDED("Somebody suspended the instance's Job.", Platform.POD),
    KUBERNETES_UNREACHABLE("The Kubernetes API server is unreachable.", Platform.POD),
    NO_RIGHT("AION lacks a permission in the cluster.", Platform.POD);

    /** The runtimes in which a cause can occur. */
    public enum Platform {
        PROCESS,
        POD,
        BOTH;

        /** Returns the name used in the documentation. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final String description;
    private final Platform platform;

    CauseCode(String description, Platform platform) {
        this.description = description;
        this.platform = platform;
    }

    /** Returns the code used in the HTTP API. */
    public String apiName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String description() {
        return description;
    }

    public Platform platform() {
        return platform;
    }
}
