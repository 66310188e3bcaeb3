"""Translates the addresses of Kepware's driver "Siemens TCP/IP Ethernet", such as DB1,INT2. Performs no I/O."""

import re

from readymade.values import ValueRefusedError

DEFAULT_CAPACITY = 210  # the capacity of a STRING without a length, as in the driver's manual
SHORT_NAMES = {"": "X", "B": "BYTE", "C": "CHAR", "W": "WORD", "I": "INT", "D": "DWORD", "DI": "DINT", "T": "TIME"}
SIZES = {"X": 1, "BYTE": 1, "CHAR": 1, "WORD": 2, "INT": 2, "DWORD": 4, "DINT": 4, "REAL": 4, "TIME": 4, "DT": 8, "LREAL": 8, "LINT": 8, "LWORD": 8}
_ADDRESS = re.compile(r"(?:(DB\d+)[.,](?:DB)?|([IEQAMVF]))([A-Z]*)(\d{1,6})(?:\.(\d{1,3}))?(?:\[(\d{1,4})\])?")


def translate(address: str, row_type: str) -> str | None:
    """Converts a Kepware address to the syntax of `read`. Returns None if it is not in Kepware's syntax. Raises ValueRefusedError.

    `row_type` is the IEC name of the row's type, or empty.
    """
    if not (match := _ADDRESS.fullmatch(address)):
        return None
    # `dot_suffix` is the number after the dot: a bit position, or the length of a string. `count` is an array's length.
    block, memory, name, byte, dot_suffix, count = match.groups()
    area, name, length = f"{block}.DB" if block else memory.replace("F", "M"), SHORT_NAMES.get(name, name), f"[{count}]" if count else ""
    if name == "STRING" and not count:
        return f"{area}B{byte} STRING[{dot_suffix or DEFAULT_CAPACITY}]"
    if name not in SIZES:
        raise ValueRefusedError(f"AION does not support the data type of '{address}'")
    size, is_string = SIZES[name], row_type.startswith("STRING")
    if is_string and dot_suffix and not count and name in ("BYTE", "CHAR"):
        return f"{area}B{byte} CHAR[{dot_suffix}]"
    if dot_suffix or (name == "X" and count):
        if (bit := int(dot_suffix or 0)) >= 8 * size or (count and size > 1):
            raise ValueRefusedError(f"'{address}' names a bit that its type does not have")
        # An S7 stores the most significant byte first, so bit 0 of a word is in its last byte.
        return f"{area}X{int(byte) + size - 1 - bit // 8}.{bit % 8} {row_type or 'BOOL'}{length}"
    # Kepware may list a TIME or DT as a string, so use the address's type for those. Its Char is a signed number, and becomes SINT below.
    row_type = name if not row_type or (is_string and name in ("TIME", "DT")) else row_type
    width = "X" if name == "X" else {2: "W", 4: "D"}.get(size, "B")
    return f"{area}{width}{byte} {'SINT' if row_type == 'CHAR' else row_type}{length}"
