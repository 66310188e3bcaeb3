"""Tests the client's use of pika's private API.

``services`` wraps the event loop in a faster I/O adapter, or returns the loop itself if pika lacks the private
class.
"""

from __future__ import annotations

import asyncio

import pytest
from aion.wire import services
from pika.adapters import asyncio_connection


def test_client_falls_back_to_pikas_default_io_without_the_private_adapter(monkeypatch: pytest.MonkeyPatch) -> None:
    loop = asyncio.new_event_loop()
    try:
        assert services(loop) is not loop
        monkeypatch.delattr(asyncio_connection, "_AsyncioIOServicesAdapter")
        assert services(loop) is loop
    finally:
        loop.close()
