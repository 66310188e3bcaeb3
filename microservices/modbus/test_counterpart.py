"""Simulates Modbus units on one wire, using libmodbus. The wire ends in a pseudo-terminal or a TCP port, and can imitate real faults.

This module has no tests of its own: test_wire.py uses it. A unit is a Modbus server (slave).
"""

import contextlib
import ctypes
import ctypes.util
import os
import select
import socket
import termios
import threading
import time
import tty

import pytest

REGISTERS = 1_000


class Mapping(ctypes.Structure):
    """The struct modbus_mapping_t of libmodbus: the four data tables of one unit."""

    _fields_ = [("sizes", ctypes.c_int * 8), *((name, ctypes.POINTER(kind)) for name, kind in [
        ("coil", ctypes.c_uint8), ("discrete", ctypes.c_uint8), ("input", ctypes.c_uint16), ("holding", ctypes.c_uint16)
    ])]  # fmt: skip


class Wire:
    """A wire with the given units. Holding register 0 of each unit contains the unit id, and every other one contains its own address."""

    def __init__(self, units, rtu=True):
        library = ctypes.util.find_library("modbus") or pytest.skip("left out: there is no libmodbus (sudo apt-get install libmodbus5)")
        self._c = c = ctypes.CDLL(library)
        c.modbus_new_rtu.restype = c.modbus_new_tcp.restype = ctypes.c_void_p
        c.modbus_mapping_new.restype = ctypes.POINTER(Mapping)
        self._context = ctypes.c_void_p(c.modbus_new_rtu(b"unused", 9600, ord("N"), 8, 1) if rtu else c.modbus_new_tcp(b"127.0.0.1", 0))
        self._outer, self._inner = socket.socketpair()
        c.modbus_set_socket(self._context, self._inner.fileno())
        # The offset of the unit id in a frame.
        self._unit_at = 0 if rtu else 6
        self._stop = threading.Event()
        self._thread = None
        self.memory = {unit: c.modbus_mapping_new(*[REGISTERS] * 4).contents for unit in units}
        for unit, memory in self.memory.items():
            for address in range(REGISTERS):
                memory.holding[address] = address or unit
        self.requests = []
        """The unit id, function code, address and count of each request so far."""
        # Tests set the following attributes to inject faults. `ignores` selects the requests that get no response, and `delay` is in seconds.
        self.ignores = lambda unit, function, address, count: False
        self.delay = lambda unit, function, address, count: 0
        self.echo = False
        self.baud = termios.B9600
        self.closes_after_answer = False
        # Whether to close the connection instead of ignoring a request.
        self.closes_for_silence = False
        self.connections = 0

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.unplug()

    def plug(self, path):
        """Creates a serial port at this path."""
        master_end, serial_end = os.openpty()
        tty.setraw(serial_end)
        os.symlink(os.ttyname(serial_end), path)

        def serve():
            self._serve(master_end, lambda: termios.tcgetattr(serial_end)[4] == self.baud)
            os.unlink(path)
            os.close(serial_end)
            os.close(master_end)

        self._start(serve)
        return str(path)

    def listen(self):
        """Starts a gateway that accepts one connection at a time, and returns its port."""
        listener = socket.create_server(("127.0.0.1", 0))

        def serve():
            with listener:
                while self._readable(listener):
                    with listener.accept()[0] as connection, contextlib.suppress(OSError):
                        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                        self.connections += 1
                        self._serve(connection.fileno(), lambda: True)

        self._start(serve)
        return listener.getsockname()[1]

    def unplug(self):
        self._stop.set()
        if self._thread:
            self._thread.join()

    def _start(self, serve):
        self._stop.clear()
        self._thread = threading.Thread(target=serve, daemon=True)
        self._thread.start()

    def _readable(self, source):
        while not self._stop.is_set():
            if select.select([source], [], [], 0.02)[0]:
                return True
        return False

    def _serve(self, descriptor, same_baud):
        # 260 bytes is the largest Modbus frame.
        while self._readable(descriptor) and (frame := os.read(descriptor, 260)):
            unit, function, *fields = frame[self._unit_at : self._unit_at + 6]
            request = (unit, function, int.from_bytes(fields[:2]), int.from_bytes(fields[2:]))
            self.requests.append(request)
            if self.echo:
                os.write(descriptor, frame)
            if unit not in self.memory or self.ignores(*request):
                if self.closes_for_silence:
                    return
                continue
            answer = self._answer(unit, frame)
            time.sleep(self.delay(*request))
            # Sends the response in two pieces, as USB adapters do.
            for piece in (answer[:3], answer[3:]):
                # A wrong baud rate garbles the bytes.
                os.write(descriptor, piece if same_baud() else bytes(byte << 1 & 0xFE | 0x80 for byte in piece))
            if self.closes_after_answer:
                return

    def _answer(self, unit, frame):
        received = ctypes.create_string_buffer(260)
        self._c.modbus_set_slave(self._context, unit)
        self._outer.sendall(frame)
        length = self._c.modbus_receive(self._context, received)
        assert length > 0, f"libmodbus refuses {frame.hex()}"
        self._c.modbus_reply(self._context, received, length, ctypes.byref(self.memory[unit]))
        return self._outer.recv(260)
