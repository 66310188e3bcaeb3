"""Encodes and decodes the parts of the Sparkplug B protobuf payload that an edge node needs. Performs no I/O.

This module avoids Google's protobuf library, which would require generated code for just a dozen fields.
"""

import math
import struct
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from datatypes import DATATYPES, INTEGER_RANGES, Value
from readymade.values import finite_float

VARINT, FIXED_64, LENGTH_DELIMITED, FIXED_32 = 0, 1, 2, 5  # wire types
SENT_AT, METRICS, SEQ = 1, 2, 3  # fields of a payload
NAME, TIMESTAMP, DATATYPE, IS_HISTORICAL, IS_NULL = 1, 3, 4, 5, 7  # fields of a metric
INT, LONG, FLOAT, DOUBLE, BOOLEAN, STRING = range(10, 16)  # fields of a metric's value
TYPE_NAMES = {number: name for name, number in DATATYPES.items()}


class Metric(NamedTuple):
    """A value that fits its type. `timestamp` is in milliseconds since the epoch."""

    name: str
    type: str
    value: Value
    timestamp: int
    is_historical: bool = False


class CommandMetric(NamedTuple):
    """A metric in a command. `type` is empty if the host declared none. Integers are unsigned, as on the wire."""

    name: str
    type: str
    value: Value


def encode(metrics: Sequence[Metric], sent_at: int, seq: int | None) -> bytes:
    """Encodes a payload, with the metrics in time order as specified. `sent_at` is in epoch milliseconds. A node death has no `seq`."""
    body = b"".join(_bytes_field(METRICS, _encode_metric(metric)) for metric in sorted(metrics, key=lambda metric: metric.timestamp))
    return _number_field(SENT_AT, sent_at) + body + (b"" if seq is None else _number_field(SEQ, seq))


def decode(payload: bytes) -> list[CommandMetric]:
    """Decodes the metrics of a command. Raises ValueError for an invalid payload."""
    return [_decode_metric(content) for field, content in _decode_fields(payload) if field == METRICS and isinstance(content, bytes)]


def _encode_metric(metric: Metric) -> bytes:
    # The specification advises omitting the data type in DATA messages, but Eclipse Tahu's JavaScript codec then reads null.
    head = _bytes_field(NAME, metric.name.encode()) + _number_field(TIMESTAMP, metric.timestamp) + _number_field(DATATYPE, DATATYPES[metric.type])
    return head + (_number_field(IS_HISTORICAL, 1) if metric.is_historical else b"") + _encode_value(metric.type, metric.value)


def _encode_value(type: str, value: Value) -> bytes:
    if value is None:
        return _number_field(IS_NULL, 1)
    if isinstance(value, str):
        return _bytes_field(STRING, value.encode())
    if type == "Float":
        return _varint(FLOAT << 3 | FIXED_32) + struct.pack("<f", value)
    if type == "Double":
        return _varint(DOUBLE << 3 | FIXED_64) + struct.pack("<d", value)
    if type == "Boolean":
        return _number_field(BOOLEAN, int(value))
    if type == "UInt32":
        # Tahu's JavaScript codec expects a UInt32 in the long field, and others in the int field. Write both: protobuf keeps the last
        # member of a oneof.
        return _number_field(LONG, int(value)) + _number_field(INT, int(value))
    # Both fields are unsigned, so a negative number goes as its two's complement.
    return _number_field(INT, int(value) % 2**32) if INTEGER_RANGES[type].stop <= 2**32 else _number_field(LONG, int(value) % 2**64)


def _number_field(field: int, number: int) -> bytes:
    return _varint(field << 3 | VARINT) + _varint(number)


def _bytes_field(field: int, content: bytes) -> bytes:
    return _varint(field << 3 | LENGTH_DELIMITED) + _varint(len(content)) + content


def _varint(number: int) -> bytes:
    groups = bytearray()
    while number > 0x7F:
        groups.append(number & 0x7F | 0x80)
        number >>= 7
    return bytes([*groups, number])


def _decode_metric(metric: bytes) -> CommandMetric:
    name, type, is_null = "", "", False
    value: Value = None
    for field, content in _decode_fields(metric):
        if isinstance(content, bytes):
            if field == NAME:
                name = content.decode()
            elif field == STRING:
                value = content.decode()
        elif field in (INT, LONG, FLOAT, DOUBLE):
            value = content
        elif field == BOOLEAN:
            value = bool(content)
        elif field == DATATYPE and isinstance(content, int):
            type = TYPE_NAMES.get(content, "")
        elif field == IS_NULL:
            is_null = bool(content)
    return CommandMetric(name, type, None if is_null else value)


def _decode_fields(message: bytes) -> Iterator[tuple[int, int | float | bytes]]:
    offset = 0
    while offset < len(message):
        key, offset = _read_varint(message, offset)
        field, wire_type = divmod(key, 8)
        if wire_type == VARINT:
            number, offset = _read_varint(message, offset)
            yield field, number
            continue
        if wire_type not in (LENGTH_DELIMITED, FIXED_32, FIXED_64):
            raise ValueError(f"it has the wire type {wire_type}")
        size, offset = _read_varint(message, offset) if wire_type == LENGTH_DELIMITED else (4 if wire_type == FIXED_32 else 8, offset)
        content, offset = message[offset : offset + size], offset + size
        if len(content) < size:
            raise ValueError("it ends inside a field")
        yield field, content if wire_type == LENGTH_DELIMITED else _decode_float(content)


def _decode_float(content: bytes) -> float:
    """Decodes a float. A 32-bit float gets its shortest form, so that an operator's 21.3 stays 21.3."""
    number: float = struct.unpack("<f" if len(content) == 4 else "<d", content)[0]
    return finite_float(number, len(content) == 4) if math.isfinite(number) else number


def _read_varint(message: bytes, offset: int) -> tuple[int, int]:
    number = 0
    for count, byte in enumerate(message[offset : offset + 10]):
        number |= (byte & 0x7F) << 7 * count
        if byte < 0x80:
            return number, offset + count + 1
    raise ValueError("a varint in it is truncated")
