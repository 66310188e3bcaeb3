"""From fields to the levels of a topic, and back. No I/O."""

import re
from urllib.parse import quote

from paho.mqtt.client import topic_matches_sub

NAMED = re.compile(r"(?<![^/])\{([^\W\d]\w*)\}(?![^/])")  # a whole level
SHARED = re.compile(r"\A(?:\$share/[^/]+|\$queue)/")  # is not part of the topics that arrive


def level(text: str) -> str:
    """Percent-encodes what would add a level, be a wildcard, name a system topic, or make a broker disconnect."""
    return "".join(quote(sign, safe="") if sign in "/+#$%" or not sign.isprintable() else sign for sign in text)


def filter_of(entry: str) -> str:
    """An entry of `subscribe` as the broker gets it."""
    return NAMED.sub("+", entry)


def named_levels(entries: list[str], topic: str) -> dict[str, str]:
    """The levels to which the matching entries of `subscribe` give a name."""
    patterns = [SHARED.sub("", entry) for entry in entries if NAMED.search(entry)]
    return {
        name[1]: text
        for pattern in patterns
        if topic_matches_sub(filter_of(pattern), topic)
        for part, text in zip(pattern.split("/"), topic.split("/"), strict=False)
        if (name := NAMED.fullmatch(part))
    }
