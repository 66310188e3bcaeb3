"""Converts a Studio 5000 tag export, or a list of names, to addresses. Performs no I/O."""

import re
from collections.abc import Sequence

from readymade import tags
from readymade.values import ValueRefusedError


def address_parser(rows: Sequence[tags.Row]) -> tags.AddressOf:
    """Returns the function that converts a row to an address. Raises UnreadableFileError if the list can't be used."""
    suffix = tags.scale_formatter(rows)

    def address_of(row: tags.Row) -> str:
        name = (f"Program:{row['scope']}." if row.get("scope") else "") + row.get("address", "")
        if array := re.search(r"\[(.+)\]$", row.get("type", "")):
            if not array[1].isdecimal():
                raise ValueRefusedError("list each element of a multidimensional array separately")
            name += f"[0..{int(array[1]) - 1}]"
        return name + suffix(row)

    return address_of
