package io.aion.testing;

import org.testcontainers.containers.GenericContainer;

/**
 * Controls a Redis or MongoDB server, wherever it runs. {@link BrokerNode} is the counterpart for RabbitMQ, with more
 * operations.
 */
sealed interface Server {

    /** Returns the URL for clients. */
    String url();

    /** Throws if the server is known to have exited. */
    default void check() {}

    /** Kills the server with SIGKILL. */
    void kill();

    /** Restarts the server after {@link #kill}, with the same data and port. */
    void restart();

    void close();

    /** An existing server that an environment variable points to. The tests do not own it, and never stop it. */
    record Named(String url) implements Server {

        @Override
        public void kill() {
            throw new UnsupportedOperationException(
                    "the server at " + url + " is shared; a test that stops one opens own()");
        }

        @Override
        public void restart() {
            kill();
        }

        @Override
        public void close() {}

        @Override
        public String toString() {
            return "named by the environment";
        }
    }

    /** A server in a container. */
    record Image(GenericContainer<?> container, String url) implements Server {

        @Override
        public void kill() {
            Engine.kill(container);
        }

        @Override
        public void restart() {
            Engine.restart(container);
        }

        @Override
        public void close() {
            container.stop();
        }

        @Override
        public String toString() {
            return "container of " + container.getDockerImageName();
        }
    }

    /** A private instance of the distribution's package. */
    record Package(ServerProcess process, String url) implements Server {

        @Override
        public void check() {
            process.check();
        }

        @Override
        public void kill() {
            process.kill();
        }

        @Override
        public void restart() {
            process.restart();
        }

        @Override
        public void close() {
            process.close();
        }

        @Override
        public String toString() {
            return "package, private instance";
        }
    }
}
