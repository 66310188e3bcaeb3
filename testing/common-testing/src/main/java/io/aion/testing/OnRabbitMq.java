package io.aion.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * On each test class that reaches a RabbitMQ, whether by itself or by a helper: {@code make test} runs it on the newest
 * RabbitMQ that the machine has, {@code make test-more} on the other one. {@link TestBroker} refuses a class without it. A parameter of type {@link
 * TestVirtualHost} gets a fresh virtual host.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@OnServers
@Tag(OnRabbitMq.TAG)
@ExtendWith(VirtualHosts.class)
public @interface OnRabbitMq {

    /** By this the build finds these classes. */
    String TAG = "rabbitmq";
}
