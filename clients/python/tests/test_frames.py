"""Tests which stack frames and causes appear in the dead-letter reason for a failed handler.

``hand`` calls a handler once, without RabbitMQ. ``Failed.given_up(attempt, max_attempts)`` returns the reason, or ""
for a retry. ``Outage`` means that a remote system is unreachable and is retried indefinitely. ``GiveUp`` dead-letters
the message at once.
"""

import asyncio
import json
import re
from pathlib import Path

import aion
import pika
from aion.handling import Failed
from aion.testing import hand
from aion.work import Handler


def reason(handler: Handler) -> str:
    """Returns the dead-letter reason for the handler's failure, with each location in this file replaced by the text of its line."""
    failure = hand(handler).failure
    assert failure is not None
    lines = Path(__file__).read_text().splitlines()
    return re.sub(r"test_frames\.py:(\d+)", lambda found: lines[int(found[1]) - 1].strip(), Failed(failure).given_up(5, 5))


def parse() -> object:
    return json.loads("{")


def test_reason_names_the_handlers_lines_and_not_the_standard_librarys() -> None:
    def handle(_: aion.Work) -> None:
        parse()

    assert reason(handle).endswith('(char 1) at parse (return json.loads("{")), from handle (parse())')


def test_lines_of_installed_packages_are_left_out() -> None:
    async def handle(_: aion.Work) -> None:
        pika.URLParameters("ftp://a")

    assert reason(handle).endswith(' at handle (pika.URLParameters("ftp://a"))')


def test_a_task_group_names_the_task_that_failed() -> None:
    async def task() -> None:
        parse()

    async def handle(_: aion.Work) -> None:
        async with asyncio.TaskGroup() as group:
            group.create_task(task())

    assert ' at parse (return json.loads("{")), from task (parse()), from handle (' in reason(handle)


def test_a_long_message_is_cut_to_keep_the_source_location() -> None:
    def handle(_: aion.Work) -> None:
        raise StopIteration("x" * 9_000)

    # A dead letter's header keeps only the first 4,000 characters of the reason.
    assert reason(handle)[:4_000].endswith(' ... at handle (raise StopIteration("x" * 9_000))')


def test_the_reason_names_the_root_cause_and_its_line() -> None:
    def handle(_: aion.Work) -> None:
        try:
            parse()
        except ValueError as error:
            raise LookupError("no stock") from error

    own, root = reason(handle).split("; caused by ")
    assert 'LookupError: no stock at handle (raise LookupError("no stock") from error)' in own
    assert root.startswith("JSONDecodeError: ") and ' at parse (return json.loads("{"))' in root


def test_a_connection_error_mentions_outage() -> None:
    def handle(_: aion.Work) -> None:
        raise RuntimeError("no stock") from ConnectionRefusedError()

    assert "aion.Outage" in reason(handle)


def test_outage_is_recognised_as_a_cause_but_not_as_a_context_or_inside_give_up() -> None:
    def failed(error: Exception, cause: Exception | None, context: Exception | None = None) -> Failed:
        error.__cause__, error.__context__ = cause, context
        return Failed(error)

    assert failed(RuntimeError(), aion.Outage("no database")).outage == "no database"
    assert failed(RuntimeError(), aion.Outage()).given_up(9, 5) == ""
    assert failed(KeyError(), None, aion.Outage("no database")).outage == ""
    assert failed(aion.GiveUp("too late"), aion.Outage("no database")).given_up(1, 5) == "too late"
