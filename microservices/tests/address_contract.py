"""Checks a connector against addresses.json. TagListTest checks `aionctl check` against the same file, so the two agree."""

import json
from collections.abc import Callable, Sequence
from pathlib import Path

from readymade.list_columns import Row
from readymade.schema import schema_of
from readymade.tags import AddressOf, addresses_to_read


def assert_reads_only_valid_addresses(test_file: str, dialect: Callable[[Sequence[Row]], AddressOf], folder: Path) -> None:
    """Reads a tag list with this connector's addresses from addresses.json. The folder of `test_file` names the connector."""
    cases = json.loads(Path(__file__).with_name("addresses.json").read_text("utf-8"))[Path(test_file).parent.name]
    addresses = cases["valid"] + cases["invalid"]
    file = folder / "addresses.csv"
    file.write_text("".join(f"t{index};{address}\n" for index, address in enumerate(addresses)), "utf-8")
    found = addresses_to_read(str(file), schema_of(test_file), dialect, {"tag": "1", "address": "2"})
    assert [addresses[int(name[1:])] for name in found] == cases["valid"]
