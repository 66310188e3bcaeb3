"""Decides which outputs of an instance are sent in memory, that is, as transient instead of persistent RabbitMQ messages."""

from aion.environment import Environment, escape


class InMemoryKeys:
    """The connection keys (names of outgoing routes) whose receivers all have ``inMemory`` in services.yml."""

    def __init__(self, environment: Environment) -> None:
        # In-memory kanban skip the output exchange and take the service's standard routes, so a custom exchange rules them out.
        uses_default_exchange = environment.exchange == f"after.{escape(environment.service)}"
        self._in_memory_by_key = {escape(key): in_memory and uses_default_exchange for key, in_memory in environment.in_memory}
        # Whether any key is sent in memory.
        self.any = any(self._in_memory_by_key.values())

    def covers(self, routing_key: str) -> bool:
        """Returns whether a kanban with this routing key is sent in memory. One that targets another device never is."""
        # A routing key is KEY.NUMBER, followed by the device if the target is remote.
        key, _, *device = routing_key.split(".")
        return not device and self._in_memory_by_key.get(key, self._in_memory_by_key.get("default", False))
