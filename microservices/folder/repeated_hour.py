"""Decides to which pass of the repeated hour a local time belongs, when daylight saving time ends.

All times are epoch seconds, and an ambiguous time is given as in the first pass. A fold is 0 for the first pass, 1 for the second, and
None if the evidence does not decide.
"""

import itertools
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime

CLOCK_TOLERANCE = 600  # seconds by which the clocks of a logger and of its file server may differ


def shift_of(time: datetime) -> float:
    """Returns the seconds between the two passes of a time in the repeated hour, and 0 for any other time."""
    return max(time.replace(fold=1).timestamp() - time.timestamp(), 0)


def folds(column: Iterable[datetime], before: float, modified: float, previous_file: float) -> Iterator[int | None]:
    """Yields the fold of each ambiguous time in a column.

    `before` is the value above the column in the same file, and `previous_file` the last value of the file that was read before. Each is 0
    if there is none. `modified` is the file's modification time.
    """
    run: list[datetime] = []
    for time in itertools.chain(column, [None]):
        if time and shift_of(time):
            run.append(time)
            continue
        after = time.timestamp() if time else 0
        yield from _decide([one.timestamp() for one in run], shift_of(run[0]), before, after, modified, previous_file) if run else ()
        before, run = after, []


def _decide(times: list[float], shift: float, before: float, after: float, modified: float, previous_file: float) -> Sequence[int | None]:
    """Returns the folds of consecutive ambiguous times between the values `before` and `after`."""
    steps = [later - earlier for earlier, later in itertools.pairwise(times)]
    turns, rises = [index for index, step in enumerate(steps, 1) if step < 0], sum(step > 0 for step in steps)
    # The newest row comes first. Without neighbours, most steps must go back.
    if after < min(times[-1], before or times[-1]) if after else before > times[0] + shift if before else len(turns) > max(rises, 1):
        return _decide(times[::-1], shift, after, before, modified, 0)[::-1]
    gap, precedes_second = times[0] - (before or previous_file), 0 < after - times[-1] <= 2 * shift
    follows_first, age = 0 <= gap <= shift, modified - times[-1]
    if times == [before + shift, after - 2 * shift]:  # one row an hour
        return [0, 1]
    if turns:  # the clock is set back only once
        return [int(index >= turns[0]) if len(turns) == 1 and (rises or follows_first or precedes_second) else None for index in range(len(times))]
    # Equal times may be hourly rows, or the rows of several sensors.
    is_repeated, is_written_in_second = not rises and (gap == 0 or (gap == shift and len(times) > 1)), abs(age - shift) < CLOCK_TOLERANCE
    # The file was written before the second pass of its last row. A step back within the file outweighs that.
    if -CLOCK_TOLERANCE < age < shift - CLOCK_TOLERANCE and not (before and gap < 0):
        return [0] * len(times)
    is_second = precedes_second or -shift <= gap < 0 or (gap == 0 and is_written_in_second)
    is_first = follows_first and not is_repeated and not is_written_in_second
    return [int(is_second) if is_first != is_second else None] * len(times)
