"""The measurements of `benchmarks/ready-made cloud-away`, on an AION that runs. Arguments: seconds away, the base of AION's ports."""

import contextlib
import http.client
import itertools
import json
import subprocess
import threading
import time
from collections.abc import Callable, Iterator

from conftest import Proxy
from ready_made import HOST, PATIENCE, PORTS, PROJECT, SECONDS, apply, listens, mqtt_client, server, until

PER_SECOND = 25  # kanban for the cloud; those of an hour fit into its queue
CUTS = 50
TURNS = 5
TURN = 2.0  # seconds in which hops are counted, with the cloud and without
LAST = 8.0  # seconds at the end of the absence in which hops are counted
WARM_UP = 15.0  # seconds that the program for the hops needs until its code is compiled
TOPIC = "plant/readings"
COLD = "warm-up"
THERE = "the cloud is there, in turn"


class Press:
    """Sends numbered readings to the ready-made `webhook`, and keeps the id that AION has confirmed for each."""

    def __init__(self) -> None:
        self.ids: list[str] = []
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._send, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        if not self._thread.is_alive():
            raise SystemExit("the press has ended early")
        self._stopping.set()
        self._thread.join()

    def _send(self) -> None:
        due = time.monotonic()
        while not self._stopping.wait(due - time.monotonic()):
            due = max(due + 1 / PER_SECOND, time.monotonic())
            with contextlib.closing(http.client.HTTPConnection(HOST, PORTS["webhook"], timeout=PATIENCE)) as webhook:
                webhook.request("POST", "/", json.dumps({"n": len(self.ids)}))
                self.ids.append(json.load(webhook.getresponse())["id"])


class Cloud:
    """Subscribes at the broker itself, not through the proxy, and keeps the number and the id of each message."""

    def __init__(self) -> None:
        self.arrivals: list[tuple[int, str]] = []
        self._client = mqtt_client()
        self._client.on_message = lambda _client, _data, message: self.arrivals.append(
            (json.loads(message.payload)["n"], dict(getattr(message.properties, "UserProperty", ()))["aion-id"])
        )
        # With QoS 1, Mosquitto would drop messages while this subscriber is 1,000 behind.
        self._client.subscribe(TOPIC, 0)

    def catch_up(self, press: Press) -> None:
        """Returns when the press's newest reading is there. It waits for as long as messages arrive."""
        while (newest := self.arrivals[-1][0] if self.arrivals else -1) < max(len(press.ids) - 1, 0):
            until(lambda: self.arrivals and self.arrivals[-1][0] > newest, "the next message at the cloud")


@contextlib.contextmanager
def hops(results: dict[str, list[str]]) -> Iterator[Callable[[str], None]]:
    """Local hops at 100 a second. The function says what they count for from now on; an empty text is a pause. Fills `results` at the end."""
    with subprocess.Popen([PROJECT / "benchmarks/one", "hops-meanwhile"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as program:
        if not program.stdout or program.stdout.readline() != "ready\n":
            raise SystemExit("the local hops do not run")
        yield lambda what: print(what, file=program.stdin, flush=True)
        results.update((row[0], row[1:]) for row in (line.split(";") for line in program.communicate("end\n")[0].splitlines()))


def cut_in_turn(proxy: Proxy, waiting: int) -> None:
    """Spreads the cuts over the waiting messages. Every other cut loses a message, and the others lose the broker's answer."""
    step = max(waiting // (CUTS + 1), 2)

    def each(first: int) -> Callable[[bytes], bool]:
        messages = itertools.count(first)
        # One packet may carry several messages.
        return lambda data: proxy.cuts < CUTS and 0 in [next(messages) % (2 * step) for _ in range(data.count(TOPIC.encode()))]

    proxy.lose, proxy.cut_after = each(1), each(step)


def leave(proxy: Proxy) -> None:
    proxy.away = True
    proxy.cut()


def measure(proxy: Proxy) -> None:
    cloud = Cloud()
    apply(
        {
            "press": {"readyMade": {"webhook": {"listen": PORTS["webhook"]}}, "nextService": {"default": [{"name": "cloud"}]}},
            "cloud": {"readyMade": {"mqtt": {"url": f"mqtt://{HOST}:{proxy.port}", "publish": TOPIC}}},
            "bench-a": {"startup": True, "always": True, "nextService": {"default": [{"name": "bench-b"}]}},
            "bench-b": {"startup": True, "always": True},
        }
    )
    until(lambda: listens(PORTS["webhook"]), "the webhook")
    press, times = Press(), dict[str, list[str]]()
    cloud.catch_up(press)
    leave(proxy)
    left = time.monotonic()
    time.sleep(max(SECONDS - LAST - WARM_UP, 0))
    with hops(times) as now:
        now(COLD)
        time.sleep(WARM_UP)
        now("the cloud is away, and all that has gathered waits")
        time.sleep(max(left + SECONDS - time.monotonic(), LAST))
        now("")
        away, before = time.monotonic() - left, len(cloud.arrivals)
        waiting = len(press.ids) - before
        cut_in_turn(proxy, waiting)
        proxy.away = False
        until(lambda: len(cloud.arrivals) > before, "the first message after the absence")
        back = time.monotonic()
        now("what has gathered goes out, with the cuts")
        cloud.catch_up(press)
        until(lambda: proxy.cuts >= CUTS, "the last cut")
        catching_up = time.monotonic() - back
        # In turn, so that whatever else the machine does meets both alike.
        for _ in range(TURNS):
            now(THERE)
            time.sleep(TURN)
            leave(proxy)
            now("the cloud is away, in turn")
            time.sleep(TURN)
            now("")
            proxy.away = False
            cloud.catch_up(press)
    press.stop()
    cloud.catch_up(press)
    print(f"| the cloud away for {away:.0f} s at {PER_SECOND} kanban/s, then {proxy.cuts} cuts | |\n|---|---|")
    print(f"| sent | {len(press.ids)} |\n| waited | {waiting} |\n| caught up in | {catching_up:.0f} s |")
    report(press.ids, cloud.arrivals, times)


def report(ids: list[str], arrivals: list[tuple[int, str]], times: dict[str, list[str]]) -> None:
    numbers = [number for number, _ in arrivals]
    faults = {
        "lost": len(set(range(len(ids))) - set(numbers)),
        "out of order": sum(later < earlier for earlier, later in itertools.pairwise(dict.fromkeys(numbers))),
        "with another id than AION has confirmed": sum(id != ids[number] for number, id in arrivals),
    }
    for name, count in (faults | {"repeated": len(numbers) - len(set(numbers))}).items():
        print(f"| {name} | {count} |")
    print("\n| local hops at 100/s while | hops | p50, ms | p99, ms | p50 beside that with the cloud |\n|---|---|---|---|---|")
    del times[COLD]
    for what, (timed, p50, p99) in times.items():
        print(f"| {what} | {timed} | {p50} | {p99} | {float(p50) / float(times[THERE][1]):.2f} x |")
    if any(faults.values()):
        raise SystemExit(1)


with server("mqtt"), Proxy(PORTS["mqtt"]) as cutting:
    measure(cutting)
