package io.aion.spring.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean method that handles this microservice's kanban. With several such methods, each kanban goes to the most
 * specific one that matches its {@link #connectionKey} and {@link #sender}. A kanban that matches none is dead-lettered.
 * Both attributes may contain placeholders, such as {@code ${shop.name}}.
 * A timer goes to the method that set it. Calls are never concurrent, because an instance has one queue.
 *
 * <pre>{@code
 * @KanbanListener
 * Invoice bill(@Valid Order order) {
 *     return new Invoice(order.id(), order.price());
 * }
 * }</pre>
 *
 * <p>Each parameter is a {@link io.aion.kanban.Kanban}, a {@link io.aion.messaging.Work}, or an application type. An
 * application type is read from the metadata with the application's Jackson mapper, and is {@code null} in a timer
 * call. A kanban that can't be converted or fails validation is dead-lettered immediately.
 *
 * <p>The method returns nothing, one output ({@code null} for none), or an {@link Iterable} of at most 1,000 outputs.
 * An output is a kanban, or an object that becomes a kanban's metadata.
 *
 * <p>If the method throws, it is called again. After {@code aion.microservice.attempts} attempts, the kanban is
 * dead-lettered. Throwing {@link io.aion.messaging.GiveUp} dead-letters it immediately.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface KanbanListener {

    /** The connection key of the kanban to handle; empty for any. A kanban without a key has {@code default}. */
    String connectionKey() default "";

    /** The name of the microservice whose kanban to handle; empty for any. */
    String sender() default "";
}
