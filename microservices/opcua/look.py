"""`run --look opcua`: browses a server, and shows its variables.

The output can be pasted into the connector's setting `read`, which maps field names to node ids.
"""

import argparse
import getpass
import shlex
import sys
from collections import Counter, deque
from collections.abc import Sequence
from pathlib import Path
from typing import cast

from asyncua import Client, ua
from decoder import Decoder
from limits import READ_LIMIT_NODE, OperationLimit
from namespaces import namespace_uris, node_id
from readymade.looking import argument_parser, exit_on_failure, print_read_setting
from readymade.schema import accepts, schema_of
from readymade.values import Unreadable, ValueRefusedError, field_name
from session import Certificates, OpcUaSettings, call, close_session, open_session, server_name

MAX_VARIABLES = 500  # the most variables that the setting `read` allows
MAX_NODES = 5_000  # the most nodes to browse; each takes a request
FILE_SETTINGS = ("certificate", "privateKey", "serverCertificate")

Variable = tuple[tuple[str, ...], ua.NodeId]
"""The browse names that lead to a node, and its id."""


def browse_variables(client: Client, start: ua.NodeId, skip: int) -> tuple[list[Variable], list[Variable]]:
    """Browses breadth-first from `start`. Returns the variables found, and the folders that have unvisited nodes.

    Skips the first `skip` variables. Also omits all property nodes, and the server's own diagnostics.
    """
    node = client.get_node(start)
    first: Variable = ((call(node.read_browse_name()).Name,), start)
    # Each entry holds a node, its class and its parent.
    waiting = deque([(first, call(node.read_node_class()), first)])
    seen, found = {start, ua.NodeId(ua.ObjectIds.Server)}, list[Variable]()
    for _request in range(MAX_NODES + skip):
        if not waiting or len(found) == skip + MAX_VARIABLES:
            break
        (path, parent), kind, _ = waiting.popleft()
        if kind == ua.NodeClass.Variable:
            found.append((path, parent))
        for child in call(client.get_node(parent).get_children_descriptions(nodeclassmask=ua.NodeClass.Object | ua.NodeClass.Variable)):
            id = ua.NodeId(child.NodeId.Identifier, child.NodeId.NamespaceIndex)
            if id not in seen and child.ReferenceTypeId != ua.NodeId(ua.ObjectIds.HasProperty):
                seen.add(id)
                waiting.append((((*path, child.BrowseName.Name or ""), id), child.NodeClass, (path, parent)))
    return found[skip:], list(dict.fromkeys(folder if kind == ua.NodeClass.Variable else entry for entry, kind, folder in waiting))


def names_of(paths: Sequence[tuple[str, ...]]) -> list[str]:
    """Returns a unique name for each path: its browse name, with the parent's name and then a number added if necessary."""
    name_counts = Counter(path[-1] for path in paths)
    names, used = [], Counter[str]()
    for path in paths:
        # Shorten the name, so that it stays within the limit of 63 characters when a number is added.
        name = field_name("_".join(path[-2:] if name_counts[path[-1]] > 1 else path[-1:])[-58:])
        used[name] += 1
        names.append(name if used[name] == 1 else f"{name}#{used[name]}")
    return names


def address_of(node: ua.NodeId, uris: Sequence[str]) -> str:
    """Formats a node id with `nsu=`, which stays valid when the server renumbers its namespaces."""
    if not 0 < node.NamespaceIndex < len(uris):
        return str(node.to_string())
    return f"nsu={uris[node.NamespaceIndex].replace(';', '%3B')};{node.to_string().partition(';')[2]}"


def print_variables(client: Client, address: str, skip: int) -> None:
    """Prints the variables at and below this address."""
    uris = namespace_uris(client)
    if isinstance(start := node_id(address, uris), Unreadable):
        raise ValueRefusedError(start.reason)
    try:
        found, unvisited = browse_variables(client, start, skip)
    except ua.UaStatusCodeError as error:
        raise ValueRefusedError(ua.StatusCode(error.code).name) from None
    if not found and not unvisited:
        raise ValueRefusedError("the server shows no variables to this user")
    names = names_of([path for path, _ in found])
    decoder = Decoder(client, lambda name: client.get_node(found[names.index(name)][1]))
    answers = OperationLimit(client, READ_LIMIT_NODE).send_in_chunks(client.read_attributes, [client.get_node(id) for _, id in found])
    addresses = {name: address_of(id, uris) for name, (_, id) in zip(names, found, strict=True)}
    print_read_setting(addresses, {name: decoder.sample(name, data).value for name, data in zip(names, answers, strict=True)})
    if unvisited:
        sys.stdout.flush()
        print(f"There are more variables. Continue with --skip {skip + len(found)}, or end the command with one of these folders:", file=sys.stderr)
    for path, id in unvisited:
        line = f"  {shlex.quote(address_of(id, uris))}  # {'/'.join(path)}"
        print("".join(char if char.isprintable() else "?" for char in line), file=sys.stderr)


def _read_file(file: str) -> str:
    try:
        return Path(file).read_text(errors="replace")
    except OSError as error:
        raise argparse.ArgumentTypeError(f"{file} can't be read: {error.strerror}") from None


def main() -> None:
    description = "Browses an OPC UA server, and prints an entry for the 'read' setting for each variable. --username prompts for the password."
    parser = argument_parser(__file__, description, ("url", "username", "policy", "mode"))
    for name in FILE_SETTINGS:
        parser.add_argument(f"--{name}", type=_read_file, metavar="FILE", help=f"a PEM file for the setting '{name}'")
    parser.add_argument("node", nargs="?", default="i=85", help="the node to start browsing from (default i=85, the folder Objects)")
    parser.add_argument("--skip", type=int, default=0, metavar="N", help="skips the first N variables")
    args = vars(parser.parse_args())
    address, skip, settings = args.pop("node"), max(args.pop("skip"), 0), cast(OpcUaSettings, args)
    if "url" not in args or len({name in args for name in FILE_SETTINGS}) > 1:
        parser.error(f"--url is required; also give either all or none of --{', --'.join(FILE_SETTINGS)}")
    if not accepts(schema_of(__file__)["read"]["additionalProperties"], address):
        parser.error(f"'{address}' is not a node id, such as 'ns=2;s=Press'")
    if "username" in settings:
        settings["password"] = getpass.getpass()
    certificates = Certificates(settings) if "certificate" in settings else None
    with exit_on_failure(server_name(settings)):
        client = call(open_session(settings, certificates))
        try:
            print_variables(client, address, skip)
        finally:
            call(close_session(client))


if __name__ == "__main__":
    main()
