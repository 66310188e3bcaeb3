"""`run --look mitsubishi`: reads one device (Mitsubishi's term for an address, such as D100), and shows it in each type."""

import contextlib
from typing import cast

from addresses import BIT_DEVICES, parse_point
from plc import MitsubishiSettings, Plc, plc_name
from readymade.looking import argument_parser, exit_on_failure, print_read_setting, read_as_each_type
from readymade.schema import accepts, schema_of
from readymade.values import Unreadable

SETTING_KEYS = ("host", "port", "series")
TYPES = ("INT", "UINT", "DINT", "UDINT", "REAL", "LREAL", "STRING[20]")


def main() -> None:
    parser = argument_parser(__file__, "Reads one PLC address, and prints an entry for the 'read' setting for each possible data type.", SETTING_KEYS)
    parser.add_argument("device", help="the address without a data type, such as D100 or Y20")
    args = vars(parser.parse_args())
    device, settings = args.pop("device").upper(), cast(MitsubishiSettings, args)
    if not all(key in settings for key in SETTING_KEYS):
        parser.error("--host, --port and --series are required")
    if not device.isalnum() or not accepts(schema_of(__file__)["read"]["additionalProperties"], device):
        parser.error(f"'{device}' is not a plain PLC address (without a data type), such as D100 or Y20")
    with exit_on_failure(plc_name(settings)), contextlib.closing(Plc(settings)) as plc:
        types = ("BOOL",) if parse_point(device, settings["series"]).area in BIT_DEVICES else TYPES
        addresses = {type_name.lower().partition("[")[0]: f"{device} {type_name}" for type_name in types}
        values = read_as_each_type({name: parse_point(text, settings["series"]) for name, text in addresses.items()}, plc.read_bytes)
    print_read_setting(addresses, {name: value for name, value in values.items() if not isinstance(value, Unreadable)})


if __name__ == "__main__":
    main()
