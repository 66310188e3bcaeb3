"""Records on disk which commands were started, so that no command reaches a machine twice.

A command that was started but not confirmed is in doubt. If it arrives again, it is dead-lettered for a person to check.

RabbitMQ's `redelivered` flag is not enough. It is set on a kanban that was only prefetched. It is missing on a kanban that was moved
from another queue or sent twice.
"""

import contextlib
import os
from collections import deque
from collections.abc import Iterator
from pathlib import Path
from typing import Literal

import aion
from aion import ids
from aion.window import REMEMBERED

from readymade.incoming import sync

Cause = Literal["expired", "superseded", "no-target", "invalid-value", "rejected", "unconfirmed", "busy", "not-recorded"]


class CommandError(aion.GiveUp):
    """A command has failed. Its dead letter records `cause`, from which screens and the web page build their own sentence."""

    def __init__(self, cause: Cause, reason: str) -> None:
        super().__init__(reason)
        self.aion_dead_cause = cause


class CommandLog:
    """Keeps one file per recent command. The file is empty once the command has started, and one byte long once it is confirmed.

    Unlike a journal, files need no repair after a power cut, and the threads of all machines can share them.
    """

    def __init__(self, here: aion.Environment) -> None:
        self._queue = here.queue
        self._folder = here.data_path / ".state" / "commands"  # AION moves `.state` when a microservice is renamed, and never cleans it up
        self._recent_files = deque(file.name for file in sorted(self._folder.glob("*.command"), key=os.path.getmtime))

    def is_new(self, work: aion.Work, subject: str) -> bool:
        """Returns False for a duplicate of a confirmed command. Raises aion.GiveUp if the command may have reached the machine.

        `subject` names the machine in messages. The first call for each kanban must be made in queue order.
        """
        file = self._file(work)
        with _give_up_on_disk_error(subject):
            self._folder.mkdir(parents=True, exist_ok=True)
            # The queues from which this kanban may already have been delivered: the one it was moved from, and this one if it is a
            # redelivery.
            earlier_queues = filter(None, (work.trail.delivered_in, self._queue if work.repeated else ""))
            if any(work.trail.without_id or not self._coverage_marker(queue).exists() for queue in earlier_queues):
                self._create(file)  # in doubt: another instance, node or release received it, or it has no id
            elif not self._coverage_marker(self._queue).exists():
                # This kanban is not a redelivery, and RabbitMQ sends redeliveries first. The queue therefore holds no more commands that
                # another consumer started, and these files cover the queue from now on.
                self._coverage_marker(self._queue).touch()
            if not file.exists():
                return True
            if not file.stat().st_size:
                raise _in_doubt_error(subject)
        work.log.info("%s has already received the command %s, so its duplicate is skipped", subject, work.id)
        return False

    @contextlib.contextmanager
    def writing(self, work: aion.Work, subject: str) -> Iterator[None]:
        """Wraps the sending of a command, which stays in doubt if the block raises. Raises aion.GiveUp if it can't be recorded."""
        file = self._file(work)
        with _give_up_on_disk_error(subject):
            if not self._create(file):
                raise _in_doubt_error(subject)
        yield
        with contextlib.suppress(OSError):  # at worst, a duplicate is dead-lettered instead of skipped
            os.truncate(file, 1)

    def _file(self, work: aion.Work) -> Path:
        """Returns the command's file. A manually resent kanban gets a new file, because the user wants another attempt."""
        return self._folder / f"{ids.derived_id(work.id, work.trail.resent, 0, 0)}.command"

    def _coverage_marker(self, queue: str) -> Path:
        """Returns the marker file that exists if every command started from the queue is recorded here."""
        return self._folder / f"{ids.derived_id(queue, '', 0, 0)}.queue"

    def _create(self, file: Path) -> bool:
        """Creates a command's file durably, and deletes the oldest file beyond the limit. Returns False if the file exists already."""
        try:
            file.touch(exist_ok=False)
        except FileExistsError:
            return False
        self._recent_files.append(file.name)
        # REMEMBERED is the number of ids that the client library keeps for detecting duplicates.
        if len(self._recent_files) > REMEMBERED:
            (self._folder / self._recent_files.popleft()).unlink(missing_ok=True)
        sync(self._folder)
        return True


def _in_doubt_error(subject: str) -> aion.GiveUp:
    return CommandError("unconfirmed", f"this command was redelivered and may already have been executed; check {subject} before you resend it")


@contextlib.contextmanager
def _give_up_on_disk_error(subject: str) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        reason = f"the command was not sent to {subject}, because recording it failed: {error}; fix the disk, and resend it"
        raise CommandError("not-recorded", reason) from None
