package io.aion.testing;

/** Controls a RabbitMQ node, wherever it runs. */
sealed interface BrokerNode permits NamedBroker, ImageBroker, PackageBroker, SmallDiskBroker {

    /** Returns {@code amqp://user:password@host:port}, without a virtual host. */
    String amqp();

    /** Returns {@code http://user:password@host:port}. */
    String management();

    /** Throws if the server is known to have exited. */
    default void check() {}

    /** The shell script that {@link #evaluate} runs on the node's host. Its argument is the expression. */
    String EVALUATE = """
            if command -v erl_call >/dev/null; then
              printf '%s\\n' "$1" | erl_call -e -sname "${RABBITMQ_NODENAME:-rabbit@$(hostname -s)}"
            else
              rabbitmqctl eval "{ok, begin ${1%.} end}."
            fi""";

    /**
     * Evaluates an Erlang expression in the node. {@code erl_call} needs 20 ms. {@code rabbitmqctl} starts its own
     * Erlang VM, and needs 1.5 s of CPU time.
     *
     * @param expression the expression, with its final period
     * @return {@code {ok, VALUE}}, or an error message
     */
    String evaluate(String expression);

    /** Kills the node with SIGKILL. */
    void kill();

    /** Restarts the node after {@link #kill}, with the same data and ports. */
    void restart();

    /** Stops the node and deletes its data, if the tests started it. */
    void close();
}
