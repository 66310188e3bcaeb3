import threading
from pathlib import Path

from readymade.heartbeat import STILL_LIMIT, Heartbeat


def test_it_stops_while_a_delivery_stands_still():
    heart, begun, answer = Heartbeat(), threading.Event(), threading.Event()
    [file] = [one for one in Path("/proc/self/fd").iterdir() if "aion-heartbeat" in str(one.resolve())]

    def beats():
        before = file.read_text()
        heart.beat()
        return file.read_text() != before

    assert all(beats() for _ in range(2 * STILL_LIMIT))
    delivery = threading.Thread(target=heart.watched(lambda _: (begun.set(), answer.wait())), args=[None], daemon=True)
    delivery.start()
    begun.wait()
    assert all(beats() for _ in range(STILL_LIMIT))
    assert not all(beats() for _ in range(100 * STILL_LIMIT))
    answer.set()
    delivery.join()
    assert beats()
