"""Runs generated lists through `aionctl check` and through the connector, which each have their own reader, and compares every row.

AION_SEED repeats a run, and AION_LISTS sets the number of lists.
"""

import csv
import io
import json
import os
import random
import re
import subprocess
from pathlib import Path

import pytest
from readymade import tags
from readymade.machine_list import machines_of
from readymade.schema import schema_of
from tag_list import address_parser

AIONCTL = Path(__file__).parents[2] / "scripts" / "aionctl"
SCHEMA = schema_of(__file__)
# The characters that a list may have in each encoding.
NAMES = {
    "western": ["Kühlwasser", "Öldruck", "température", "Größe", "débit"],
    "japanese": ["温度", "圧力", "ポンプ運転", "流量", "モータ電流"],
    "ascii": ["heat", "flow", "Tank level", "oil_bar", "Signal", "count", "speed"],
}
ENCODINGS = {
    "western": ["utf-8", "utf-8-sig", "utf-16", "utf-16-be", "cp1252"],
    "japanese": ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp932"],
    "ascii": ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"],
}
# For each column: its key in `columns`, built-in headers, a header that AION does not know, and valid or invalid cells.
TAG_COLUMNS = [
    ("tag", ["Name", "Tag name", "SYMBOL"], "Point", []),
    ("address", ["Address", "Register", "Adresse"], "Reg", ["400{n}1", "300{n}1", "40 0{n}1", "holding {n}", "", "nowhere"]),
    ("type", ["Type", "Data type", "Datentyp"], "Kind", ["INT", "REAL", "float32", "UINT16", "", "analog"]),
    ("factor", ["Factor", "Multiplier"], "Times", ["0.1", "10", "0,5", ""]),
    ("unit", ["Unit", "Einheit"], "EU", ["bar", "m3/h", "l; wet", ""]),
]
MACHINE_COLUMNS = [
    ("machine", ["Name", "Machine", "Device name"], "Line", []),
    ("host", ["Host", "IP address"], "Node", ["10.0.0.{n}", "10.0.1.{n}", "plc-{n}", "plc{n}.hall", "", "10.0.0.{n}:502"]),
    ("port", ["Port", "TCP port"], "Socket", ["502", "5020", "502.0", "", "70000"]),
    ("unitId", ["Unit id", "Slave"], "Drop", ["1", "17", "", "x"]),
]


def generate_table(rng, all_columns, script):
    """Returns the rows of a list, and its setting `columns`."""
    columns = all_columns[:2] + [column for column in all_columns[2:] if rng.random() < 0.7]
    rng.shuffle(columns)
    style = rng.choice(["built-in", "built-in", "mapped headers", "numbers", "numbers and a header"])
    mapped = [column for column in columns if style != "built-in" and (column in all_columns[:2] or rng.random() < 0.5)]
    header = [column[2] if column in mapped and (style == "mapped headers" or rng.random() < 0.5) else rng.choice(column[1]) for column in columns]
    mapping = {column[0]: column[2] if style == "mapped headers" else str(columns.index(column) + 1) for column in mapped}
    rows = [
        [rng.choice(cells).format(n=n) if cells else f"{rng.choice(NAMES[script])}{rng.choice(['', f' {n}', f'_{n}'])}" for *_, cells in columns]
        for n in range(1, rng.randint(2, 9))
    ]
    has_header = style != "numbers"
    for extra in ([], [""] * len(columns), ["# checked in May"], header if has_header else []):
        if rng.random() < 0.2:
            rows.insert(rng.randint(0, len(rows)), extra)
    title = rng.choice([[], [], [["Hall 2"]], [["Hall 2"], []]])
    return ([*title, header, *rows] if has_header else rows), mapping


def generate_list(rng, all_columns):
    """Returns the bytes of a list as a person or a spreadsheet may save it, and its setting `columns`."""
    script = rng.choice(list(NAMES))
    rows, mapping = generate_table(rng, all_columns, script)
    delimiter, line_end, text = rng.choice(",;\t|"), rng.choice(["\n", "\r\n", "\r"]), io.StringIO()
    if rng.random() < 0.1:
        text.write(f"sep={delimiter}{line_end}")
    padded = [[f" {cell} " if cell and rng.random() < 0.1 else cell for cell in row] for row in rows]
    csv.writer(text, delimiter=delimiter, lineterminator=line_end, quoting=rng.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])).writerows(padded)
    return text.getvalue().removesuffix(rng.choice(["", line_end])).encode(rng.choice(ENCODINGS[script])), mapping


def connector_tags(file, mapping):
    """Returns the cells of each tag that the connector reads, as `check --rows` describes them."""
    accepted = {}

    def dialect(rows):
        address_of = address_parser({}, rows)

        def record(row):
            address = address_of(row)
            cells = ", ".join(f"{key} {cell}" for key, cell in sorted(row.items()) if cell and key != "name")
            accepted.setdefault((tags.field_name(row["name"]), address), f"{row['name']}: {cells}")
            return address

        return record

    return [accepted[tag] for tag in tags.addresses_to_read(str(file), SCHEMA, dialect, mapping).items()]


def connector_machines(file, mapping):
    """Returns each machine that the connector reads, as `check --rows` describes it."""
    machines = machines_of({"machines": str(file), "columns": mapping}, SCHEMA)
    return [f"{name}: " + ", ".join(f"{key} {own[key]}" for key in ("host", "port", "unit") if key in own) for name, own in machines.items()]


def checked_rows(output, file):
    """Returns the rows that `check --rows` accepts."""
    faulty = set(re.findall(rf"{file.name}:(\d+): error", output))
    rows = re.findall(rf"{file.name}:(\d+): (?!ignored|warning|error)(.*)", output)
    return [re.sub(r"(port \d+)\.0", r"\1", row) for line, row in rows if line not in faulty]


@pytest.mark.parametrize(("key", "all_columns", "read"), [("read", TAG_COLUMNS, connector_tags), ("machines", MACHINE_COLUMNS, connector_machines)])
def test_check_and_the_connector_read_the_same_rows(tmp_path, key, all_columns, read):
    seed = int(os.environ.get("AION_SEED", random.SystemRandom().randrange(2**32)))
    rng, lists, services = random.Random(seed), {}, {}
    for number in range(int(os.environ.get("AION_LISTS", "200"))):
        file = tmp_path / f"list-{number:04}.csv"
        content, lists[file] = generate_list(rng, all_columns)
        file.write_bytes(content)
        others = {"host": "plc"} if key == "read" else {"read": {"heat": "40001"}}
        services[f"plc-{number}"] = {"readyMade": {"modbus": {key: file.name, **others, **({"columns": lists[file]} if lists[file] else {})}}}
    (tmp_path / "services.yml").write_text(json.dumps({"microservices": services}, indent=1))

    check = subprocess.run([AIONCTL, "check", "--rows", tmp_path], capture_output=True, encoding="utf-8", check=False, timeout=170)

    differences, row_count = [], 0
    for file, mapping in lists.items():
        try:
            rows, refusal = read(file, mapping), ""
        except SystemExit as error:
            rows, refusal = [], str(error)
        row_count += len(rows)
        if rows != (checked := checked_rows(check.stdout + check.stderr, file)):
            differences.append(f"{file.read_bytes()!r} with {mapping}\n  connector: {rows or refusal}\n  check:     {checked}")
    assert not differences, f"AION_SEED={seed}: {len(differences)} lists differ\n" + "\n".join(sorted(differences, key=len)[:12])
    assert row_count > len(lists), f"AION_SEED={seed}: too few rows were valid for a comparison"
