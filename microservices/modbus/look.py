"""`run --look modbus`: reads one address, and shows it in each type and order."""

import contextlib
import functools
from typing import cast

from addresses import parse_point
from functions import read_bytes
from line import Line, line_name, speaks_rtu
from options import ModbusSettings
from readymade.layouts import BYTE_ORDERS, Bit
from readymade.looking import argument_parser, exit_on_failure, print_read_setting, read_as_each_type
from readymade.schema import accepts, schema_of

SETTING_KEYS = ("host", "port", "framing", "serial", "baud", "parity", "stopBits", "unit", "timeout", "pause")


def candidates(address: str) -> dict[str, str]:
    """Returns every interpretation of the data at this address, as typed addresses keyed by name."""
    if isinstance(parse_point(address, "ABCD").layout, Bit):
        return {"bool": address}
    short = [f"{type_name} {order}" for type_name in ("UINT", "INT", "STRING[8]") for order in ("ABCD", "BADC")]
    wide = [f"{type_name} {order}" for type_name in ("UDINT", "DINT", "REAL", "ULINT", "LINT", "LREAL") for order in BYTE_ORDERS]
    # Lists the 16-bit numbers first, then the wider numbers, then the strings.
    return {suffix.lower().replace("[8]", "").replace(" ", "_"): f"{address} {suffix}" for suffix in short[:4] + wide + short[4:]}


def main() -> None:
    parser = argument_parser(__file__, "Reads one Modbus address, and prints a 'read' entry for each data type and byte order.", SETTING_KEYS)
    parser.add_argument("address", nargs="+", help="the address without a data type, such as 40003 or holding 2")
    args = vars(parser.parse_args())
    address, settings = " ".join(args.pop("address")), cast(ModbusSettings, args)
    if ("host" in settings) == ("serial" in settings):
        parser.error("either --host or --serial is required")
    if speaks_rtu(settings) and settings["unit"] == 0:
        parser.error("--unit must not be 0 with RTU, because no device responds to a broadcast")
    address_schema = schema_of(__file__)["read"]["additionalProperties"]
    if not accepts(address_schema, address) or not all(accepts(address_schema, candidate) for candidate in candidates(address).values()):
        parser.error(f"'{address}' is not an address without a type; write 40003, which counts from 1, or holding 2, which counts from 0")
    addresses = candidates(address)
    with exit_on_failure(line_name(settings)), contextlib.closing(Line(settings)) as line:
        values = read_as_each_type(
            {name: parse_point(text, "ABCD") for name, text in addresses.items()}, functools.partial(read_bytes, line, settings["unit"])
        )
    print_read_setting(addresses, values)


if __name__ == "__main__":
    main()
