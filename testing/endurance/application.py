"""Generates the services.yml of the application under test, for each of its versions.

inlet ─┬─ convert ─┬─ short ── long     two windows
       │           ├─ hot, spare        alarms; `hot` also sends mail
       │           ├─ orders            joins the last order to each reading
       │           ├─ commands ── plc
       │           ├─ lists ── each ── pairs    two splits
       │           └─ archive           from the first `fill` on. It gives `convert` a group of its own
       ├─ tally ── lookup ── ledger     a handler with state, and a request for each of its counts
       │        └─ probe ── sink        changes its kind, its settings and its receiver in one edit
       ├─ loaded ── spread ─┬─ slow     from the first `overload` on. A receiver that can't keep up
       │                    └─ witness  shows which edit is in effect
       └─ a second device

meters ─┬─ history                      readings of many machines, in batches
        └─ sums ── summed               a window

All outputs downstream of the inlet become rows of one table, except those for the PLC, the archive and `slow`.
"""

import json
import secrets
from dataclasses import dataclass
from typing import Any

from model import MAX_AGE

# The differences from the first version, such as {"short.every": "5s"}.
Version = dict[str, Any]

# An inlet that other machines can reach needs a token.
TOKEN = secrets.token_hex(16)

RULES = ("convert", "short", "long", "hot", "orders", "commands")
# The possible values of each setting. The first version uses the first value.
SETTINGS: dict[str, list[Any]] = {
    "short.every": ["2s", "3s", "5s"],
    "short.wait": ["1s", "4s"],
    "short.empty": [False, True],
    "long.every": ["30s", "10s", "45s"],
    "long.wait": ["1s", "5s"],
    "hot.when": ["bar > 100", "bar >= 150"],
    "hot.for": ["0s", "1s", "2s"],
    "hot.clearAfter": ["0s", "1s"],
    "hot.priority": ["normal", "high"],
    "hot.text": ["hot", "hot at {bar} bar"],
    "convert.set": [{"bar": "raw / 10"}, {"bar": "raw * 0.1", "unit": "'bar'"}],
    "orders.keep": [{"order": None}, {"order": None, "recipe": "none"}],
}
# Settings that the first version lacks, or has with fewer fields. A second simulated user applies them, and rolls them back.
EXTRAS: dict[str, dict[str, Any]] = {
    "short.counter": {"fields": {"n": ["list", "increase"], "state": ["seconds"], "raw": ["max"]}, "counterBits": {"n": 32}},
    "short.soFar": {"soFar": "1s"},
    "long.soFar": {"soFar": "3s"},
    "long.cron": {"every": None, "cron": "* * * * *"},
    "long.by": {"by": None},
    "hot.until": {"until": "bar < 80"},
    "convert.where": {"where": "raw > 0"},
    "convert.key": {"key": "state"},
    "convert.keep": {"by": "machine", "keep": {"raw": 0}},
}
# Kinds of change, each with its keys and their values.
CHANGES: dict[str, dict[str, list[Any]]] = {
    "setting": SETTINGS,
    "rule": {f"{role}.behind": [False, True] for role in ("convert", "short", "long", "hot", "tally")} | {"spare.removed": [False, True]},
    "edge": {"spare.unlinked": [False, True], "short.direct": [False, True], "orders.direct": [False, True]},
    "rename": {f"{role}.name": [role, f"{role}-b", f"{role}-c"] for role in (*RULES, "tally")},
    "scale": {f"{role}.scale": [1, 2] for role in (*RULES, "tally")},
    "queue": {f"{role}.fast": [False, True] for role in (*RULES, "tally", "rows")},
}


@dataclass(frozen=True)
class Ports:
    """The ports of the application's inlet, and of the remote systems at `host`."""

    host: str
    inlet: int
    mail: int
    plc: int
    link: int
    lookup: int
    meters: int
    slow: int


def name(version: Version, role: str) -> str:
    return str(version.get(f"{role}.name", role))


def changed(version: Version, key: str, value: object) -> Version:
    role, what = key.split(".")
    return version | {key: value} | ({f"{role}.renamedFrom": name(version, role)} if what == "name" else {})


def services_yml(version: Version, ports: Ports, handler: dict[str, Any]) -> str:
    """Returns the services.yml of a version. `handler` has the keys that start tally on this kind of device."""
    services = {role: {"readyMade": ready_made} for role, ready_made in ready_mades(version, ports).items()} | {"tally": dict(handler)}
    services |= probe(version, handler) | slow_branch(version, ports)
    for key, extra in EXTRAS.items():
        if version.get(key):
            rule = services[key.split(".")[0]]["readyMade"]
            rule |= {kind: {setting: value for setting, value in (its | extra).items() if value is not None} for kind, its in rule.items()}
    edges = edges_of(version)
    services |= {role: {"readyMade": {"compute": {"where": "1 = 1"}}} for role in edges if role.startswith("before-")}
    if version.get("spare.removed"):
        del services["spare"]
    if not version.get("convert.archive"):
        del services["archive"]
    for role, service in services.items():
        service |= {key: version[f"{role}.{key}"] for key in ("scale", "fast", "renamedFrom") if f"{role}.{key}" in version}
        if role in edges:
            service["nextService"] = {"default": [{"name": name(version, to)} for to in edges[role] if to in services]}
        if version.get(f"{role}.soFar"):
            service["nextService"]["soFar"] = []
    services["inlet"]["nextService"]["default"].append({"name": "copies", "device": "far"})
    if "loaded" in services:
        services["inlet"]["nextService"]["default"].append({"name": "loaded"})
    services["hot"]["nextService"] |= {key: [{"name": "rows"}] for key in ("seen", "shelved", "unshelved")}
    lines = ["deviceName: near", f"devices: {{far: {{addr: {ports.host}, aionPort: {ports.link}}}}}", "microservices:"]
    return "\n".join([*lines, *(f"  {name(version, role)}: {json.dumps(service)}" for role, service in services.items()), ""])


def probe(version: Version, handler: dict[str, Any]) -> dict[str, dict[str, Any]]:
    """Returns the probe and its receiver. Each marks its outputs with the number of the edit that defined it."""
    edit = version.get("probe.edit", 0)
    kinds = {
        "rule": {"readyMade": {"compute": {"set": {"edit": str(edit)}}}},
        "program": handler | {"env": {"EDIT": str(edit)}},
        "asleep": handler | {"always": False, "startup": False, "interval": 3_600_000},
    }
    # `rows` is a program, so the outputs of the probe go through RabbitMQ even while it is a rule.
    return {
        "probe": kinds[version.get("probe.kind", "rule")] | {"nextService": {"default": [{"name": f"sink-{edit}"}, {"name": "rows"}]}},
        f"sink-{edit}": {"readyMade": {"compute": {"set": {"sink": str(edit)}}}, "nextService": {"default": [{"name": "rows"}]}},
    }


def slow_branch(version: Version, ports: Ports) -> dict[str, dict[str, Any]]:
    """Returns the branch with the slow receiver. Each edit changes `spread`, and gives it a new witness."""
    if not (edit := version.get("spread.edit")):
        return {}
    witness = f"witness-{edit}"
    receivers = [{"name": name(version, "slow")}, {"name": witness}]
    return {
        "loaded": {"readyMade": {"compute": {"where": "$exists(loads)"}}, "nextService": {"default": [{"name": "spread"}]}},
        "spread": {"readyMade": {"compute": {"split": "loads", "set": {"spread": str(edit)}}}, "nextService": {"default": receivers}},
        "slow": {"readyMade": {"webhook": {"url": f"http://{ports.host}:{ports.slow}/"}}},
        witness: {"readyMade": {"compute": {"where": "loads < 0", "set": {"witness": str(edit)}}}, "nextService": {"default": [{"name": "rows"}]}},
    }


def edges_of(version: Version) -> dict[str, list[str]]:
    edges = {"inlet": ["convert", "tally"], "convert": ["hot", "commands"], "commands": ["plc"], "short": ["long", "rows"], "hot": ["rows", "mail"]}
    edges |= {role: ["rows"] for role in ("long", "spare", "orders", "pairs")} | {"lists": ["each"], "each": ["pairs"]}
    edges |= {"meters": ["history", "sums"], "history": [], "sums": ["summed"]}
    edges["convert"] += ["lists", "archive"]
    edges |= {"tally": ["rows", "lookup", "probe"], "lookup": [], "ledger": ["rows"]}
    edges["tally" if version.get("ledger.direct") else "lookup"].append("ledger")
    for role in ("short", "orders"):
        edges["inlet" if version.get(f"{role}.direct") else "convert"].append(role)
    if not version.get("spare.unlinked"):
        edges["convert"].append("spare")
    behind = [role for role in edges if version.get(f"{role}.behind")]
    edges = {role: [f"before-{to}" if to in behind else to for to in targets] for role, targets in edges.items()}
    return edges | {f"before-{role}": [role] for role in behind}


def ready_mades(version: Version, ports: Ports) -> dict[str, dict[str, Any]]:
    def settings(role: str) -> dict[str, Any]:
        return {key.split(".")[1]: version.get(key, values[0]) for key, values in SETTINGS.items() if key.startswith(role + ".")}

    mail = {"from": "aion@example.com", "to": ["shift@example.com"], "subject": "{machine} {alarm.state} {alarm.since}", "text": "{alarm.text}"}
    meters = {f"meter-{unit}": {"host": ports.host, "port": ports.meters, "unit": unit} for unit in range(1, 13)}
    return {
        "inlet": {"webhook": {"listen": ports.inlet, "token": TOKEN, "address": "127.0.0.1" if ports.host == "127.0.0.1" else "0.0.0.0"}},
        "convert": {"compute": settings("convert")},
        "short": {"window": {"by": "machine", "fields": {"n": ["list"], "state": ["seconds"]}} | settings("short")},
        "long": {"window": {"by": "machine", "fields": {"n": ["list"]}} | settings("long")},
        "hot": {"alarm": {"by": "machine"} | settings("hot")},
        "spare": {"alarm": {"by": "machine", "when": "bar > 100", "text": "spare"}},
        "orders": {"compute": {"by": "machine", "set": {"joined": "true", "samples": "0"}} | settings("orders")},
        "commands": {"compute": {"where": "command"}},
        "lists": {"compute": {"where": "$exists(parts)"}},
        "each": {"compute": {"split": "parts"}},
        "pairs": {"compute": {"split": "sizes"}},
        "lookup": {"webhook": {"url": f"http://{ports.host}:{ports.lookup}/", "method": "PUT", "answer": True}},
        "ledger": {"compute": {"set": {"booked": "true"}}},
        "archive": {"sql": {"url": "sqlite:rows.db", "table": "outputs", "columns": {"metadata": "{n}"}}},
        "plc": {"modbus": {"host": ports.host, "port": ports.plc, "maxAge": MAX_AGE, "write": {"n": "40001 DINT"}}},
        "mail": {"mail": {"host": ports.host, "port": ports.mail, "security": "none"} | mail},
        "meters": {"modbus": {"machines": meters, "read": {"n": "40001 DINT"}, "every": "1s", "timeout": "60s"}},
        "history": {"sql": {"url": "sqlite:rows.db", "table": "outputs", "columns": {"metadata": "{n}", "machine": "{machine.name}"}}},
        "sums": {"window": {"by": "machine.name", "every": "10s", "fields": {"n": ["list"]}}},
        "summed": {"sql": {"url": "sqlite:rows.db", "table": "outputs"}},
        "rows": {"sql": {"url": "sqlite:rows.db", "table": "outputs"}},
    }


FAR = """deviceName: far
microservices:
  copies: {readyMade: {sql: {url: "sqlite:rows.db", table: outputs, columns: {metadata: "{n}"}}}}
"""
