"""Converts between kanban fields and topic levels. Performs no I/O."""

import re
from urllib.parse import quote

from paho.mqtt.client import topic_matches_sub

NAMED_LEVEL = re.compile(r"(?<![^/])\{([^\W\d]\w*)\}(?![^/])")  # a placeholder that fills a whole level
SHARED_PREFIX = re.compile(r"\A(?:\$share/[^/]+|\$queue)/")  # starts a shared subscription; received topics don't have it


def escape_level(text: str) -> str:
    """Percent-encodes characters that would add a level, act as a wildcard, name a system topic or cause a disconnect."""
    return "".join(quote(char, safe="") if char in "/+#$%" or not char.isprintable() else char for char in text)


def filter_of(entry: str) -> str:
    """Converts an entry of `subscribe` to a topic filter, by replacing named levels with `+`."""
    return NAMED_LEVEL.sub("+", entry)


def named_levels(entries: list[str], topic: str) -> dict[str, str]:
    """Returns the values of the topic levels that the matching entries of `subscribe` name."""
    patterns = [SHARED_PREFIX.sub("", entry) for entry in entries if NAMED_LEVEL.search(entry)]
    return {
        name[1]: text
        for pattern in patterns
        if topic_matches_sub(filter_of(pattern), topic)
        for part, text in zip(pattern.split("/"), topic.split("/"), strict=False)
        if (name := NAMED_LEVEL.fullmatch(part))
    }
