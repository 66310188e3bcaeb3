package io.aion.avis.userpages.show;

/**
 * The kanban that an input or a button has sent.
 *
 * @param subject its microservice and its values, for the audit
 */
public record SentControl(String flow, String subject) {}
