"""A simulated press that speaks SLMP on 127.0.0.1. docs/ready-made/mitsubishi.md lists its values."""

import contextlib
import socketserver
import struct

from readymade.simulation import press_values, simulate

DEVICES_PER_TYPE = 8_192
# The codes of the device types D and M in a frame.
D, M = 0xA8, 0x90
WORDS = {code: bytearray(2 * DEVICES_PER_TYPE) for code in (D, 0xB4, 0xAF)}  # D, W and R
# M, X, Y, L and B. Each bit is stored as its hexadecimal digit in a frame.
BITS = {code: bytearray(b"0" * DEVICES_PER_TYPE) for code in (M, 0x9C, 0x9D, 0x92, 0xA0)}
READ, WRITE = 0x0401, 0x1401
# End codes.
BEYOND_RANGE, NO_COMMAND, NO_DEVICE, WRONG_LENGTH = 0xC056, 0xC059, 0xC05C, 0xC061


def execute(request: bytes) -> tuple[int, bytes]:
    """Executes a request, and returns the end code and the response data."""
    _, command, bitwise, first, code, count = struct.unpack_from("<HHH3sBH", request)
    strokes, temperature = press_values()
    struct.pack_into("<If", WORDS[D], 0, strokes, temperature)
    BITS[M][:1] = b"%d" % (strokes % 2)
    if command not in (READ, WRITE) or bitwise > 1:
        return NO_COMMAND, b""
    if (memory := (BITS if bitwise else WORDS).get(code)) is None:
        return NO_DEVICE, b""
    start, size = (number * (1 if bitwise else 2) for number in (int.from_bytes(first, "little"), count))
    if len(data := bytes(memory[start : start + size])) < size:
        return BEYOND_RANGE, b""
    if command == READ:
        return 0, bytes.fromhex(data.decode() + "0" * (size % 2)) if bitwise else data
    if len(data := request[12:].hex().encode()[:size] if bitwise else request[12:]) != size:
        return WRONG_LENGTH, b""
    memory[start : start + size] = data
    return 0, b""


class Session(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(OSError, struct.error):
            while (head := self.rfile.read(9)).startswith(b"\x50\0"):
                request = self.rfile.read(int.from_bytes(head[7:], "little"))
                end_code, data = execute(request)
                # An error response repeats the request's routing fields, command and subcommand.
                body = struct.pack("<H", end_code) + (head[2:7] + request[2:6] if end_code else data)
                self.wfile.write(b"\xd0\0" + head[2:7] + struct.pack("<H", len(body)) + body)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True


if __name__ == "__main__":
    simulate("SLMP", 5010, lambda port: Server(("127.0.0.1", port), Session).serve_forever())
