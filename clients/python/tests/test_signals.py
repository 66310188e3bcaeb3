"""Tests signal handling in processes that a handler forks, and after `receive` returns."""

from __future__ import annotations

import multiprocessing
import signal
import time
from pathlib import Path

import aion
from aion.signals import stop_by_signals
from conftest import PATIENCE, Rabbit

FORK = multiprocessing.get_context("fork")


def test_forked_process_ends_on_sigterm() -> None:
    with stop_by_signals(lambda: None):
        process = FORK.Process(target=time.sleep, args=(PATIENCE,), daemon=True)
        process.start()
        process.terminate()
        process.join()
    assert process.exitcode == -signal.SIGTERM


def test_signal_handlers_are_restored_when_receive_returns(rabbit: Rabbit, tmp_path: Path) -> None:
    before = [signal.getsignal(number) for number in (signal.SIGTERM, signal.SIGINT)]
    with aion.SyncClient(rabbit.here(home=tmp_path)) as client:
        client.receive(lambda work: None, idle=0)
        assert [signal.getsignal(number) for number in (signal.SIGTERM, signal.SIGINT)] == before
