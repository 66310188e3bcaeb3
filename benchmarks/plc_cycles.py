"""The measurements of `benchmarks/ready-made plc-cycles`, on an AION that runs. Arguments: seconds for each PLC, the base of AION's ports."""

from ready_made import HOST, MQTT, PORTS, SECONDS, VALUES, apply, received, resident, server

EVERY = 100  # milliseconds
PLCS: dict[str, dict[str, object]] = {
    "mitsubishi": {"series": "Q", "read": {f"v{n}": f"D{2 * n + 2} REAL" for n in range(VALUES)}},
    "logix": {"read": {f"v{n}": f"Values[{n}]" for n in range(VALUES)}},
}

if __name__ == "__main__":
    print(
        f"| {VALUES} values every {EVERY} ms, to MQTT | cycles, of {SECONDS * 1000 / EVERY:.0f} | longest pause there, ms | memory, MiB |\n|---|---|---|---|"
    )
    with server("mqtt"):
        for name, own in PLCS.items():
            with server(name):
                settings = {"host": HOST, "port": PORTS[name], "every": EVERY} | own
                source = {"readyMade": {name: settings}, "nextService": {"default": [{"name": f"{name}-out"}]}}
                rate, pause = received(name, {name: source, f"{name}-out": {"readyMade": {"mqtt": MQTT | {"publish": name}}}})
                print(f"| `{name}` | {rate * SECONDS / VALUES:.0f} | {pause * 1000:.0f} | {resident(name):.0f} |", flush=True)
                apply({})
