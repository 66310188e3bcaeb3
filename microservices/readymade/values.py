"""Types and checks for the values that are read from or written to a machine. Performs no I/O.

The settings `read` and `write` map the names of these values to their addresses.
"""

import math
import re
import struct
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any, NamedTuple

from readymade.numerals import is_float_error
from readymade.template import as_text, lone_surrogate_error

_ADDRESS_WITH_LIMITS = re.compile(r"(.*?)(?: +(-?[0-9.]+?)\.\.(-?[0-9.]+))?")
MAX_SHOWN_CHARS = 40  # a message shows this much of an invalid value
# Both are fractions of a step. Sums and differences leave more noise than their result's precision explains, as in 0.3 - 0.1 - 0.2.
ALWAYS_NOISE = Decimal("1e-8")
NEVER_NOISE = Decimal("0.005")  # a large float is so coarse that its last digit may be a real fraction


class ValueRefusedError(Exception):
    """One value can't be read or written. The connection still works."""


@dataclass(frozen=True)
class Unreadable:
    """A placeholder for a value that could not be read."""

    reason: str


@dataclass(frozen=True)
class Doubtful:
    """A value that is forwarded with a warning, because the machine marks it as uncertain or part of it is null."""

    value: object
    reason: str


_FAULTY = (Unreadable, Doubtful)  # a constant, because a union type would be rebuilt for each value


class Reading(NamedTuple):
    """All values of `read` at one point in time, keyed by name."""

    values: dict[str, object]
    time: datetime
    # Whether these are past values, which the machine stored during an outage.
    history: bool = False
    is_non_atomic: bool = False
    """Whether the values were not read atomically, so that the machine may have changed some in between."""

    def faults(self) -> dict[str, str]:
        """Returns the reason for each missing or doubtful value."""
        if set(_FAULTY).isdisjoint(map(type, self.values.values())):  # fast path for the usual case, without a Python loop
            return {}
        return {name: value.reason for name, value in self.values.items() if isinstance(value, _FAULTY)}

    def metadata(self, details: Mapping[str, object], subset: dict[str, object] | None = None) -> dict[str, object]:
        """Returns the metadata for the next service, with all values or the given subset. `details` go into the field `machine`."""
        faults = self.faults()
        machine = {"time": as_text(self.time), "history": self.history, "faults": faults, **details}
        values = self.values if subset is None else subset
        return {**values, **{name: unwrap(values[name]) for name in faults if name in values}, "machine": machine}


class Writable(NamedTuple):
    """An entry of `write`."""

    address: str
    limits: tuple[str, str] | None

    @staticmethod
    def parse(text: str) -> "Writable":
        """Parses `ADDRESS` or `ADDRESS LOWEST..HIGHEST`."""
        address, lowest, highest = _ADDRESS_WITH_LIMITS.fullmatch(text).groups()  # type: ignore[union-attr]
        return Writable(address, (lowest, highest) if lowest else None)

    def within_limits(self, value: object) -> object:
        """Returns the value, or the limit that it exceeds only by floating-point noise. Raises ValueRefusedError for any other value."""
        if not self.limits or float(self.limits[0]) <= (number := require_number(value)) <= float(self.limits[1]):
            return value
        lowest, highest = map(Decimal, self.limits)
        for limit in (lowest, highest):
            if _is_noise(number, limit, min(highest - lowest, Decimal(1))):
                return float(limit)
        raise ValueRefusedError(f"{format_for_message(value)} is not within {'..'.join(self.limits)}")


def parse_writables(write: Mapping[str, str]) -> dict[str, Writable]:
    """Parses the entries of `write`, preserving their order."""
    return {name: Writable.parse(text) for name, text in write.items()}


def field_name(text: str) -> str:
    """Converts a machine's tag name to a valid field name. A dot, for example, would mean a nested field in a placeholder."""
    name = re.sub(r"[.{}?\x00-\x1f]", "_", text.replace('"', ""))
    return f"{name}_" if name in ("", "machine") else name


def unwrap(value: object) -> object:
    """Unwraps a Doubtful value, and converts an Unreadable one to None."""
    return value.value if isinstance(value, Doubtful) else None if isinstance(value, Unreadable) else value


def value_or_unreadable(convert: Callable[..., object], *arguments: object) -> object:
    """Returns the result of the call, or Unreadable if it raises ValueRefusedError."""
    try:
        return convert(*arguments)
    except ValueRefusedError as refusal:
        return Unreadable(str(refusal))


def compose(parts: list[object] | dict[str, object]) -> object:
    """Builds an array or structure. An Unreadable part becomes null and makes the whole Doubtful, so the other parts are preserved."""
    named = parts.items() if isinstance(parts, dict) else enumerate(parts)
    fault = next((f"at {key}, {part.reason}" for key, part in named if isinstance(part, Unreadable | Doubtful)), "")
    if not fault:
        return parts
    return Doubtful({key: unwrap(part) for key, part in parts.items()} if isinstance(parts, dict) else list(map(unwrap, parts)), fault)


def finite_float(value: float, is_float32: bool) -> float:
    """Returns a float for JSON, or raises ValueRefusedError. A 32-bit float gets its shortest form: 21.3, not 21.299999237."""
    if not math.isfinite(value):
        raise ValueRefusedError(f"it is {'NaN' if math.isnan(value) else 'infinite'}, which is not a number")
    if not is_float32:
        return value
    shorter = (float(f"{value:.{digits}g}") for digits in (6, 7, 8, 9))
    return next((short for short in shorter if struct.unpack("f", struct.pack("f", short))[0] == value), value)


def require_number(value: object) -> int | float:
    """Returns the value if it is a number. Otherwise raises ValueRefusedError."""
    if isinstance(value, bool) or not isinstance(value, int | float):
        raise ValueRefusedError(f"{format_for_message(value)} is not a number")
    return value


def fit_to_type(value: object, code: str) -> Any:
    """Converts a value to the type with this `struct` format character. Raises ValueRefusedError instead of truncating it."""
    if code == "s":
        if not isinstance(value, str):
            raise ValueRefusedError(f"{format_for_message(value)} is not text")
        if error := lone_surrogate_error(value):
            raise ValueRefusedError(error)
        return value
    if code == "?":
        if value not in (True, False):
            raise ValueRefusedError(f"{format_for_message(value)} is neither true nor false")
        return bool(value)
    given = require_number(value)
    if given % 1 and code not in "fd":
        given = whole_steps(given, Decimal(1), Decimal(0))
    try:
        converted = float(given) if code in "fd" else int(given)
        stored = struct.unpack(f">{code}", struct.pack(f">{code}", converted))[0]
    except (struct.error, OverflowError):
        raise ValueRefusedError(f"{format_for_message(value)} does not fit its data type") from None
    if isinstance(given, int) and stored != given:
        raise ValueRefusedError(f"{format_for_message(value)} is too precise for the data type, and would be stored as {stored:.0f}")
    return converted


def whole_steps(value: float, step: Decimal, offset: Decimal) -> int:
    """Returns the number of steps from `offset` to the value. Ignores floating-point noise, and raises ValueRefusedError for a real fraction."""
    steps = (Decimal(str(value)) - offset) / step
    if not (steps.is_finite() and _is_noise(value, round(steps) * step + offset, abs(step))):
        raise ValueRefusedError(f"{steps:.21g} is not a whole number")
    return round(steps)


def _is_noise(value: float, intended: Decimal, step: Decimal) -> bool:
    if not (distance := abs(Decimal(str(value)) - intended)).is_finite() or distance > NEVER_NOISE * step:
        return False
    return distance <= ALWAYS_NOISE * step or (isinstance(value, float) and is_float_error(value, float(intended)))


def format_for_message(value: object) -> str:
    """Formats an invalid value for an error message."""
    return (repr(value) if isinstance(value, str) else as_text(value) or "null")[:MAX_SHOWN_CHARS]
