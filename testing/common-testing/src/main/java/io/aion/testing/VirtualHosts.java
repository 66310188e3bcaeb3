package io.aion.testing;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each {@link TestVirtualHost} parameter a fresh virtual host on the shared RabbitMQ. Deletes it after the test,
 * or after the class for a parameter of a constructor or {@code @BeforeAll}. Use it with
 * {@code @ExtendWith(VirtualHosts.class)}.
 */
public final class VirtualHosts implements ParameterResolver {

    private static final Namespace SPACE = Namespace.create(VirtualHosts.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestVirtualHost.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestVirtualHost host = TestBroker.get().newVirtualHost();
        // The store closes its AutoCloseable values when its context ends.
        context.getStore(SPACE).put(host.name(), host);
        return host;
    }
}
