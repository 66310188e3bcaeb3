package io.aion.replicator.store;

/**
 * The field names of a kanban's document. Empty fields are omitted. Times are epoch microseconds as in AION's headers,
 * because MongoDB dates have only milliseconds.
 */
public final class KanbanFields {

    /** The message ID, which makes writes idempotent. */
    public static final String ID = "_id";
    /** The ID of the first kanban of the flow. */
    public static final String FLOW = "flow";
    /** The IDs of the parent kanban. */
    public static final String PARENTS = "parents";
    /**
     * The parents other than the first, through which other flows may join. The header of the bucket that stores the
     * kanban indexes these IDs.
     */
    public static final String LINKS = "links";

    /** The microservice that sent the kanban. */
    public static final String SERVICE = "service";
    /** The instance number of the sender. */
    public static final String NUMBER = "number";
    /** The connection key. */
    public static final String KEY = "key";
    /**
     * The timestamp used for ordering, ranges and retention. It normally equals {@link #SENT}. If the send time is
     * implausible, this field holds the time at which the replicator read the kanban.
     */
    public static final String AT = "at";

    /** When the kanban was first published. */
    public static final String SENT = "sent";
    /** The start time of the handler that produced the kanban. */
    public static final String ENTERED = "entered";
    /** The end time of the handler that produced the kanban. */
    public static final String LEFT = "left";

    /** The {@code nextDeviceName} in the kanban's body, whether or not it was used for routing. */
    public static final String DEVICE = "device";
    /** The device to which the kanban was routed, if the kanban itself addressed one. */
    public static final String TO_DEVICE = "toDevice";
    /** The receiving microservice, if a user or another device addressed the kanban directly to it. */
    public static final String TO_SERVICE = "toService";

    public static final String PROCESS_NUMBER = "processNumber";
    public static final String DATA_PATH = "dataPath";
    public static final String FILE_LIST = "fileList";
    /** Whether the previous microservice reported success. */
    public static final String PRIOR_SUCCESS = "priorSuccess";

    public static final String START_AT = "startAt";
    public static final String FINISH_AT = "finishAt";
    /** The metadata, with keys escaped by {@link MetadataKeys}. */
    public static final String METADATA = "metadata";
    /** The size of the body in bytes. */
    public static final String SIZE = "size";

    /** The W3C trace context of the kanban. */
    public static final String TRACEPARENT = "traceparent";
    /** Whether the message body was not in kanban format. The metadata then holds that body. */
    public static final String FOREIGN = "foreign";
    /**
     * The error message if the body could not be stored. Such a document has only the fields from the message
     * properties.
     */
    public static final String BAD = "bad";

    private KanbanFields() {}
}
