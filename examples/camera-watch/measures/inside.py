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

FIGURES_FILE = "used.json"  # the recorded CPU times and frame count, in the instance's data folder
SENDING_FLAG = "sending"  # a file in AION's home: frames are sent while it exists
# The steps to which CPU time is attributed: encoding and decoding pictures, and the program's own work, such as detecting or counting.
JPEG_STEP, OWN_WORK_STEP = "JPEG", "own"


class CpuRecorder:
    """Records CPU time in seconds, in total and per step."""

    def __init__(self) -> None:
        self.frame_count = 0
        self._seconds_by_step: defaultdict[str, float] = defaultdict(float)

    def instrument(self, owner: Any, name: str, step: str, counts_frame: bool = False) -> None:
        """Wraps the function ``owner.name`` to add its CPU time to the step. With ``counts_frame``, each call also counts as a frame."""
        original: Callable[..., Any] = getattr(owner, name)

        def timed(*arguments: Any, **keywords: Any) -> Any:
            start = time.thread_time()
            try:
                return original(*arguments, **keywords)
            finally:
                self._seconds_by_step[step] += time.thread_time() - start
                self.frame_count += counts_frame

        setattr(owner, name, timed)

    def start_writing(self, folder: Path) -> None:
        """Starts a thread that writes the figures to the folder every second."""
        folder.mkdir(parents=True, exist_ok=True)

        def run() -> None:
            while True:
                temp_file = folder / f".{FIGURES_FILE}"
                temp_file.write_text(
                    json.dumps({"frames": self.frame_count, "process": time.process_time(), **self._seconds_by_step, "video": _video_cpu_seconds()})
                )
                temp_file.replace(folder / FIGURES_FILE)
                time.sleep(1)

        threading.Thread(target=run, name="used", daemon=True).start()


def _video_cpu_seconds() -> float:
    """Returns the CPU time for reading the video, or 0 in a program without the camera's reader thread ("source").

    Python can't list FFmpeg's threads, so this is the process total minus all Python threads except the reader.
    """
    threads = threading.enumerate()
    if not any(thread.name == "source" for thread in threads):
        return 0.0
    others = [thread.ident for thread in threads if thread.name != "source" and thread.ident]
    return time.process_time() - sum(time.clock_gettime(time.pthread_getcpuclockid(ident)) for ident in others)


def run(program: str, always_alert: bool) -> None:
    """Runs a program of the example with instrumentation. With ``always_alert``, every frame causes an alert, which gives many samples."""
    import cv2
    from watch import pictures
    from watch.closer import CroppingModel
    from watch.counting import CountResult, ObjectCounter
    from watch.hiding import PersonBlurrer
    from watch.turn import FrameGate

    environment, original_check = aion.Environment.current(), FrameGate.may_send

    def check_with_flag(gate: FrameGate, now: float) -> bool:
        """Lets the camera send a frame only while the SENDING_FLAG file exists."""
        return (environment.home / SENDING_FLAG).exists() and original_check(gate, now)

    FrameGate.may_send = check_with_flag  # type: ignore[assignment, method-assign]
    if always_alert:
        original_update = ObjectCounter.update

        def update_with_change(*arguments: Any) -> CountResult:
            return replace(original_update(*arguments), changes={"person": (0, 1)})

        ObjectCounter.update = update_with_change  # type: ignore[assignment, method-assign]
    cv2.setNumThreads(1)  # time on other threads would not be attributed to its step
    recorder = CpuRecorder()
    recorder.instrument(pictures, "encode", JPEG_STEP, counts_frame=program == "camera")
    recorder.instrument(pictures, "decode", JPEG_STEP)
    recorder.instrument(pictures, "draw", OWN_WORK_STEP)
    recorder.instrument(CroppingModel, "detect_next", OWN_WORK_STEP, counts_frame=True)
    recorder.instrument(ObjectCounter, "update", OWN_WORK_STEP, counts_frame=True)
    recorder.instrument(PersonBlurrer, "update", OWN_WORK_STEP)
    recorder.start_writing(environment.data_path)
    runpy.run_path(str(HERE / f"{program}.py"), run_name="__main__")
