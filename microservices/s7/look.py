"""`run --look s7`: reads one address of a Siemens S7 PLC, and shows its bytes as each data type, so that users can find the right one."""

import contextlib
import re
from typing import cast

from addresses import parse_point
from plc import Plc, S7Settings, plc_name
from readymade.looking import argument_parser, exit_on_failure, print_read_setting, read_as_each_type
from readymade.schema import accepts, schema_of
from readymade.values import Unreadable

SETTING_KEYS = ("host", "port", "rack", "slot", "localTsap", "remoteTsap")
# The data types for each width letter of an address: byte, word and double word.
TYPES_BY_WIDTH = {"B": "BYTE SINT CHAR", "W": "WORD INT", "D": "DWORD DINT REAL"}
# The data types of more than four bytes. Their addresses use the width letter B.
LONG_TYPES = "ULINT LINT LREAL DTL DATE_AND_TIME STRING[20] WSTRING[20]"
_UNTYPED_ADDRESS = re.compile(r"%?(DB\d+\.DB|[IEQAMV])[XBWD]?(\d+)(?:\.[0-7])?")


def candidates(area: str, start: str) -> dict[str, str]:
    """Returns the candidate interpretations of the data at this byte, as typed addresses keyed by name."""
    bits = {f"bit{bit}": f"{area}{'X' if area.startswith('DB') else ''}{start}.{bit}" for bit in range(8)}
    typed = [(width, type_name) for width, type_names in [*TYPES_BY_WIDTH.items(), ("B", LONG_TYPES)] for type_name in type_names.split()]
    return bits | {type_name.lower().partition("[")[0]: f"{area}{width}{start} {type_name}" for width, type_name in typed}


def main() -> None:
    parser = argument_parser(__file__, "Reads one address of an S7, and prints a 'read' entry for each possible data type.", SETTING_KEYS)
    parser.add_argument("address", help="the address without a data type, such as DB1.DBD4 or MW10")
    args = vars(parser.parse_args())
    address, settings = args.pop("address"), cast(S7Settings, args)
    if "host" not in settings or ("localTsap" in settings) != ("remoteTsap" in settings):
        parser.error("--host is required; also give either both TSAPs or neither")
    address_schema, match = schema_of(__file__)["read"]["additionalProperties"], _UNTYPED_ADDRESS.fullmatch(address)
    if not match or not accepts(address_schema, address):
        parser.error(f"'{address}' is not an address without a type, such as DB1.DBD4 or MW10")
    addresses = {name: text for name, text in candidates(match[1], match[2]).items() if accepts(address_schema, text)}
    with exit_on_failure(plc_name(settings)), contextlib.closing(Plc(settings)) as plc:
        values = read_as_each_type({name: parse_point(text) for name, text in addresses.items()}, plc.read_bytes)
    print_read_setting(addresses, {name: value for name, value in values.items() if not isinstance(value, Unreadable)})


if __name__ == "__main__":
    main()
