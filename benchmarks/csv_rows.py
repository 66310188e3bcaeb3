"""The measurements of `benchmarks/ready-made csv-rows`, on an AION that runs. Arguments: the number of rows, the base of AION's ports."""

import json
import os
import re
import time
import urllib.request
from pathlib import Path

from ready_made import HOME, SECONDS, apply, resident, until

ROWS = int(SECONDS)
VALUES = 10_000  # of `by`: as many as a rule takes
STATE = Path(os.environ["AION_STATE"])
INBOX = HOME.parent / "inbox"


def counted(service: str, what: str) -> int:
    with urllib.request.urlopen(f"{(STATE / 'run/url').read_text().strip()}/api/board/glance") as answer:
        return sum(int(line[what]) for line in json.load(answer)["services"] if line["service"] == service)


def all_in_one() -> float:
    """Resident MiB."""
    pid = (STATE / "run/all-in-one.pid").read_text().split()[0]
    return int(re.findall(r"VmRSS:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) / 1024


def save(name: str, rows: int) -> None:
    draft = INBOX / "draft"
    with draft.open("w") as file:
        file.write("part;mm;gauge\n")
        file.writelines(f"P-{n % VALUES:05};{20 + n % 97},{n % 100:02};left\n" for n in range(rows))
    draft.rename(INBOX / name)


def follow(label: str, service: str, what: str, counts: list[int]) -> None:
    began = time.monotonic()
    for count in counts:
        while (so_far := counted(service, what)) < count:
            until(lambda: counted(service, what) > so_far, f"more kanban of {service}")
            time.sleep(1)
        print(f"| {label} | {count:,} | {time.monotonic() - began:.0f} s | {resident('gauge'):.0f} | {all_in_one():.0f} |", flush=True)


INBOX.mkdir()
gauge = {"readyMade": {"folder": {"path": str(INBOX), "pattern": "*.csv", "format": "csv"}}}
print("| what | rows so far | time | `folder`, MiB | all-in-one, MiB |\n|---|---|---|---|---|")
apply({"gauge": gauge})
save("all.csv", ROWS)
follow("one file of CSV", "gauge", "out", [ROWS // 100, ROWS // 10, ROWS // 2, ROWS])

window = {"readyMade": {"window": {"every": "1h", "by": "part", "fields": {"mm": ["min", "mean", "max"]}}}}
apply({"gauge": gauge | {"nextService": {"default": [{"name": "per-part"}]}}, "per-part": window})
save("parts.csv", 5 * VALUES)
follow(f"a window with {VALUES:,} values of `by`", "per-part", "in", [VALUES, 3 * VALUES, 5 * VALUES])
