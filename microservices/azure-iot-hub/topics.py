"""Encodes and decodes the property bags in Azure IoT Hub topics. Performs no I/O."""

from collections.abc import Mapping
from urllib.parse import quote, unquote


def property_bag(properties: Mapping[str, str]) -> str:
    """Encodes properties as a topic suffix."""
    return "&".join(f"{quote(name, safe='')}={quote(value, safe='')}" for name, value in properties.items())


def properties_of(bag: str) -> dict[str, str | None]:
    """Decodes a property bag. A name without `=` maps to None. Unlike in form encoding, `+` is not a space."""
    pairs = (pair.partition("=") for pair in bag.removeprefix("?").split("&") if pair)
    return {unquote(name): unquote(value) if equals else None for name, equals, value in pairs}


def parse_name_and_request_id(suffix: str) -> tuple[str, str]:
    """Parses `NAME/?$rid=REQUEST`, the topic suffix of method calls and twin responses."""
    name, _, bag = suffix.partition("/?")
    return unquote(name), properties_of(bag).get("$rid") or ""
