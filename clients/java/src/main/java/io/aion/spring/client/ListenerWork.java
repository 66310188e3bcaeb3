package io.aion.spring.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.messaging.State;
import io.aion.messaging.Work;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

/**
 * Adapts a {@link Work} for a listener. Outputs and typed state go through the application's Jackson mapper, and each
 * timer gets a hidden state entry that names the listener that set it.
 */
final class ListenerWork {

    private static final String TIMER_OWNER_PREFIX = "aion-timer-owner:";

    private ListenerWork() {}

    /**
     * Wraps the work.
     *
     * @param timerOwner identifies the listener; empty for the listener without a selector, which needs no entry
     */
    static Work wrap(Work work, MetadataMapper mapper, List<String> timerOwner) {
        return (Work) Proxy.newProxyInstance(
                Work.class.getClassLoader(), new Class<?>[] {Work.class}, (proxy, method, args) -> {
                    String name = method.getName();
                    if (name.equals("finish")) {
                        args[0] = mapper.toKanban(args[0]);
                    }
                    Object result = AopUtils.invokeJoinpointUsingReflection(work, method, args);
                    if (name.equals("setTimer") && !timerOwner.isEmpty()) {
                        work.state().set(ownerEntry((String) args[0]), timerOwner);
                    } else if (name.equals("setTimer") || name.equals("cancelTimer")) {
                        takeOwner(work.state(), (String) args[0]);
                    }
                    return result instanceof State state ? new TypedState(state, mapper) : result;
                });
    }

    /** Removes and returns the owner of the timer that has fired. Returns an empty list if it has none. */
    static List<?> takeTimerOwner(Work work) {
        return takeOwner(work.state(), work.timer());
    }

    private static List<?> takeOwner(State state, String timer) {
        if (state.get(ownerEntry(timer)) instanceof List<?> owner) {
            state.delete(ownerEntry(timer));
            return owner;
        }
        return List.of();
    }

    /** Hashes the name, because a timer's name may already have the maximum length of an entry's name. */
    private static String ownerEntry(String timer) {
        return TIMER_OWNER_PREFIX + UUID.nameUUIDFromBytes(timer.getBytes(UTF_8));
    }

    /** Adds typed access to a state, and hides the timers' owners. */
    record TypedState(State state, MetadataMapper mapper) implements State {

        @Override
        public @Nullable Object get(String name) {
            return state.get(name);
        }

        @Override
        public void set(String name, @Nullable Object value) {
            state.set(name, value);
        }

        @Override
        @SuppressWarnings("unchecked") // Class.cast would reject the Integer that stands for an int
        public <T> @Nullable T read(String name, Class<T> type) {
            Object value = state.get(name);
            return value == null
                    ? null
                    : (T) mapper.read(
                            value, type, "the state entry '" + name + "' does not match " + type.getSimpleName());
        }

        @Override
        public void write(String name, @Nullable Object value) {
            state.set(name, mapper.toStateValue(value));
        }

        @Override
        public void delete(String name) {
            state.delete(name);
        }

        @Override
        public List<String> names() {
            return state.names().stream()
                    .filter(name -> !name.startsWith(TIMER_OWNER_PREFIX))
                    .toList();
        }
    }
}
