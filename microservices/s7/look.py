"""`run --look s7`: reads one address of a Siemens S7 PLC, and shows its bytes as each data type, so that users can find the right one."""

import contextlib
import re
from typing import cast

from addresses import point
from plc import Plc, S7Settings, subject
from readymade.looking import command_line, each_reading, print_read, sentences
from readymade.schema import accepts, schema_of
from readymade.values import Unreadable

KEYS = ("host", "port", "rack", "slot", "localTsap", "remoteTsap")
# The data types for each width letter of an address: byte, word and double word.
TYPES = {"B": "BYTE SINT CHAR", "W": "WORD INT", "D": "DWORD DINT REAL"}
LONG_TYPES = "ULINT LINT LREAL DTL DATE_AND_TIME STRING[20] WSTRING[20]"
_PLACE = re.compile(r"%?(DB\d+\.DB|[IEQAMV])[XBWD]?(\d+)(?:\.[0-7])?")


def candidates(area: str, start: str) -> dict[str, str]:
    """Returns every interpretation of the data at this byte, as typed addresses keyed by name."""
    bits = {f"bit{bit}": f"{area}{'X' if area.startswith('DB') else ''}{start}.{bit}" for bit in range(8)}
    typed = [(width, kind) for width, kinds in [*TYPES.items(), ("B", LONG_TYPES)] for kind in kinds.split()]
    return bits | {kind.lower().partition("[")[0]: f"{area}{width}{start} {kind}" for width, kind in typed}


def main() -> None:
    parser = command_line(__file__, "Reads one address of an S7, and prints a line for 'read' in each type that its bytes can have.", KEYS)
    parser.add_argument("address", help="without a type, such as DB1.DBD4 or MW10")
    args = vars(parser.parse_args())
    address, settings = args.pop("address"), cast(S7Settings, args)
    if "host" not in settings or ("localTsap" in settings) != ("remoteTsap" in settings):
        parser.error("it needs --host, and both TSAPs or none")
    rule, found = schema_of(__file__)["read"]["additionalProperties"], _PLACE.fullmatch(address)
    if not found or not accepts(rule, address):
        parser.error(f"'{address}' is not an address without a type, such as DB1.DBD4 or MW10")
    addresses = {name: text for name, text in candidates(found[1], found[2]).items() if accepts(rule, text)}
    with sentences(subject(settings)), contextlib.closing(Plc(settings)) as plc:
        values = each_reading({name: point(text) for name, text in addresses.items()}, plc.read_bytes)
    print_read(addresses, {name: value for name, value in values.items() if not isinstance(value, Unreadable)})


if __name__ == "__main__":
    main()
