"""Reads settings from the `env` of services.yml, and sets up logging."""

from __future__ import annotations

import logging
import os
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

import aion

PROGRAMS = Path(__file__).resolve().parents[1]


def text(name: str, otherwise: str = "") -> str:
    """Returns the trimmed environment variable, or ``otherwise`` if it is empty."""
    return os.environ.get(name, "").strip() or otherwise


def number(name: str, otherwise: float, least: float, most: float) -> float:
    """Returns the variable as a number. Raises ValueError if it is not a number within the limits."""
    given = text(name, str(otherwise))
    try:
        value = float(given)
    except ValueError:
        # Out of range, so that the check below reports it.
        value = least - 1
    if not least <= value <= most:
        raise ValueError(f"{name} is '{given}'; it takes a number from {least:g} to {most:g}")
    return value


def choice(name: str, values: Sequence[str]) -> str:
    """Returns the variable, which defaults to the first of ``values``. Raises ValueError if it is not one of them."""
    value = text(name, values[0]).casefold()
    if value not in values:
        raise ValueError(f"{name} is '{value}'; it takes {', '.join(values[:-1])} or {values[-1]}")
    return value


def path(name: str) -> Path:
    """Returns the variable as a path, relative to services.yml or else to the programs. Raises ValueError if it is not set."""
    if not text(name):
        raise ValueError(f"{name} is not set; docs/guides/camera.md says what it takes")
    named = Path(os.environ.get("AION_SERVICES_DIR", "."), text(name))
    own = PROGRAMS / text(name)
    return own if own.exists() and not named.exists() else named


def start(program: Callable[[aion.Environment], None]) -> None:
    """Sets up logging and runs a program of this example. An invalid setting is reported in one line, without a stack trace."""
    try:
        here = aion.Environment.current()
        lines = logging.StreamHandler(sys.stdout)
        lines.setFormatter(aion.JsonLines(here.service, here.number))
        logging.basicConfig(level=logging.INFO, handlers=[lines])
        program(here)
    except ValueError as wrong:
        sys.exit(f"{Path(sys.argv[0]).name}: {wrong}")
