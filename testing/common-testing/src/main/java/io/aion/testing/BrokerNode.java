package io.aion.testing;

/** Where a RabbitMQ runs, and what can be done to it there. */
sealed interface BrokerNode permits NamedBroker, ImageBroker, PackageBroker, SmallDiskBroker {

    /** With user and password, without a virtual host: {@code amqp://user:password@host:port}. */
    String amqp();

    /** With user and password: {@code http://user:password@host:port}. */
    String management();

    /** Throws if the server is known to have ended. */
    default void check() {}

    /** What {@link #evaluate} runs beside it, with the expression as its argument. */
    String EVALUATE = """
            if command -v erl_call >/dev/null; then
              printf '%s\\n' "$1" | erl_call -e -sname "${RABBITMQ_NODENAME:-rabbit@$(hostname -s)}"
            else
              rabbitmqctl eval "{ok, begin ${1%.} end}."
            fi""";

    /**
     * Evaluates an Erlang expression in it. {@code erl_call} does that in 20 ms; {@code rabbitmqctl}, which starts an Erlang of its
     * own, needs 1.5 s of processor time.
     *
     * @param expression with a point at its end
     * @return {@code {ok, VALUE}}, or what went wrong
     */
    String evaluate(String expression);

    /** SIGKILL. */
    void kill();

    /** Starts it again after {@link #kill}, on the same data and ports. */
    void restart();

    /** Ends it and removes its data, if it was started here. */
    void close();
}
