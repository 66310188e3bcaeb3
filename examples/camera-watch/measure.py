"""measure model [FILE...]: CPU time and detections of the example's model, or of the given ones, with CLOSER_LOOKS 0, 1 and 2.
measure beside NAME: people found by the example's model and by a model from Hugging Face, such as facebook/detr-resnet-50.
measure steps: CPU time of each step of the detector, compared with alternatives.
measure aion [SECONDS]: CPU time per frame in the whole example, and its memory growth.
measure alerts [SECONDS]: latency from a frame to its alert.
measure payloads [SECONDS]: CPU load of passing on the frames of four cameras, without a detector.

Only `alerts` measures elapsed time. The others measure CPU time, which depends less on other load on the machine.
The last three start their own AION; PORTS=14000 chooses its ports.
"""

from __future__ import annotations

import sys
from pathlib import Path

DEFAULT_SECONDS = "60"


def main(arguments: list[str]) -> int:
    """Runs the chosen measurement. Modules are imported on demand, because this file also runs inside the measured programs."""
    match arguments:
        case ["model", *files]:
            from measures import MODEL, models

            models.compare([Path(file) for file in files] or [MODEL])
        case ["beside", name]:
            from measures import beside

            beside.compare(name)
        case ["steps"]:
            from measures import models

            models.compare_steps()
        case ["aion" | "alerts" | "payloads" as command, *seconds] if len(seconds) < 2 and all(value.isdecimal() for value in seconds):
            from measures import payloads, pipeline

            return {"aion": pipeline.measure_costs, "alerts": pipeline.measure_alerts, "payloads": payloads.measure_payloads}[command](
                *seconds or [DEFAULT_SECONDS]
            )
        # Internal subcommands, which the measurements above start. `*-beside` measures a running AION from another process. `within*` runs
        # a program and records its CPU time. `sender` and `taker` are the sending and receiving microservices of `payloads`.
        case ["costs-beside" | "alerts-beside" | "payloads-beside" as command, seconds]:
            from measures import payloads, pipeline

            {"costs-beside": pipeline.sample_costs, "alerts-beside": pipeline.sample_alerts, "payloads-beside": payloads.sample_payloads}[command](
                float(seconds)
            )
        case ["within" | "within-alerting" as mode, program]:
            from measures import inside

            inside.run(program, mode == "within-alerting")
        case ["sender" | "taker" as program]:
            from measures import payloads

            {"sender": payloads.run_sender, "taker": payloads.run_receiver}[program]()
        case _:
            sys.exit(__doc__)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
