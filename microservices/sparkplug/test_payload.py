"""Tests the Sparkplug B payload codec against a second implementation: Eclipse Tahu's codec for JavaScript.

`fit_command_value(type, declared_type, value)` converts a value that a host sent as `declared_type` to the metric's own `type`.
"""

import json
import subprocess

import pytest
from conftest import npm_package
from datatypes import fit_command_value, fit_to_type
from payload import Metric, decode, encode

# The script prints 64-bit integers as JSON strings.
SCRIPT = """
const tahu = require("sparkplug-payload").get("spBv1.0"), given = JSON.parse(process.argv[1]);
const plain = ({ value }) => (value !== null && typeof value === "object" ? value.toString() : value);
console.log(JSON.stringify(typeof given === "string"
  ? tahu.decodePayload(Buffer.from(given, "hex")).metrics.map(plain)
  : Buffer.from(tahu.encodePayload({ metrics: given })).toString("hex")));
"""
VALUES = [("Int8", -128), ("Int16", -300), ("Int32", -1), ("Int64", -(2**53)), ("UInt8", 255), ("UInt16", 65_535), ("UInt32", 2**31 - 1)]
VALUES += [("UInt64", 2**53), ("Float", 0.5), ("Double", 0.1), ("Boolean", True), ("String", "温度"), ("DateTime", 1_000)]


@pytest.fixture(scope="module")
def tahu():
    """Returns a function that decodes a hex payload to its values, or encodes a list of metrics to hex."""
    folder = npm_package("sparkplug-payload@1.0.3").parent
    return lambda given: json.loads(subprocess.run(["node", "-e", SCRIPT, json.dumps(given)], cwd=folder, capture_output=True, check=True).stdout)


def test_tahu_reads_each_type(tahu):
    values = [*VALUES, ("Double", None)]
    # The timestamps are 1, and the sequence number is 0.
    read = tahu(encode([Metric("m", type, value, 1) for type, value in values], 1, 0).hex())
    assert read == [str(value) if type in ("Int64", "UInt64", "DateTime") else value for type, value in values]


def test_command_encoded_by_tahu_keeps_its_values(tahu):
    values = [*VALUES, ("Float", 21.3), ("Float", -0.001), ("UInt32", 2**32 - 1)]
    written = decode(bytes.fromhex(tahu([{"name": "m", "type": type, "value": value} for type, value in values])))
    assert [(one.type, fit_command_value(one.type, one.type, one.value)) for one in written] == values


def test_a_command_of_another_type_keeps_its_value_or_is_refused(tahu):
    sent = [("Float", 21.3), ("Int32", -5), ("Int32", 65_530)]
    # A decoded metric is (name, declared type, value).
    single, negative, large = decode(bytes.fromhex(tahu([{"name": "m", "type": type, "value": value} for type, value in sent])))
    assert (fit_command_value("Double", *single[1:]), fit_command_value("Int64", *negative[1:]), fit_command_value("Double", *negative[1:])) == (
        21.3,
        -5,
        -5,
    )
    for type, one in (("UInt32", negative), ("Int16", large), ("Int16", single)):
        with pytest.raises(ValueError, match="a whole number"):
            fit_command_value(type, *one[1:])


def test_null_flag_takes_precedence_over_a_zero_value():
    # One metric in protobuf: name = "m", is_null = true, int_value = 0.
    assert decode(b"\x12\x07\x0a\x01m\x38\x01\x50\x00") == [("m", "", None)]


@pytest.mark.parametrize(("type", "kept"), [("Float", 2**24), ("Double", 2**53)])
def test_a_whole_number_is_not_rounded(type, kept):
    assert fit_to_type(type, kept) == kept
    with pytest.raises(ValueError, match="choose the type Int64"):
        fit_to_type(type, kept + 1)
