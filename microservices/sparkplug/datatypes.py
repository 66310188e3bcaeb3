"""Sparkplug's data types, and the conversion of values to them. Performs no I/O."""

import math
import struct
from datetime import UTC, datetime
from typing import Any

from readymade.template import as_text

Value = int | float | bool | str | None

_SIGNED = {f"Int{bits}": range(-(2 ** (bits - 1)), 2 ** (bits - 1)) for bits in (8, 16, 32, 64)}
_UNSIGNED = {f"UInt{bits}": range(2**bits) for bits in (8, 16, 32, 64)}
INTEGER_RANGES = _SIGNED | _UNSIGNED | {"DateTime": range(2**63)}
# The specification numbers the data types from 1, in this order.
DATATYPES = {name: number for number, name in enumerate([*_SIGNED, *_UNSIGNED, "Float", "Double", "Boolean", "String", "DateTime"], 1)}
FLOAT_LIMITS = {"Float": 3.4028234663852886e38, "Double": math.nextafter(math.inf, 0)}
MAX_STRING_BYTES = 65_536  # a broker disconnects if a message is too large, and every birth would repeat the value


def fit_to_type(type: str, field: Any) -> Value:
    """Converts a metadata field to this type. Raises ValueError with a message that completes the phrase "is not ..."."""
    if field is None:
        return None
    if type == "String":
        if len((text := as_text(field)).encode()) > MAX_STRING_BYTES:
            raise ValueError(f"a text of at most {MAX_STRING_BYTES} bytes")
        return text
    if type == "Boolean":
        if field not in (0, 1):
            raise ValueError("true, false, 1 or 0")
        return bool(field)
    if type == "DateTime" and isinstance(field, str):
        field = _parse_epoch_ms(field)
    is_number = isinstance(field, int | float) and not isinstance(field, bool)
    if type in FLOAT_LIMITS:
        if not (is_number and abs(field) <= FLOAT_LIMITS[type]):
            raise ValueError(f"a number that fits a {type}")
        if isinstance(field, int) and field != (struct.unpack("f", struct.pack("f", field))[0] if type == "Float" else float(field)):
            raise ValueError(f"a number that a {type} can store exactly; choose the type Int64 or String")
        return float(field)
    allowed = INTEGER_RANGES[type]
    if not (is_number and allowed.start <= field < allowed.stop and field == int(field)):
        expected = f"a whole number from {allowed.start} to {allowed.stop - 1}"
        raise ValueError("a time in ISO 8601, or in milliseconds since 1970" if type == "DateTime" else expected)
    return int(field)


def fit_command_value(type: str, declared_type: str, value: Value) -> Value:
    """Converts a command's value to the metric's type. Raises ValueError like `fit_to_type`.

    `declared_type` is the type that the commanding host sent with the value, or empty.
    """
    if value is None:
        raise ValueError(f"a value of the type {type}")
    if (signed := _SIGNED.get(declared_type or type)) and isinstance(value, int) and value >= (half := signed.stop):
        # Hosts encode negative numbers as two's complement, in the width of either the type or the protobuf field.
        value = next((value - modulus for modulus in (2 * half, 2**32, 2**64) if -half <= value - modulus < 0), value)
    return fit_to_type(type, value)


def _parse_epoch_ms(text: str) -> int | None:
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        return None
    return round(moment.replace(tzinfo=moment.tzinfo or UTC).timestamp() * 1000)
