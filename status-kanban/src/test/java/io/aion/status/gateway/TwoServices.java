package io.aion.status.gateway;

import io.aion.testing.OnRabbitMq;
import org.junit.jupiter.api.AfterEach;

/** Provides a gateway with two microservices. Both instances of {@code a} send to the first instance of {@code b}. */
@OnRabbitMq
abstract class TwoServices {

    static final String YML = """
            microservices:
              a: {always: yes, scale: 2, nextService: {default: [{name: b, pattern: "0"}]}}
              b: {always: yes}
            """;

    final Wires wires = new Wires("a", "b");
    final Gateway gateway = new Gateway(wires, Gateway.RULES, YML);

    TwoServices() throws Exception {}

    @AfterEach
    void stop() throws Exception {
        gateway.close();
        wires.close();
    }
}
