"""Tests a connector's liveness heartbeat, a counter in an in-memory file that AION watches.

The counter stops once a delivery has used no CPU time for MAX_IDLE_BEATS beats.
"""

import threading
from pathlib import Path

from readymade.heartbeat import MAX_IDLE_BEATS, Heartbeat


def test_heartbeat_stops_while_a_delivery_is_stalled():
    heart, begun, resume = Heartbeat(), threading.Event(), threading.Event()
    [file] = [one for one in Path("/proc/self/fd").iterdir() if "aion-heartbeat" in str(one.resolve())]

    def beats():
        """Triggers one beat, and returns whether the counter advanced."""
        before = file.read_text()
        heart.beat()
        return file.read_text() != before

    assert all(beats() for _ in range(2 * MAX_IDLE_BEATS))
    delivery = threading.Thread(target=heart.watched(lambda _: (begun.set(), resume.wait())), args=[None], daemon=True)
    delivery.start()
    begun.wait()
    assert all(beats() for _ in range(MAX_IDLE_BEATS))
    assert not all(beats() for _ in range(100 * MAX_IDLE_BEATS))
    resume.set()
    delivery.join()
    assert beats()
