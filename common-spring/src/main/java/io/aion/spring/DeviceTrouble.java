package io.aion.spring;

/**
 * One thing that is wrong with a device.
 *
 * @param code its kind, such as {@code down}; docs/operating/trouble.md lists them
 * @param worker the worker that has it; empty for the device that reports it
 * @param subject the microservice, page or server that has it; empty for the whole device
 * @param text the trouble in a few English words
 * @param reason the cause or the cure, at most 300 characters; may be empty
 * @param at when an event such as a restart happened, in ISO 8601; empty for a trouble that lasts
 */
public record DeviceTrouble(String code, String worker, String subject, String text, String reason, String at) {

    /** The same as its master reports it. */
    public DeviceTrouble on(String name) {
        return new DeviceTrouble(code, name, subject, text, reason, at);
    }
}
