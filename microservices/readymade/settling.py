"""Keeps a trigger, such as a "part finished" bit, consistent with the other values of its reading. Performs no I/O.

A reading may take several requests, and the machine keeps running between them.
"""

from collections.abc import Callable, Mapping

from readymade.values import Reading

MAX_REREADS = 2  # one reread for a value that changes constantly, and one for a trigger that fires in the meantime


def reread_after_trigger(reading: Reading, previous: Mapping[str, object], read_again: Callable[[], Reading], any_change: bool) -> Reading:
    """Reads again after a trigger has changed, so that no value is older than the trigger.

    A trigger is a value that announces new data, such as a "part finished" bit. Booleans are triggers. With `any_change`, integers and
    strings are too. `previous` holds the values of the previous cycle.
    """
    trigger_types = (int, str) if any_change else (bool,)
    changed: dict[str, object] = {}
    for _ in range(MAX_REREADS):
        new = {
            name: value
            for name, value in reading.values.items()
            if value != previous.get(name) and name not in changed and _has_type(value, trigger_types)
        }
        if not new:
            break
        changed |= new
        previous, reading = reading.values, read_again()
    # Keep the booleans as first seen, because a short pulse may have ended in the meantime.
    return reading._replace(values=reading.values | {name: value for name, value in changed.items() if _has_type(value, (bool,))})


def _has_type(value: object, types: tuple[type, ...]) -> bool:
    return isinstance(value[0] if isinstance(value, list) and value else value, types)
