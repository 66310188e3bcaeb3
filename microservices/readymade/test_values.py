"""Tests which computed numbers are written to a machine's integers."""

import math
import struct

import pytest

from readymade.layouts import Number, Scale
from readymade.values import ValueRefusedError, Writable, fit_to_type


def stored(value, code, factor=None, offset=None):
    """Returns the raw number that the machine gets. `code` is a `struct` format character."""
    return struct.unpack(f">{code}", Number(code, scale=Scale.parse(factor, offset)).encode(value))[0]


def test_every_computed_setpoint_reaches_a_scaled_register():
    for raw in range(-32768, 32767):
        assert stored(raw / 10 + 0.1, "h", "0.1") == raw + 1


@pytest.mark.parametrize(
    ("value", "layout", "raw"),
    [
        (0.1 * 3 * 10, ("h",), 3),
        (-0.1 * 3 * 10, ("h",), -3),
        (0.7 / 0.1, ("h",), 7),
        (0.3 - 0.1 - 0.2, ("H",), 0),
        (0.3 - 0.1 - 0.2, ("H", "0.1"), 0),
        (100000.1 - 100000, ("h", "0.01"), 10),
        (20.1 + 0.1, ("h", "-0.1"), -202),
        (20.1 + 0.1, ("H", "0.01", "-273.15"), 29335),
        (20.200000762939453, ("h", "0.1"), 202),  # 20.2 as a 32-bit float
        (math.nextafter(6553.5, math.inf), ("H", "0.1"), 65535),
        (math.nextafter(2**32 - 1, math.inf), ("I",), 2**32 - 1),
        (math.nextafter(1e12, 0), ("q",), 10**12),
        (2.0**62, ("q",), 2**62),
        (10 * (2**63 - 1), ("q", "10"), 2**63 - 1),
        (100, ("h", "0.0030518509475997192297"), 32767),  # 100 / 32767, from the linear scaling of a tag list
    ],
)
def test_noise_is_ignored(value, layout, raw):
    assert stored(value, *layout) == raw


@pytest.mark.parametrize(
    ("value", "layout"),
    [
        (20.25, ("h", "0.1")),
        (20.2000001, ("h", "0.1")),
        (2000000.25, ("i", "0.1")),
        (1e-7, ("h",)),
        (1.5e-12, ("h", "0.000000000001")),
        (4_000_000_000.001, ("I",)),
        (1e15 + 0.125, ("q",)),
        (2**51 + 0.5, ("q",)),
        (10 * 2**60 + 5, ("q", "10")),
        (math.inf, ("h", "0.1")),
        (math.nan, ("h",)),
    ],
)
def test_a_real_fraction_is_refused(value, layout):
    with pytest.raises(ValueRefusedError, match="is not a whole number"):
        stored(value, *layout)


def test_a_step_beyond_the_type_is_refused():
    with pytest.raises(ValueRefusedError, match="does not fit"):
        stored(math.nextafter(32768, 0), "h")


def test_only_integers_are_rounded():
    assert repr([fit_to_type(0.1 * 3 * 10, code) for code in "hd"]) == "[3, 3.0000000000000004]"


def test_a_value_that_exceeds_a_limit_only_by_noise_becomes_that_limit():
    writable = Writable.parse("40001 INT * 0.1 0..20.2")
    assert [writable.within_limits(value) for value in (20.1 + 0.1, 0.3 - 0.1 - 0.2, 5)] == [20.2, 0, 5]
    for value in (20.2001, -1e-6, 21, math.inf, math.nan):
        with pytest.raises(ValueRefusedError, match="is not within"):
            writable.within_limits(value)
