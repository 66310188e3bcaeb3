package io.aion.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test class that uses RabbitMQ, directly or through a helper. {@code make test} runs it on the newest RabbitMQ
 * that the machine has, and {@code make test-more} on the other version. {@link TestBroker} rejects classes without
 * this annotation. A parameter of type {@link TestVirtualHost} gets a fresh virtual host.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@OnServers
@Tag(OnRabbitMq.TAG)
@ExtendWith(VirtualHosts.class)
public @interface OnRabbitMq {

    /** The build finds these classes by this tag. */
    String TAG = "rabbitmq";
}
