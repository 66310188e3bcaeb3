"""files.py WORK FIRST_PORT PLCS NODE_RED: writes equivalent configurations for AION and Node-RED into WORK, for benchmarks/plant.

Both systems poll PLCS simulated PLCs, check each tag (value) against its alarm limits, and store the changes in PostgreSQL.
NODE_RED is the folder in which Node-RED is installed.
"""

import json
import sys
from collections.abc import Mapping
from pathlib import Path

TAGS = [f"t{number:03}" for number in range(100)]
# Offsets from the first port. Node-RED sends its alarms over UDP to the port at ALARM_OFFSET. AION's PLCs start at FIRST_PLC_OFFSET, and
# Node-RED's PLCs follow them.
DATABASE_OFFSET, ALARM_OFFSET, NODE_RED_OFFSET, SILENT_PLC_OFFSET, FIRST_PLC_OFFSET = 100, 101, 102, 103, 200

SERVICES_YML = """\
microservices:
  plcs:
    readyMade: {modbus: {machines: plcs.csv, read: tags.csv, deadband: 0}}
    nextService: {default: [{name: limits}, {name: history}]}
  limits:
    readyMade: {alarm: {limits: limits.csv}}
    nextService: {raised: [{name: staff}], cleared: []}
  staff: {startup: yes, always: yes}   # played by the benchmark
  history:
    readyMade:
      sql: {url: "postgresql://127.0.0.1:%d/postgres", username: postgres, table: aion, perTag: yes, columns: {plc: "{machine.name}"}}
"""
# The JavaScript of the three kinds of function node in the Node-RED flow.
READ_SCRIPT = """
let client = context.get("client");
if (!client) {
    context.set("client", client = new (global.get("Modbus"))());
    client.setTimeout(1000);
    await client.connectTCP("127.0.0.1", {port: %d});
}
return client.readHoldingRegisters(0, 100).then(answer => ({topic: "%s", payload: answer.data}), () => null);
"""
INSERT_SCRIPT = 'await context.get("pool").query("INSERT INTO node_red SELECT $1, $2, unnest($3::text[]), unnest($4::float8[])", msg.params);'
# Outputs the new alarms, and the changed tags for the database. Once a minute, it outputs all tags.
CHECK_SCRIPT = """
const now = Date.now(), plc = context.get(msg.topic) ?? {sent: [], raised: [], fullAt: 0}, full = now >= plc.fullAt;
const limits = context.get("limits")[msg.topic], tags = [], values = [], alarms = [];
if (full) plc.fullAt = now + 60000;
msg.payload.forEach((value, n) => {
    if (!full && value === plc.sent[n]) return;
    const [tag, low, high] = limits[n], beyond = value < low || value > high;
    if (beyond && !plc.raised[n]) alarms.push({payload: msg.topic});
    plc.sent[n] = value, plc.raised[n] = beyond;
    tags.push(tag), values.push(value);
});
context.set(msg.topic, plc);
return [alarms, {params: [new Date(now), msg.topic, tags, values]}];
"""


def node_red_flows(first_port: int, plc_count: int) -> list[dict[str, object]]:
    """Returns the Node-RED flow: one reader per PLC, one function for changes and limits, and one INSERT per reading."""
    limits = {plc: [(tag, *limits_of(tag)) for tag in TAGS] for plc in range(plc_count)}
    login = {"host": "127.0.0.1", "port": first_port + DATABASE_OFFSET, "database": "postgres", "user": "postgres", "max": 2}
    pool = f"context.set('pool', new (global.get('pg').Pool)({json.dumps(login)}));"
    ports = ports_of(first_port, plc_count, plc_count)
    nodes: list[Mapping[str, object]] = [
        {"id": "second", "type": "inject", "repeat": "1", "wires": [[f"plc{plc}" for plc in ports]]},
        *({"id": f"plc{plc}", "func": READ_SCRIPT % (port, plc), "wires": [["judge"]]} for plc, port in ports.items()),
        {"id": "judge", "initialize": f"context.set('limits', {json.dumps(limits)});", "func": CHECK_SCRIPT, "wires": [["raised"], ["history"]]},
        {"id": "raised", "type": "udp out", "addr": "127.0.0.1", "port": first_port + ALARM_OFFSET, "multicast": "false"},
        {"id": "history", "initialize": pool, "func": INSERT_SCRIPT},
    ]
    return [{"id": "plant", "type": "tab"}, *({"type": "function", "z": "plant", "x": 0, "y": 0, "wires": [], **node} for node in nodes)]


def ports_of(first_port: int, plc_count: int, offset: int = 0) -> dict[str, int]:
    """Returns the port of each PLC by its name. If there are several PLCs, it adds one called "silent", which never answers."""
    return {str(plc): first_port + FIRST_PLC_OFFSET + offset + plc for plc in range(plc_count)} | (
        {"silent": first_port + SILENT_PLC_OFFSET} if plc_count > 1 else {}
    )


def limits_of(tag: str) -> tuple[int, int]:
    """Returns a tag's alarm limits. The first tag is a counter of readings, so its limits are never reached."""
    return (0, 70_000) if tag == TAGS[0] else (50, 800)


def main(work: Path, first_port: int, plc_count: int, node_red: str) -> None:
    tables: dict[str, list[tuple[object, ...]]] = {
        "plcs.csv": [("name", "host", "port"), *((plc, "127.0.0.1", port) for plc, port in ports_of(first_port, plc_count).items())],
        "tags.csv": [("name", "address"), *((tag, 40_001 + number) for number, tag in enumerate(TAGS))],
        "limits.csv": [("machine", "tag", "low", "high"), *((plc, tag, *limits_of(tag)) for plc in range(plc_count) for tag in TAGS)],
    }
    for name, rows in tables.items():
        (work / "aion" / name).write_text("".join(",".join(map(str, row)) + "\n" for row in rows))
    (work / "aion/services.yml").write_text(SERVICES_YML % (first_port + DATABASE_OFFSET))
    settings = {"uiHost": "127.0.0.1", "uiPort": first_port + NODE_RED_OFFSET, "flowFile": "flows.json", "telemetry": {"enabled": False}}
    libraries = f"{{Modbus: require('{node_red}/node_modules/modbus-serial'), pg: require('{node_red}/node_modules/pg')}}"
    (work / "node-red/settings.js").write_text(f"module.exports = {{...{json.dumps(settings)}, functionGlobalContext: {libraries}}};\n")
    (work / "node-red/flows.json").write_text(json.dumps(node_red_flows(first_port, plc_count)))


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]), sys.argv[4])
