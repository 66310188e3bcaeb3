"""Settings from the `env` of services.yml, and the log."""

from __future__ import annotations

import logging
import os
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

import aion

PROGRAMS = Path(__file__).resolve().parents[1]


def text(name: str, otherwise: str = "") -> str:
    """The variable, without spaces around it."""
    return os.environ.get(name, "").strip() or otherwise


def number(name: str, otherwise: float, least: float, most: float) -> float:
    """Raises ValueError that names the variable and its limits."""
    given = text(name, str(otherwise))
    try:
        value = float(given)
    except ValueError:
        value = least - 1
    if not least <= value <= most:
        raise ValueError(f"{name} is '{given}'; it takes a number from {least:g} to {most:g}")
    return value


def choice(name: str, values: Sequence[str]) -> str:
    """One of these, the first where the variable is not set. Raises ValueError that names them."""
    value = text(name, values[0]).casefold()
    if value not in values:
        raise ValueError(f"{name} is '{value}'; it takes {', '.join(values[:-1])} or {values[-1]}")
    return value


def path(name: str) -> Path:
    """A file: where it is relative, beside services.yml or else beside the programs. Raises ValueError where the variable is not set."""
    if not text(name):
        raise ValueError(f"{name} is not set; docs/guides/camera.md says what it takes")
    named = Path(os.environ.get("AION_SERVICES_DIR", "."), text(name))
    own = PROGRAMS / text(name)
    return own if own.exists() and not named.exists() else named


def start(program: Callable[[aion.Environment], None]) -> None:
    """Runs a program of this example; what is wrong with its settings is one line and not a trace."""
    try:
        here = aion.Environment.current()
        lines = logging.StreamHandler(sys.stdout)
        lines.setFormatter(aion.JsonLines(here.service, here.number))
        logging.basicConfig(level=logging.INFO, handlers=[lines])
        program(here)
    except ValueError as wrong:
        sys.exit(f"{Path(sys.argv[0]).name}: {wrong}")
