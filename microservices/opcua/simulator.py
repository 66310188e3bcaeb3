"""A simulated press that speaks OPC UA on 127.0.0.1. docs/ready-made/machines.md lists its values."""

import asyncio
import logging
from datetime import timedelta

from asyncua import Server, ua
from readymade.simulation import TICK_SECONDS, press_values, simulate

HISTORY_PERIOD = timedelta(hours=1)


async def serve(port: int) -> None:
    logging.getLogger("asyncua").setLevel(logging.CRITICAL)
    server = Server()
    await server.init()
    server.set_endpoint(f"opc.tcp://127.0.0.1:{port}")
    server.set_security_policy([ua.SecurityPolicyType.NoSecurity])
    namespace = await server.register_namespace("urn:aion:press")
    machine = await server.nodes.objects.add_object(namespace, "Press")
    types = ua.VariantType
    initial_values = {"Count": (0, types.UInt32), "Temperature": (60.0, types.Float), "Speed": (0, types.Int16), "Running": (False, types.Boolean)}
    count, temperature, *writable = [await machine.add_variable(ua.NodeId(name, namespace), name, *value) for name, value in initial_values.items()]
    for node in writable:
        await node.set_writable()
    async with server:
        await server.historize_node_data_change([count, temperature], HISTORY_PERIOD)
        while True:
            strokes, degrees = press_values()
            await count.write_value(strokes, types.UInt32)
            await temperature.write_value(degrees, types.Float)
            await asyncio.sleep(TICK_SECONDS)


if __name__ == "__main__":
    simulate("OPC UA", 4840, lambda port: asyncio.run(serve(port)))
