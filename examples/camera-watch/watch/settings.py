"""Reads settings from the `env` of services.yml, and sets up logging."""

from __future__ import annotations

import logging
import os
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

import aion

PROGRAM_FOLDER = Path(__file__).resolve().parents[1]


def text(name: str, default: str = "") -> str:
    """Returns the trimmed environment variable, or ``default`` if it is empty."""
    return os.environ.get(name, "").strip() or default


def number(name: str, default: float, minimum: float, maximum: float) -> float:
    """Returns the variable as a number. Raises ValueError if it is not a number within the limits."""
    raw_value = text(name, str(default))
    try:
        value = float(raw_value)
    except ValueError:
        # Out of range, so that the check below reports it.
        value = minimum - 1
    if not minimum <= value <= maximum:
        raise ValueError(f"{name} is '{raw_value}'; it takes a number from {minimum:g} to {maximum:g}")
    return value


def choice(name: str, values: Sequence[str]) -> str:
    """Returns the variable, which defaults to the first of ``values``. Raises ValueError if it is not one of them."""
    value = text(name, values[0]).casefold()
    if value not in values:
        raise ValueError(f"{name} is '{value}'; it takes {', '.join(values[:-1])} or {values[-1]}")
    return value


def path(name: str) -> Path:
    """Returns the variable as a path. Raises ValueError if it is not set.

    A relative path starts at the folder of services.yml, unless the file exists only in the folder of the programs.
    """
    if not text(name):
        raise ValueError(f"{name} is not set; examples/camera-watch/README.md says what it takes")
    beside_services = Path(os.environ.get("AION_SERVICES_DIR", "."), text(name))
    beside_programs = PROGRAM_FOLDER / text(name)
    return beside_programs if beside_programs.exists() and not beside_services.exists() else beside_services


def start(program: Callable[[aion.Environment], None]) -> None:
    """Sets up logging and runs a program of this example. An invalid setting is reported in one line, without a stack trace."""
    try:
        environment = aion.Environment.current()
        handler = logging.StreamHandler(sys.stdout)
        handler.setFormatter(aion.JsonLines(environment.service, environment.number))
        logging.basicConfig(level=logging.INFO, handlers=[handler])
        program(environment)
    except ValueError as error:
        sys.exit(f"{Path(sys.argv[0]).name}: {error}")
