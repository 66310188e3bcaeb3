"""Tests how the bytes at a Modbus address are decoded and encoded.

An address is a register, then optionally a type, a byte order (A is the most significant byte), and a factor and offset. `data` is the registers'
content in hex.
"""

import pytest
from addresses import parse_point
from readymade.schema import accepts, schema_of
from readymade.values import Doubtful, ValueRefusedError

# The JSON schema of each of the connector's settings.
KEYS = schema_of(__file__)


@pytest.mark.parametrize(
    ("address", "data", "value"),
    [
        ("40001 INT * 0.0125 - 62.5", "4e20", 187.5),
        ("40001 INT*-0.1", "00d5", -21.3),
        ("40001 INT16 - 40", "0000", -40),
        ("40001 * 0.1 + 0.2", "0001", 0.3),
        ("40001 REAL CDAB * -2 +1", "000041a0", -39),
        ("40001 DINT DCBA", "04030201", 0x01020304),
        ("40001 ULINT * 10", "0100000000000001", 720575940379279370),
        ("40001 STRING[3] BADC", "42410043", "ABC"),
    ],
)
def test_value_round_trips_through_decode_and_encode(address, data, value):
    assert accepts(KEYS["read"]["additionalProperties"], address) and accepts(KEYS["write"]["additionalProperties"], address)
    assert parse_point(address, "ABCD").decode(bytes.fromhex(data)) == value
    assert parse_point(address, "ABCD").layout.encode(value).hex() == data


def test_nan_in_an_array_becomes_none_and_the_other_elements_are_kept():
    # The floats are 1.0, NaN and 2.0. `Doubtful` is a value with a warning.
    zones = parse_point("40001 REAL[3] CDAB * 10", "ABCD").decode(bytes.fromhex("00003f80 00007fc0 00004000"))
    assert zones == Doubtful([10, None, 20], "at 1, it is NaN, which is not a number")


@pytest.mark.parametrize(
    ("address", "value", "reason"),
    [
        ("40001 STRING[3]", "ABCD", "at most 3 Latin-1 characters"),
        ("40001 STRING[4]", "A\0B", "at most 4 Latin-1 characters"),
        ("40001 REAL", 16_777_217, "would be stored as 16777216"),
        ("40001 UINT * 0.5 - 40", -41, "without its offset and divided by 0.5, -2 does not fit"),
    ],
)
def test_value_that_cannot_be_stored_exactly_is_refused(address, value, reason):
    with pytest.raises(ValueRefusedError, match=reason):
        parse_point(address, "ABCD").layout.encode(value)


def test_schema_rejects_invalid_addresses():
    wrong = {
        "read": ["40000", "4001", "20001", "00001 INT", "40001.16", "40001 BYTE", "40001 BOOL", "40001 STRING", "40001 * 0", "40001 INT 0..5"],
        "write": ["30001", "discrete 1", "40001.3", "40001 STRING[2] 0..5", "40001 INT 0..", "40001 INT[2]", "coil 0 BOOL[2]"],
    }
    wrong["read"] += ["40001-40010", "40001 * -0", "40001 INT[0]", "00001 CDAB"]
    for key, addresses in wrong.items():
        assert [one for one in addresses if accepts(KEYS[key]["additionalProperties"], one)] == []


def test_unit_schema_accepts_the_same_addresses_as_the_top_level():
    ignored = dict.fromkeys(("description", "headers", "cells", "misfit", "needs"))  # the outer `read` describes all tag lists
    for key in ("read", "write"):
        assert KEYS["units"]["items"]["properties"][key] | ignored == KEYS[key] | ignored
