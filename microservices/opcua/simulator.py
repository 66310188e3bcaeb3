"""A simulated press that speaks OPC UA on 127.0.0.1. docs/ready-made/machines.md lists its values."""

import asyncio
import logging
from datetime import timedelta

from asyncua import Server, ua
from readymade.simulation import TICK, press, simulate

HISTORY = timedelta(hours=1)


async def serve(port: int) -> None:
    logging.getLogger("asyncua").setLevel(logging.CRITICAL)
    server = Server()
    await server.init()
    server.set_endpoint(f"opc.tcp://127.0.0.1:{port}")
    server.set_security_policy([ua.SecurityPolicyType.NoSecurity])
    space = await server.register_namespace("urn:aion:press")
    machine = await server.nodes.objects.add_object(space, "Press")
    kinds = ua.VariantType
    first = {"Count": (0, kinds.UInt32), "Temperature": (60.0, kinds.Float), "Speed": (0, kinds.Int16), "Running": (False, kinds.Boolean)}
    count, temperature, *writable = [await machine.add_variable(ua.NodeId(name, space), name, *value) for name, value in first.items()]
    for node in writable:
        await node.set_writable()
    async with server:
        await server.historize_node_data_change([count, temperature], HISTORY)
        while True:
            strokes, degrees = press()
            await count.write_value(strokes, kinds.UInt32)
            await temperature.write_value(degrees, kinds.Float)
            await asyncio.sleep(TICK)


if __name__ == "__main__":
    simulate("OPC UA", 4840, lambda port: asyncio.run(serve(port)))
