"""Helpers shared by the connection handlers."""

import asyncio
import contextlib
import json
from collections.abc import Coroutine
from http import HTTPStatus
from typing import Any

from websockets.asyncio.server import ServerConnection
from websockets.exceptions import ConnectionClosed

MAX_MESSAGE_BYTES = 4 * 1024 * 1024  # enough for a JPEG of 1920 x 1920 pixels of noise


class SignallingError(Exception):
    """Rejects a WHIP or WHEP request with an HTTP status and a message."""

    def __init__(self, status: HTTPStatus, message: str) -> None:
        super().__init__(message)
        self.status = status


async def send_json(browser: ServerConnection, type: str, **fields: Any) -> None:
    """Sends a message to aion-camera.js."""
    await browser.send(json.dumps({"type": type, **fields}))


async def race(*coroutines: Coroutine[Any, Any, object]) -> None:
    """Runs the coroutines until one finishes or its connection closes, then cancels the others."""
    tasks = [asyncio.create_task(coroutine) for coroutine in coroutines]
    try:
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()
        for task in tasks:
            with contextlib.suppress(ConnectionClosed, asyncio.CancelledError):
                await task
