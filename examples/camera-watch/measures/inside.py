"""Runs inside the measured programs, and records their CPU time in a file."""

from __future__ import annotations

import json
import runpy
import threading
import time
from collections import defaultdict
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import aion

from measures import HERE

FILE = "used.json"  # in the instance's folder
SENDING = "sending"  # a file in AION's home: frames are sent while it exists
# The steps to which CPU time is attributed: encoding and decoding pictures, and the program's own work, such as detecting or counting.
JPEG, OWN = "JPEG", "own"


class CpuRecorder:
    """Records CPU time in seconds, in total and per step."""

    def __init__(self) -> None:
        self.frames = 0
        self._steps: defaultdict[str, float] = defaultdict(float)

    def time(self, owner: Any, name: str, step: str, frame: bool = False) -> None:
        """Wraps the function ``owner.name`` to add its CPU time to the step. If ``frame`` is true, each call also counts as a frame."""
        work: Callable[..., Any] = getattr(owner, name)

        def timed(*arguments: Any, **named: Any) -> Any:
            began = time.thread_time()
            try:
                return work(*arguments, **named)
            finally:
                self._steps[step] += time.thread_time() - began
                self.frames += frame

        setattr(owner, name, timed)

    def write(self, folder: Path) -> None:
        """Starts a thread that writes the figures to the folder every second."""
        folder.mkdir(parents=True, exist_ok=True)

        def run() -> None:
            while True:
                beside = folder / f".{FILE}"
                beside.write_text(json.dumps({"frames": self.frames, "process": time.process_time(), **self._steps, "video": _video()}))
                beside.replace(folder / FILE)
                time.sleep(1)

        threading.Thread(target=run, name="used", daemon=True).start()


def _video() -> float:
    """Returns the CPU time for reading the video, or 0 in a program without the camera's reader thread ("source").

    Python can't list FFmpeg's threads, so this is the process total minus all Python threads except the reader.
    """
    threads = threading.enumerate()
    if not any(thread.name == "source" for thread in threads):
        return 0.0
    others = [thread.ident for thread in threads if thread.name != "source" and thread.ident]
    return time.process_time() - sum(time.clock_gettime(time.pthread_getcpuclockid(ident)) for ident in others)


def run(program: str, alerting: bool) -> None:
    """Runs a program of the example with instrumentation. With ``alerting``, every frame causes an alert, which gives many samples."""
    import cv2
    from watch import pictures
    from watch.closer import CroppingModel
    from watch.counting import Counting, CountResult
    from watch.hiding import Hiding
    from watch.turn import FrameGate

    here, free = aion.Environment.current(), FrameGate.free

    def free_if_wanted(turn: FrameGate, now: float) -> bool:
        """Lets the camera send a frame only while the SENDING file exists."""
        return (here.home / SENDING).exists() and free(turn, now)

    FrameGate.free = free_if_wanted  # type: ignore[assignment, method-assign]
    if alerting:
        see = Counting.see

        def see_change(*arguments: Any) -> CountResult:
            return replace(see(*arguments), changes={"person": (0, 1)})

        Counting.see = see_change  # type: ignore[assignment, method-assign]
    cv2.setNumThreads(1)  # time on other threads would not be attributed to its step
    used = CpuRecorder()
    used.time(pictures, "write", JPEG, frame=program == "camera")
    used.time(pictures, "read", JPEG)
    used.time(pictures, "draw", OWN)
    used.time(CroppingModel, "watch", OWN, frame=True)
    used.time(Counting, "see", OWN, frame=True)
    used.time(Hiding, "see", OWN)
    used.write(here.data_path)
    runpy.run_path(str(HERE / f"{program}.py"), run_name="__main__")
