"""The cases of benchmarks/size, which the head of that script describes."""

import asyncio
import functools
import json
import threading
import time

from files import TAGS, limits_of
from row import Plant, Plc
from size_device import FIRST_PORT, Device, Metadata, Rows, seconds_until
from size_report import Report

REFUSAL_SECONDS, CHECK_SECONDS, STEADY_SECONDS = 5, 4, 12
PLC_PORT, FIRST_PAGE_PORT = FIRST_PORT + 100, FIRST_PORT + 110
TRIPPED_TAGS = 17  # of each of 500 PLCs: 8,500 alarms
WINDOW = "  %s: {readyMade: {window: {every: %s, by: machine.name, fields: " + json.dumps({tag: ["min", "mean", "max"] for tag in TAGS}) + "}}}\n"
PAGE = "  page%d: {port: %d, access: open, show: [{rows: machine.name, show: [{value: %s.t001}, {alarms: [limits]}]}]}\n"
LIMITS_RULE = "  limits: {readyMade: {alarm: {by: machine.name, limits: limits.csv, silence: 1h}}}\n"


class TrippingPlant(Plant):
    """PLCs whose first tags can all exceed their limits."""

    is_tripped = False

    def next_registers(self, plc: int) -> list[int]:
        values = super().next_registers(plc)
        if self.is_tripped:
            values[1 : 1 + TRIPPED_TAGS] = [999] * TRIPPED_TAGS
        return values


def source(**targets: list[str]) -> str:
    """Returns the microservice in whose name the benchmark sends, with the targets of each connection key."""
    routes = {key: [{"name": name} for name in names] for key, names in targets.items()}
    return f"  source: {{command: [sleep, infinity], nextService: {json.dumps(routes)}}}\n"


def reading(plc: int, value: float, tags: list[str] = TAGS) -> Metadata:
    return {"machine": {"name": str(plc)}, **dict.fromkeys(tags, value)}


def host_of(plc: int) -> str:
    """Gives each PLC a loopback address of its own, so that all share one port."""
    return f"127.1.{plc // 250}.{plc % 250 + 1}"


def machine_rows(count: int) -> Rows:
    return [("name", "host", "port"), *((plc, host_of(plc), PLC_PORT) for plc in range(count))]


def tag_rows(tags: list[str]) -> Rows:
    return [("name", "address"), *((tag, 400_001 + number) for number, tag in enumerate(tags))]


def limit_rows(plc_count: int) -> Rows:
    return [("machine", "tag", "low", "high"), *((plc, tag, *limits_of(tag)) for plc in range(plc_count) for tag in TAGS)]


def raised_count(device: Device, rule: str = "limits") -> int:
    return sum(alarm["service"] == rule and alarm["state"] == "raised" for alarm in device.call("board/alarms"))


def dead_letter(device: Device, kanban_id: str) -> Metadata:
    """Waits until the API lists the kanban as a dead letter, and returns that entry."""

    def entries() -> list[Metadata]:
        return [entry for entry in device.call("dead?queue=dead") if kanban_id in json.dumps(entry)]

    seconds_until(f"the refusal of kanban {kanban_id}", entries)
    return entries()[0]


def report_refusal(device: Device, report: Report, rule: str, metadata: Metadata) -> None:
    """Sends a kanban past a limit twice. The first refusal shows that the backlog is done, and the second is timed."""
    dead_letter(device, device.source.send(metadata, rule))
    start = time.monotonic()
    entry = dead_letter(device, device.source.send(metadata, rule))
    report.seconds(f"refusal by {rule}", time.monotonic() - start, REFUSAL_SECONDS)
    report.row("its dead letter", f"{entry['service']}: {entry['reason'][:110]}", f"names {rule}", is_met=entry["service"] == rule)


def keys(device: Device, report: Report) -> None:
    rules = {
        "mean": "window: {every: 7d, by: id, fields: {a: [mean], b: [mean], c: [mean], d: [mean]}}",
        "last": "compute: {by: id, keep: {a: 0}}",
        "high": "alarm: {by: id, when: a > 0}",
        "notes": "compute: {by: id, keep: {note: ''}}",
    }
    device.write(
        source(many=["split"], **{rule: [rule] for rule in rules})
        + "  split: {readyMade: {compute: {split: id}}, nextService: {default: [{name: mean}, {name: last}, {name: high}]}}\n"
        + "".join(f"  {name}: {{readyMade: {{{settings}}}}}\n" for name, settings in rules.items())
    )
    device.start()
    values = dict.fromkeys("abcd", 20.5)
    for rule in ("mean", "last", "high"):
        device.source.send({"id": "x" * 256, **values}, rule)
    report_refusal(device, report, "last", {"id": "x" * 257, **values})
    for first in range(0, 9_999, 99):
        device.source.send({"id": [f"id-{number}" for number in range(first, first + 99)], **values}, "many")
    seconds_until("10,000 alarms", lambda: raised_count(device, "high") == 10_000, 1)
    for rule in ("mean", "last", "high"):
        report_refusal(device, report, rule, {"id": "one more", **values})
    for number in range(160):
        device.source.send({"id": number, "note": "x" * 100_000}, "notes")
    report_refusal(device, report, "notes", {"id": "one more", "note": "x" * 900_000})
    report.count("dead letters, two for each limit", len(device.call("dead?queue=dead")), 10)
    report.alarm(device, "throughout")


def budget(device: Device, report: Report) -> None:
    others = [f"week{number}" for number in range(5)]
    device.write(source(default=others, largest=["largest"]) + "".join(WINDOW % (name, "7d") for name in ("largest", *others)))
    device.start()
    for key, count in (("largest", 500), ("default", 490)):
        for plc in range(count):
            device.source.send(reading(plc, 20.5), key)
    seconds_until("the budget's first refusal", lambda: device.call("dead?queue=dead"))
    report_refusal(device, report, "largest", reading(500, 20.5))
    seconds_until("the budget's health alert", lambda: "shared memory budget" in json.dumps(device.call("health")), 1)
    report.alarm(device, "throughout")


def lists(device: Device, report: Report) -> None:
    tags = [f"t{number:03}" for number in range(20_001)]
    limits = [(*row, "text" if row[0] == "machine" else "x" * 150) for row in limit_rows(500)]  # 7.9 MiB
    cases = {
        "plcs.csv": ("  plcs: {readyMade: {modbus: {machines: plcs.csv, read: {t000: 40001}}}}\n", machine_rows(500), machine_rows(501)),
        "tags.csv": (
            f"  meter: {{readyMade: {{modbus: {{host: 127.0.0.1, port: {PLC_PORT}, read: tags.csv}}}}}}\n",
            tag_rows(tags[:-1]),
            tag_rows(tags),
        ),
        "limits.csv": (source(default=["limits"]) + LIMITS_RULE, limits, limits + limits[1:1_000]),
    }
    for name, (services, full, excess) in cases.items():
        device.write(services, {name: excess})
        result, seconds, _ = device.check()
        report.seconds(f"check reports a longer {name}", seconds, REFUSAL_SECONDS)
        message = next((line for line in result.stdout.splitlines() if f"{name}:" in line), "").replace(f"{device.folder}/", "")
        report.row("its message", message[:130], f"names {name}", is_met=name in message)
        device.write(services, {name: full})
        result, seconds, _ = device.check()
        report.row(f"check accepts the full {name}", f"{seconds:.1f} s", "exit code 0", is_met=result.returncode == 0)
    device.start()
    device.source.send(reading(499, 999, TAGS[1:]))
    seconds_until("the alarms of the last rows", lambda: raised_count(device) == len(TAGS) - 1)
    report.alarm(device, "throughout")


def alarms(device: Device, report: Report) -> None:
    pages = "".join(PAGE % (page, FIRST_PAGE_PORT + page, "source") for page in range(20))
    device.write(source(default=["limits"]) + LIMITS_RULE + "pages:\n" + pages, {"limits.csv": limit_rows(500)})
    device.start()
    for plc in range(500):
        device.source.send(reading(plc, 999, TAGS[1:19]))
    seconds_until("9,000 alarms", lambda: raised_count(device) == 9_000, 1)
    report.alarm(device, "while 9,000 alarms are raised")
    device.source.send(reading(0, 999, TAGS[1:21]))
    seconds = seconds_until("the shared alarm", lambda: "(further tags)" in json.dumps(device.call("board/alarms")))
    report.seconds("one alarm for the further tags", seconds, REFUSAL_SECONDS)
    device.open_screens([FIRST_PAGE_PORT] * 99 + [FIRST_PAGE_PORT + page for page in range(20)])
    for plc in range(STEADY_SECONDS):
        device.source.send(reading(plc, 998, TAGS[1:19]))
        time.sleep(1)
    report.alarm(device, "with 119 tabs on 20 pages")


def many_rules(device: Device, report: Report, count: int, *, is_chain: bool) -> None:
    """Each rule keeps a value in Redis, and adds to `n`. The edit makes the first rule add a million instead."""

    def services(first_step: int) -> str:
        names = [f"r{number}" for number in range(count)]
        targets = [*names[1:], "sink"] if is_chain else ["sink"] * count
        return source(default=names[:1] if is_chain else names) + "".join(
            f"  {name}: {{readyMade: {{compute: {{keep: {{n: 0}}, set: {{n: n + {first_step if name == 'r0' else 1}}}}}}},"
            f" nextService: {{default: [{{name: {target}}}]}}}}\n"
            for name, target in zip(names, targets, strict=True)
        )

    def send_and_await(kanban_count: int) -> None:
        expected = len(device.received) + kanban_count * (1 if is_chain else count)
        for number in range(kanban_count):
            device.source.send({"n": number})
        seconds_until("the outputs of all rules", lambda: len(device.received) >= expected, 0.05)

    def report_cost(what: str, start: float, before: tuple[float, float]) -> None:
        quarter = report.seconds_by_row.get((report.case.replace(str(count), str(count // 4)), what))
        report.seconds(what, time.monotonic() - start, quarter and 4 * quarter)
        aion, rabbitmq = device.processor_seconds()
        report.row("its processor time", f"all-in-one {aion - before[0]:.1f} s, RabbitMQ {rabbitmq - before[1]:.1f} s")

    def is_adopted() -> bool:
        send_and_await(1)
        return any(output["n"] >= 1_000_000 for output in device.received)

    device.write(services(1))
    result, seconds, processor_seconds = device.check()
    result.check_returncode()
    report.seconds("check", seconds, CHECK_SECONDS)
    report.seconds("its processor time", processor_seconds)
    start = time.monotonic()
    device.start()
    send_and_await(1)
    report_cost("first start, until all rules have sent", start, (0, 0))
    device.write(services(1_000_000))
    start, before = time.monotonic(), device.processor_seconds()
    device.call("file", "PUT", (device.folder / "services.yml").read_bytes())
    seconds_until("the edit", is_adopted, 0.5)
    report_cost("edit, until its first output", start, before)
    start = time.monotonic()
    send_and_await(10)
    report.seconds("a burst of 10 kanban", time.monotonic() - start)
    report.count("restarts of rules", device.log().count("will restart from its last saved state"), 0)
    report.alarm(device, "throughout")


def plcs(device: Device, report: Report, count: int, *, is_whole_plant: bool = False) -> None:
    windows = {"shift": "8h", "day": "1d", "week": "7d"} if is_whole_plant else {}
    targets = json.dumps([{"name": name} for name in ("limits", *windows)])
    services = f"  plcs: {{readyMade: {{modbus: {{machines: plcs.csv, read: tags.csv, deadband: 0}}}}, nextService: {{default: {targets}}}}}\n"
    services += LIMITS_RULE + "".join(WINDOW % window for window in windows.items())
    if is_whole_plant:
        services += source(default=["orders"]) + "  orders: {readyMade: {compute: {by: order, keep: {n: 0}}}}\n"
        services += "pages:\n" + PAGE % (0, FIRST_PAGE_PORT, "plcs")
    device.write(services, {"plcs.csv": machine_rows(count), "tags.csv": tag_rows(TAGS), "limits.csv": limit_rows(count)})
    plant, loop = TrippingPlant("AION", count), asyncio.new_event_loop()
    servers = [loop.run_until_complete(loop.create_server(functools.partial(Plc, plant, plc), host_of(plc), PLC_PORT)) for plc in range(count)]
    threading.Thread(target=loop.run_forever, daemon=True).start()
    try:
        device.start()
        seconds_until("a reading of each PLC", lambda: min(plant.reading_counts))
        report_steady(device, report, plant, f"with {count} PLCs")
        if is_whole_plant:
            disturb(device, report, plant)
    finally:
        for server in servers:
            loop.call_soon_threadsafe(server.close)


def report_steady(device: Device, report: Report, plant: Plant, when: str) -> None:
    before = sum(plant.reading_counts)
    time.sleep(STEADY_SECONDS)
    report.row(f"readings a second {when}", f"{(sum(plant.reading_counts) - before) / STEADY_SECONDS:.0f}")
    report.alarm(device, when)
    report.row("peak memory so far", f"{device.peak_mebibytes:.0f} MiB")


def disturb(device: Device, report: Report, plant: TrippingPlant) -> None:
    """Adds the screens, the trip and the dead letters to a running plant, and then restarts AION."""
    alarm_count = TRIPPED_TAGS * len(plant.reading_counts)
    device.open_screens([FIRST_PAGE_PORT] * 20)
    plant.is_tripped = True
    report.seconds(f"a trip, until {alarm_count:,} alarms are listed", seconds_until("the trip", lambda: raised_count(device) >= alarm_count, 1))
    report.alarm(device, "during the trip, with 20 screens")
    for number in range(5_000):
        device.source.send({"n": number})  # lacks the field `order`
    seconds_until("5,000 dead letters", lambda: device.call("board")["totals"]["dead"] >= 5_000, 1)
    report.alarm(device, "while 5,000 kanban fail")
    report_steady(device, report, plant, "with all that")
    report.seconds("restart, until AION is ready", device.restart())
    device.updated_screens.clear()
    report_steady(device, report, plant, "after the restart")
    report.seconds("until the status answers again", seconds_until("the status", lambda: device.call("board") and raised_count(device)))
    report.count("alarms after the restart", raised_count(device), alarm_count)
    report.count("dead letters after the restart", device.call("board")["totals"]["dead"], 5_000)
    report.count("screens with updates after the restart", len(device.updated_screens), 20)
