package io.aion.avis.gateway;

import java.net.URI;
import java.time.Duration;
import java.util.Map;

/**
 * The targets and limits of the API gateway.
 *
 * @param addresses the address of each service, by its name in config/services.txt
 * @param responseTimeout the timeout for the start of a response
 * @param idleTimeout the longest pause within a response
 */
public record ApiGatewaySettings(
        Map<String, URI> addresses,
        int maxConcurrentRequests,
        Duration connectTimeout,
        Duration responseTimeout,
        Duration idleTimeout) {}
