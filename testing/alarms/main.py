"""Compares the alarms of generated plants with the reference model. Arguments: plants, seed, and the command that runs Engine.java."""

import json
import os
import subprocess
import sys
from collections import Counter
from multiprocessing import Process

import isolation
import origin_model
from hypothesis import HealthCheck, Phase, given, seed, settings
from model import TagModel
from plants import TAGS, Json, Plant, plants
from shapes import Shape, shapes


def compare_all(suite: str, count: int, start: int, command: list[str]) -> None:
    totals: Counter[str] = Counter()
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as engine:
        configured = settings(
            max_examples=count,
            deadline=None,
            database=None,
            report_multiple_bugs=False,
            phases=[Phase.generate, Phase.shrink],
            suppress_health_check=[HealthCheck.too_slow],
        )

        def run(kind: str, request: Json) -> list[Json]:
            print(json.dumps({"metadata": request}), file=engine.stdin, flush=True)
            assert engine.stdout
            seen: list[Json] = json.loads(engine.stdout.readline())["metadata"]["seen"]
            totals.update([kind, *(output["alarm"].get("reason") or output["alarm"]["state"] for second in seen for output in second["sent"])])
            if totals[kind] % 1000 == 0:
                print(totals[kind], kind, flush=True)
            return seen

        @seed(start)
        @configured
        @given(shapes())
        def compare_origins(shape: Shape) -> None:
            origin_model.check(shape, run("shapes", shape.request()))

        @seed(start)
        @configured
        @given(plants())
        def compare(plant: Plant) -> None:
            seen = run("plants", plant.request())
            sent = [output for second in seen for output in second["sent"]]
            names = [machine.name for machine in plant.machines()]
            assert all(output.get("machine", {}).get("name", "") in names for output in sent), "an alarm names no machine of the plant"
            for number in range(len(names)):
                for tag in sorted({*TAGS, *(row.tag for rows in plant.lists.values() for row in rows)}):
                    TagModel(plant, number, tag).check(seen)

        @seed(start)
        @configured
        @given(isolation.lines())
        def compare_failures(line: isolation.Line) -> None:
            healthy = run("lines", line.request("none"))
            totals["warned lines"] += healthy[0]["warned"]
            isolation.check(line, healthy, run("broken", line.request("broken")), run("unplugged", line.request("unplugged")))

        {"shapes": compare_origins, "plants": compare, "lines": compare_failures}[suite]()
    print("no violation:", ", ".join(f"{number} {what}" for what, number in totals.items()), flush=True)


def main(count: int, start: int, command: list[str]) -> None:
    print(f"seed {start}", flush=True)
    processes = [Process(target=compare_all, args=(suite, count, start, command)) for suite in os.environ.get("WHAT", "shapes plants lines").split()]
    for suite in processes:
        suite.start()
    for suite in processes:
        suite.join()
    sys.exit(any(suite.exitcode for suite in processes))


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]), sys.argv[3:])
