"""Reads values in blocks from machines with addressable memory, such as Modbus devices and S7 PLCs.

A unit is one machine on a connection. Its memory is divided into areas, such as Modbus's holding registers. A point is the location and
type of one value in an area.
"""

import contextlib
import functools
import itertools
from collections.abc import Callable, Mapping
from datetime import UTC, datetime

from readymade.layouts import Bit, Point
from readymade.machine_connection import InconclusiveTimeoutError, NoResponseError, RetryTimer
from readymade.retry import TryLater
from readymade.values import Reading, Unreadable, ValueRefusedError

MAX_GAP_BYTES = 20  # maximum unused bytes between two values of a block; reading them is cheaper than another request
UNANSWERED_REASON = "it does not answer for this address, though it does for others"

Block = list[tuple[str, Point]]
"""Named values that one request reads, in the order of their addresses."""
Fetch = Callable[[str, int, int], bytes]
"""Reads an area, given the start and size in bytes, in one request. Raises ValueRefusedError for a missing address, or NoResponseError."""
_BlockSlice = tuple[str, Point, int, int]  # a named point, with its start and end offsets within its block


def plan_blocks(points: Mapping[str, Point], max_bytes: int, max_gap: int) -> list[Block]:
    """Groups nearby points into blocks. A value is never split across blocks, which prevents torn reads."""
    blocks: list[Block] = []
    first, end = None, 0
    for name, point in sorted(points.items(), key=lambda item: (item[1].area, item[1].start)):
        if first is None or point.area != first.area or point.start > end + max_gap or max(end, point.end) - first.start > max_bytes:
            first, end = point, point.end
            blocks.append([])
        blocks[-1].append((name, point))
        end = max(end, point.end)
    # Read booleans last. A boolean that is unchanged since the previous cycle then had the same value while the other values were read.
    return sorted(blocks, key=lambda block: any(isinstance(point.layout, Bit) for _, point in block))


class _Decoder:
    """Decodes only those values of a block whose bytes have changed. Most don't change, and decoding dominates the cost of a read."""

    def __init__(self, block: Block) -> None:
        self.block = block
        self.first, self.end = block[0][1], max(point.end for _, point in block)
        self._slices_by_byte = _slices_by_byte(
            tuple((name, point, point.start - self.first.start, point.end - self.first.start) for name, point in block)
        )
        self._data_as_int: int | None = None

    def update(self, values: dict[str, object], data: bytes) -> None:
        """Decodes into `values` the points whose bytes differ from the last call. An XOR of the old and new data finds those bytes."""
        previous, self._data_as_int = self._data_as_int, int.from_bytes(data)
        changed = (
            self._slices_by_byte if previous is None else itertools.compress(self._slices_by_byte, (previous ^ self._data_as_int).to_bytes(len(data)))
        )
        for name, point, start, end in {entry[0]: entry for slices in changed for entry in slices}.values():
            values[name] = point.decode(data[start:end])


@functools.lru_cache(maxsize=256)  # machines of a kind share the result
def _slices_by_byte(slices: tuple[_BlockSlice, ...]) -> list[tuple[_BlockSlice, ...]]:
    """Returns, for each byte of a block, the points that contain it."""
    by_byte: list[tuple[_BlockSlice, ...]] = [()] * max(end for *_, end in slices)
    for block_slice in slices:
        singleton = (block_slice,)
        for byte in range(*block_slice[2:]):
            by_byte[byte] += singleton
    return by_byte


class BlockReader:
    """Reads all values of one unit, and learns which requests the unit accepts.

    An error response does not say which address is missing, so a rejected block is bisected. Some devices reject a request by not
    responding, which looks like an outage. After a timeout, the reader therefore requests a probe: a value that was readable before. A
    block that times out twice while the probe succeeds counts as rejected.
    """

    def __init__(self, points: Mapping[str, Point], max_bytes: int, max_gap: int = MAX_GAP_BYTES) -> None:
        self._points = points
        self._max_bytes = max_bytes
        self._max_gap = max_gap
        self._refused: dict[str, Unreadable] = {}
        self._blocks = self._plan()
        self._retry_timer = RetryTimer()
        self._probe_name = list(points)[-1] if points else ""
        self._was_unreachable = False
        # `_timed_out_block` has just timed out and awaits diagnosis. `_suspect_block` has timed out once although the probe succeeded.
        self._timed_out_block: Block | None = None
        self._suspect_block: Block | None = None
        self._decoders: dict[str, _Decoder] = {}  # keyed by the first name in each block
        self._values: dict[str, object] = dict.fromkeys(points)

    def read(self, fetch: Fetch) -> Reading:
        """Reads all values.

        Raises InconclusiveTimeoutError after a timeout that the next call will diagnose, and NoResponseError if the unit is unreachable.
        """
        if self._timed_out_block:
            self._diagnose_timeout(self._timed_out_block, fetch)
        elif self._refused and self._retry_timer.take_due():
            self._retry_refused(fetch)
        now, index = datetime.now(UTC), 0
        while index < len(self._blocks):
            block = self._blocks[index]
            try:
                self._read_block(block, fetch)
            except ValueRefusedError as refusal:
                self._bisect(block, str(refusal))
                continue
            except NoResponseError as timeout:
                self._timed_out_block = block
                raise InconclusiveTimeoutError(str(timeout), timeout.seconds) from None
            if not index:  # timestamp after the first response, which may have needed a timeout and a retry
                now = datetime.now(UTC)
            self._probe_name, index = block[0][0], index + 1
            if block is self._suspect_block:
                self._suspect_block = None
        return Reading(self._values | self._refused, now, is_non_atomic=len(self._blocks) > 1)

    def _read_block(self, block: Block, fetch: Fetch) -> None:
        decoder = self._decoders.get(block[0][0])
        if decoder is None or decoder.block is not block:
            decoder = self._decoders[block[0][0]] = _Decoder(block)
        first, end = decoder.first, decoder.end
        # Only a long array takes several requests.
        step = self._max_bytes if len(block) > 1 else max(self._max_bytes // first.layout.size, 1) * first.layout.size
        data = b"".join(fetch(first.area, start, min(step, end - start)) for start in range(first.start, end, step))
        if len(data) != end - first.start:
            raise TryLater(f"answers with {len(data)} bytes instead of {end - first.start}")
        decoder.update(self._values, data)

    def _plan(self) -> list[Block]:
        return plan_blocks({name: point for name, point in self._points.items() if name not in self._refused}, self._max_bytes, self._max_gap)

    def _bisect(self, block: Block, reason: str) -> None:
        index, half = self._blocks.index(block), len(block) // 2
        self._blocks[index : index + 1] = [block[:half], block[half:]] if half else []
        if not half:
            self._refused[block[0][0]] = Unreadable(reason)

    def _diagnose_timeout(self, block: Block, fetch: Fetch) -> None:
        """Reads the probe to tell an outage from a rejected block. The first timeout makes a block suspect, and the second splits it."""
        probe = self._points[self._probe_name]
        try:
            with contextlib.suppress(ValueRefusedError):
                fetch(probe.area, probe.start, probe.layout.size)
        except NoResponseError:
            # Use a different probe next time, because this may be the very address that the unit lacks.
            names = list(self._points)
            self._probe_name, self._was_unreachable, self._suspect_block = names[names.index(self._probe_name) - 1], True, None
            raise
        self._timed_out_block = None
        # If the unit was unreachable until now, the outage explains the timeout, and the block is not to blame.
        if self._was_unreachable:
            self._was_unreachable = False
        elif block is not self._suspect_block:
            self._suspect_block = block
        elif self._max_gap and len(plan_blocks(dict(block), self._max_bytes, 0)) > 1:
            # From now on, no block spans a gap. Finding only the bad gaps would cost two timeouts each.
            self._max_gap = 0
            self._blocks = self._plan()
        else:
            self._bisect(block, UNANSWERED_REASON)

    def _retry_refused(self, fetch: Fetch) -> None:
        refused_before = len(self._refused)
        for name in list(self._refused):
            try:
                self._read_block([(name, self._points[name])], fetch)
            except ValueRefusedError:
                continue
            except NoResponseError:
                self._refused[name] = self._refused.pop(name)  # stop after one timeout, and try this value last next time
                break
            del self._refused[name]
        if len(self._refused) < refused_before:
            self._blocks = self._plan()
