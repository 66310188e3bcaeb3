"""`run --look logix`: reads the named tags, or those that the controller lists."""

import contextlib
from typing import cast

from client import Client, LogixSettings, plc_name
from readymade.looking import argument_parser, exit_on_failure, print_read_setting
from readymade.schema import accepts, schema_of
from readymade.values import field_name, value_or_unreadable
from tag import Tag, value_of

MAX_TAGS = 500  # the most tags that the setting `read` allows


def main() -> None:
    parser = argument_parser(__file__, "Reads tags of a Logix controller, and prints a 'read' entry for each tag.", ("host", "port", "slot"))
    parser.add_argument("tags", nargs="*", default=[], help=f"tags, such as Motor.Speed or Zones[0..3] (default: the controller's first {MAX_TAGS})")
    args = vars(parser.parse_args())
    names, settings, address_schema = args.pop("tags"), cast(LogixSettings, args), schema_of(__file__)["read"]["additionalProperties"]
    if "host" not in settings:
        parser.error("--host is required")
    if invalid := [name for name in names if not accepts(address_schema, name)]:
        parser.error(f"'{invalid[0]}' is not {address_schema['title']}")
    with exit_on_failure(plc_name(settings)), contextlib.closing(Client(settings)) as client:
        if not names:
            listed = (tag for tag in value_of(client.GetTagList()) or () if tag.TagName not in client.ProgramNames)
            names = [tag.TagName + (f"[{','.join('0' * tag.Array)}]" if tag.Array else "") for tag in listed][:MAX_TAGS]
        addresses = {field_name(name): name for name in names if accepts(address_schema, name)}
        values = {name: value_or_unreadable(lambda tag_name: Tag(client, tag_name).read(), address) for name, address in addresses.items()}
    print_read_setting(addresses, values)


if __name__ == "__main__":
    main()
