"""Finds where in the user's own code an exception was raised."""

from __future__ import annotations

import sysconfig
import traceback
from pathlib import Path

MAX_FRAMES = 3
MAX_CAUSES = 50  # ends a chain of causes that forms a cycle
_CLIENT_FOLDER = Path(__file__).parent
_STANDARD_LIBRARY = Path(sysconfig.get_path("stdlib"))


def causes_of(error: BaseException, implicit: bool) -> list[BaseException]:
    """Returns the error and its causes, outermost first. The cause of an exception group is its first exception.

    ``implicit`` also follows the exception that was being handled when another one was raised without ``from``.
    """
    causes: list[BaseException] = []
    cause: BaseException | None = error
    while cause is not None and len(causes) < MAX_CAUSES:
        causes.append(cause)
        context = cause.__context__ if implicit and not cause.__suppress_context__ else None
        cause = cause.exceptions[0] if isinstance(cause, BaseExceptionGroup) else cause.__cause__ or context
    return causes


def own_frames(error: BaseException, cause: BaseException | None = None) -> str:
    """Describes the innermost non-library frames, as in `` at parse (watch.py:5), from handle (watch.py:8)``, or returns ''.

    With ``cause``, describes the frames of that cause of the error instead.
    """
    frames = _non_runtime_frames(error)
    # The microservice may itself be an installed package, so count the package of the handler (the outermost frame) as user code.
    own_packages = ("", *(_installed_package(frame.filename) for frame in frames[:1]))
    user_frames = [frame for frame in (_non_runtime_frames(cause) if cause else frames) if _installed_package(frame.filename) in own_packages]
    descriptions = [f"{frame.name} ({Path(frame.filename).name}:{frame.lineno})" for frame in reversed(user_frames[-MAX_FRAMES:])]
    return " at " + ", from ".join(descriptions) if descriptions else ""


def _non_runtime_frames(error: BaseException) -> list[traceback.FrameSummary]:
    """Returns the frames, outermost first, except those of Python and this client.

    For an exception group, appends the frames of its first exception.
    """
    frames = [frame for frame in traceback.extract_tb(error.__traceback__) if not _is_runtime(frame.filename)]
    return frames + _non_runtime_frames(error.exceptions[0]) if isinstance(error, BaseExceptionGroup) else frames


def _is_runtime(file: str) -> bool:
    path = Path(file)
    return path.parent == _CLIENT_FOLDER or file.startswith("<frozen ") or (path.is_relative_to(_STANDARD_LIBRARY) and not _installed_package(file))


def _installed_package(file: str) -> str:
    """Returns the installed package that contains the file, or an empty string."""
    parts = Path(file).parts
    return next((parts[index + 1] for index, part in enumerate(parts[:-1]) if part in ("site-packages", "dist-packages")), "")
