"""Resolves addresses to node ids. A namespace's index can change at every server restart, and only its URI is stable."""

import contextlib
import json
import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from urllib.parse import unquote

from asyncua import Client, ua
from readymade.incoming import replace_file
from readymade.retry import log
from readymade.values import Unreadable
from session import call

FIRST_MOVABLE_INDEX = 2  # namespace 0 is that of OPC UA itself, and 1 is always the server's own
_ADDRESS = re.compile(r"(?:ns=(?P<index>\d+);|nsu=(?P<uri>[^;]+);)?(?P<identifier>.*)")


def namespace_uris(client: Client) -> list[str]:
    """Returns the namespace URIs in index order, or an empty list if the server hides them from this user."""
    return call(client.read_attributes([client.nodes.namespace_array]))[0].Value.Value or []


def node_id(address: str, uris: Sequence[str], pinned_uri: str = "") -> ua.NodeId | Unreadable:
    """Resolves a validated address against the server's namespaces. `pinned_uri` is the URI that its `ns=` referred to before."""
    match = _ADDRESS.fullmatch(address)
    assert match, address
    index = int(match["index"] or 0)
    if (uri := match["uri"] or pinned_uri) and uri not in uris[index : index + 1]:
        uri = uri if uri in uris else unquote(uri)
        if uri not in uris:
            hint = f"; if {uris[index]} is right now, write that after nsu=" if pinned_uri and index < len(uris) else ""
            return Unreadable(f"the server has no namespace {uri}{hint}")
        index = uris.index(uri)
    return ua.NodeId.from_string(f"ns={index};{match['identifier']}")


class Namespaces:
    """Pins each `ns=` index to the URI that it referred to on first use, across restarts, and follows that URI if it moves."""

    def __init__(self, file: Path, url: str, named_addresses: Iterable[tuple[str, str]]) -> None:
        self._file = file
        self._keys = {(name, address): f"{url} {name}: {address}" for name, address in named_addresses}
        self._pinned_uris: dict[str, str] = {}
        self._logged_moves: set[tuple[int, str]] = set()
        with contextlib.suppress(OSError, ValueError):  # the first start
            stored = json.loads(file.read_bytes())
            self._pinned_uris = {key: stored[key] for key in self._keys.values() if key in stored}
            if self._pinned_uris != stored:  # drop the pins of removed addresses, so that they are pinned anew if they return
                self._save()

    def resolve(self, uris: Sequence[str]) -> dict[tuple[str, str], ua.NodeId | Unreadable]:
        """Returns the node id for each name and address, given the server's namespace URIs."""
        pinned_before = len(self._pinned_uris)
        for (_, address), key in self._keys.items():
            match = _ADDRESS.fullmatch(address)
            if match and FIRST_MOVABLE_INDEX <= (index := int(match["index"] or 0)) < len(uris):
                self._pinned_uris.setdefault(key, uris[index])
        if len(self._pinned_uris) > pinned_before:
            self._save()
        nodes = {named_address: node_id(named_address[1], uris, self._pinned_uris.get(key, "")) for named_address, key in self._keys.items()}
        for (name, address), node in nodes.items():
            if isinstance(node, ua.NodeId) and address.startswith("ns=") and node != ua.NodeId.from_string(address):
                self._log_move(ua.NodeId.from_string(address).NamespaceIndex, self._pinned_uris[self._keys[name, address]], node.NamespaceIndex)
        return nodes

    def _log_move(self, old_index: int, uri: str, new_index: int) -> None:
        if (old_index, uri) not in self._logged_moves:
            self._logged_moves.add((old_index, uri))
            log.warning(
                "the namespace %s has moved from ns=%d to ns=%d, and AION follows it; write nsu=%s instead of ns=%d",
                uri,
                old_index,
                new_index,
                uri,
                old_index,
            )

    def _save(self) -> None:
        try:
            replace_file(self._file, json.dumps(self._pinned_uris).encode())
        except OSError as error:
            log.warning("%s can't be written, so a namespace that moves during a restart goes unnoticed: %s", self._file, error)
