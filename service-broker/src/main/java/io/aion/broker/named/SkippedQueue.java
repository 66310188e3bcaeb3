package io.aion.broker.named;

/**
 * A queue that services.yml names but AION does not create.
 *
 * @param id its name and, if known, its virtual host
 * @param ends the microservices at the queue's two ends: its readers and its writers
 * @param elsewhere whether it is on another RabbitMQ, which is not an error
 * @param reason why it is not created
 */
public record SkippedQueue(QueueId id, QueueUsers ends, boolean elsewhere, String reason) {}
