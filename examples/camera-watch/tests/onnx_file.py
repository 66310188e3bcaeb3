"""Writes a small ONNX model that returns fixed outputs for any picture."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

import numpy as np

TYPES = {"float32": 1, "int64": 7, "float16": 10}
Sides = Sequence[int | str]
"""A text is the name of a length that the model leaves open."""


def write(
    path: Path,
    size: tuple[int | str, int | str],
    outputs: Mapping[str, np.ndarray],
    facts: Mapping[str, str],
    batch: int | str = 1,
    sides: Sides = (),
) -> Path:
    """Writes the model, whose input has the same float type as its outputs. The protobuf field numbers are from onnx.proto.

    ``size`` is the input's height and width, and ``batch`` its number of pictures. ``facts`` is the model's metadata. ``sides`` is the declared shape
    of the outputs if they have dynamic dimensions.
    """
    # Multiplying by the batch size makes the shapes depend on the input, so ONNX Runtime can't infer them in advance.
    parts = [_constant("first", np.zeros(1, np.int64)), _node("Shape", ["images"], "shape"), _node("Gather", ["shape", "first"], "pictures")]
    for name, data in outputs.items():
        constant, lengths = f"{name} as made", f"{name} lengths"
        parts += [_constant(constant, data), _constant(f"{lengths} as made", np.array(data.shape, np.int64))]
        parts.append(_node("Mul", [f"{lengths} as made", "pictures"], lengths))
        parts.append(_node("Reshape", [constant, lengths], name) if sides else _node("Identity", [constant], name))
        parts.append(_part(12, _value_info(name, sides or data.shape, data)))
    parts.append(_part(11, _value_info("images", (batch, 3, *size), next(iter(outputs.values())))))
    metadata = b"".join(_part(14, _text(1, name) + _text(2, value)) for name, value in facts.items())
    path.write_bytes(_number(1, 8) + _part(7, _text(2, "test") + b"".join(parts)) + _part(8, _text(1, "") + _number(2, 17)) + metadata)
    return path


def _node(kind: str, inputs: Sequence[str], output: str) -> bytes:
    return _part(1, b"".join(_text(1, name) for name in inputs) + _text(2, output) + _text(4, kind))


def _constant(name: str, data: np.ndarray) -> bytes:
    lengths = b"".join(_number(1, length) for length in data.shape)
    return _part(5, lengths + _number(2, TYPES[data.dtype.name]) + _text(8, name) + _part(9, data.tobytes()))


def _value_info(name: str, shape: Sides, like: np.ndarray) -> bytes:
    sides = b"".join(_part(1, _text(2, length) if isinstance(length, str) else _number(1, length)) for length in shape)
    return _text(1, name) + _part(2, _part(1, _number(1, TYPES[like.dtype.name]) + _part(2, sides)))


def _number(field: int, value: int) -> bytes:
    return _varint(field << 3) + _varint(value)


def _text(field: int, value: str) -> bytes:
    return _part(field, value.encode())


def _part(field: int, value: bytes) -> bytes:
    return _varint(field << 3 | 2) + _varint(len(value)) + value


def _varint(value: int) -> bytes:
    digits = bytearray()
    while value > 127:
        digits.append(value & 127 | 128)
        value >>= 7
    return bytes([*digits, value])
