"""Keeps a trigger together with its data, where a machine's program runs on between the requests of one reading. No I/O."""

from collections.abc import Callable, Mapping

from readymade.values import Reading

MAX_REPEATS = 2  # one for a value that changes all the time, and one for a trigger that comes meanwhile


def settled(reading: Reading, before: Mapping[str, object], read_again: Callable[[], Reading], any_change: bool) -> Reading:
    """Reads again after a trigger has changed, so that no value is older than the trigger.

    Truth values are triggers. With `any_change`, whole numbers and texts are too. `before` has the values of the last cycle.
    """
    kinds = (int, str) if any_change else (bool,)
    changed: dict[str, object] = {}
    for _ in range(MAX_REPEATS):
        new = {name: value for name, value in reading.values.items() if value != before.get(name) and name not in changed and _is(value, kinds)}
        if not new:
            break
        changed |= new
        before, reading = reading.values, read_again()
    # A short pulse may have ended meanwhile.
    return reading._replace(values=reading.values | {name: value for name, value in changed.items() if _is(value, (bool,))})


def _is(value: object, kinds: tuple[type, ...]) -> bool:
    return isinstance(value[0] if isinstance(value, list) and value else value, kinds)
