"""Splits requests for many nodes to stay within the server's limits."""

from collections.abc import Callable, Coroutine, Sequence
from typing import Any, TypeVar

from asyncua import Client, Node, ua
from session import call

NODES_PER_REQUEST = 100  # small servers refuse more
READ_LIMIT_NODE = ua.ObjectIds.Server_ServerCapabilities_OperationLimits_MaxNodesPerRead
MONITOR_LIMIT_NODE = ua.ObjectIds.Server_ServerCapabilities_OperationLimits_MaxMonitoredItemsPerCall
TOO_LARGE_STATUSES = (ua.StatusCodes.BadTooManyOperations, ua.StatusCodes.BadRequestTooLarge, ua.StatusCodes.BadResponseTooLarge)

Result = TypeVar("Result")


class OperationLimit:
    """The number of nodes per request. Starts at the limit that the server announces, and halves when a request is too large."""

    def __init__(self, client: Client, limit_node: int) -> None:
        announced = call(client.read_attributes([client.get_node(limit_node)]))[0].Value.Value
        self._chunk_size = min(announced, NODES_PER_REQUEST) if isinstance(announced, int) and announced > 0 else NODES_PER_REQUEST

    def send_in_chunks(self, request: Callable[[Sequence[Node]], Coroutine[Any, Any, list[Result]]], nodes: Sequence[Node]) -> list[Result]:
        """Sends the request in chunks, and returns one result per node."""
        results: list[Result] = []
        chunk = nodes[: self._chunk_size]
        while chunk:
            try:
                answers = call(request(chunk))
            except ua.UaStatusCodeError as error:
                if error.code not in TOO_LARGE_STATUSES or len(chunk) == 1:
                    raise
                self._chunk_size = len(chunk) // 2
            else:
                if len(answers) != len(chunk):
                    raise ValueError(f"it gives {len(answers)} results for {len(chunk)} nodes")
                results += answers
            chunk = nodes[len(results) : len(results) + self._chunk_size]
        return results
