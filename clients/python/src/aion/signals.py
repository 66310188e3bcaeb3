"""Handles SIGTERM and Ctrl-C in a microservice, and in the processes that its handler forks."""

from __future__ import annotations

import contextlib
import os
import signal
import threading
from collections.abc import Callable
from types import FrameType

STOP_SIGNALS = (signal.SIGTERM, signal.SIGINT)


class _StopSignalHandler:
    """A signal handler that requests a stop, and restores the default action for the next signal."""

    def __init__(self, stop: Callable[[], object]) -> None:
        self._stop = stop

    def __call__(self, _number: int, _frame: FrameType | None) -> None:
        for number in STOP_SIGNALS:
            signal.signal(number, signal.SIG_DFL)
        self._stop()


def stop_by_signals(stop: Callable[[], object]) -> contextlib.ExitStack:
    """Calls ``stop`` on SIGTERM or Ctrl-C. A second signal ends the process immediately. Must be called on the main thread.

    Closing the returned stack restores the previous handlers.
    """
    restore, handler = contextlib.ExitStack(), _StopSignalHandler(stop)
    for number in STOP_SIGNALS:
        # signal.signal installs the handler, and returns the previous one.
        restore.callback(signal.signal, number, signal.signal(number, handler) or signal.SIG_DFL)
    return restore


# A forked child has no client to stop, so SIGTERM must terminate it, as multiprocessing expects. The signal is blocked during the fork,
# because Python loses a signal that reaches the child before it is ready.
_saved_masks = threading.local()


def _block_sigterm() -> None:
    _saved_masks.before = signal.pthread_sigmask(signal.SIG_BLOCK, (signal.SIGTERM,))


def _restore_mask() -> None:
    signal.pthread_sigmask(signal.SIG_SETMASK, _saved_masks.before)


def _reset_in_child() -> None:
    if isinstance(signal.getsignal(signal.SIGTERM), _StopSignalHandler):
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
    _restore_mask()


if hasattr(os, "register_at_fork"):  # missing on some platforms, where the import must still work
    os.register_at_fork(before=_block_sigterm, after_in_parent=_restore_mask, after_in_child=_reset_in_child)
