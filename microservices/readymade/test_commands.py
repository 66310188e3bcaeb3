"""Tests that CommandLog writes each command to a PLC at most once.

Each delivery uses a new CommandLog, as after a restart. The log keeps its record in files below `Data/SERVICE_1`.
"""

import aion
import pytest
from aion.incoming import unpack
from aion.log import about
from pika import BasicProperties

from readymade import commands

# The header of a message that AION has moved here from the input queue of the service `a`.
MOVED = {"aion-delivered-in": "before.a.001"}


@pytest.fixture
def deliver(tmp_path):
    """Returns a function that delivers the command with an id, and returns the outcome.

    `plc` is "answers", "silent" (no reply to the write) or "unreachable" (the write never starts). The outcome is "written", "skipped" (a
    duplicate), "waits" (to be retried), "unconfirmed" (written without a reply) or "dead" (dead-lettered).
    """

    def outcome(id, plc="answers", redelivered=False, headers=None, service="a"):
        here = aion.Environment("", service, home=tmp_path)
        came = unpack(here, 0, redelivered, 1, BasicProperties(message_id=id, headers=headers), b"{}")
        work, record = aion.Work(came.kanban, came.trail, 1, redelivered, False, here, about("", ""), print, str), commands.CommandLog(here)
        try:
            if not record.is_new(work, "the PLC"):
                return "skipped"
            if plc == "unreachable":
                return "waits"
            with record.writing(work, "the PLC"):
                if plc == "silent":
                    raise TimeoutError
        except TimeoutError:
            return "unconfirmed"
        except aion.GiveUp:
            return "dead"
        return "written"

    return outcome


@pytest.mark.parametrize("again", [{}, {"redelivered": True}, {"headers": MOVED}], ids=["duplicate", "redelivered", "moved"])
@pytest.mark.parametrize(("plc", "then"), [("answers", "skipped"), ("silent", "dead"), ("unreachable", "written")])
def test_only_a_command_that_never_started_is_written_later(deliver, again, plc, then):
    deliver("1", plc)
    assert deliver("1", **again) == then


def test_each_resend_allows_one_attempt(deliver):
    deliver("1", "silent")
    # The header identifies a manual resend from the dead-letter queue. Resend 7 arrives twice.
    assert [deliver("1", "silent", headers={"aion-resent": n}) for n in (7, 7, 8)] == ["unconfirmed", "dead", "unconfirmed"]


def test_redelivered_command_with_an_unknown_history_is_dead_lettered(deliver):
    # The log has no record of the queue's earlier deliveries, so command 1 may have been written already.
    assert [deliver("1", redelivered=True), deliver("2"), deliver("1", redelivered=True)] == ["dead", "written", "dead"]
    assert deliver("3", headers=MOVED, service="b") == "dead"


def test_a_renamed_microservice_continues_with_the_record(deliver, tmp_path):
    deliver("1", "silent")
    (tmp_path / "Data/a_1").rename(tmp_path / "Data/b_1")
    # The record shows that command 1 was started, and that command 2 was not.
    assert [deliver(id, "unreachable", headers=MOVED, service="b") for id in "12"] == ["dead", "waits"]
    assert deliver("2", redelivered=True, headers=MOVED, service="b") == "written"


def test_a_command_without_an_id_is_written_only_at_its_first_delivery(deliver):
    assert [deliver(None), deliver(None, redelivered=True)] == ["written", "dead"]


def test_nothing_is_written_without_a_record(deliver, tmp_path):
    # A file in place of the folder makes recording fail.
    (tmp_path / "Data").touch()
    assert deliver("1") == "dead"


def test_the_record_is_bounded(deliver, tmp_path, monkeypatch):
    monkeypatch.setattr(commands, "REMEMBERED", 2)
    assert [deliver(id) for id in "12344"] == ["written"] * 4 + ["skipped"]
    assert len(list(tmp_path.rglob("*.command"))) == 2
