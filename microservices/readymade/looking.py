"""Code shared by the `run --look NAME` commands, which read a machine once to help a user find its addresses.

They take settings as options, and print lines that can be pasted into the `read` setting.
"""

import argparse
import contextlib
import functools
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from readymade.layouts import Point
from readymade.machine_connection import NoResponseError, failure_message
from readymade.memory import Fetch
from readymade.schema import accepts, schema_of
from readymade.values import Doubtful, Unreadable, ValueRefusedError, unwrap

MAX_COMMENT_CHARS = 100  # a longer value is cut off in the printed comment
_PLAIN_YAML = re.compile(r"[A-Za-z0-9][!-~ ]*")
_YAML_WORDS = re.compile(r"null|true|false|yes|no|on|off", re.IGNORECASE)


def argument_parser(program: str, description: str, keys: Sequence[str]) -> argparse.ArgumentParser:
    """Returns a parser with an option for each of the given keys of settings.json. `vars` of the parsed arguments gives the settings."""
    parser = argparse.ArgumentParser(f"run --look {Path(program).parent.name}", description=description, argument_default=argparse.SUPPRESS)
    schema = schema_of(program)
    parser.set_defaults(**{name: setting["default"] for name, setting in schema.items() if "default" in setting})
    for name in keys:
        setting = schema[name]
        help_text = setting["description"].replace("`", "'") + (f" (default {setting['default']})" if "default" in setting else "")
        parser.add_argument(f"--{name}", type=functools.partial(_parse_setting, setting), choices=setting.get("enum"), help=help_text)
    return parser


def _parse_setting(setting: Mapping[str, Any], text: str) -> int | str:
    if setting.get("type") != "integer":
        if not accepts(setting, text):
            raise argparse.ArgumentTypeError(f"'{text}' is not {setting.get('title', 'short enough')}")
        return text
    if not text.isdecimal() or not setting["minimum"] <= int(text) <= setting["maximum"]:
        raise argparse.ArgumentTypeError(f"'{text}' is not a whole number from {setting['minimum']} to {setting['maximum']}")
    return int(text)


@contextlib.contextmanager
def exit_on_failure(subject: str) -> Iterator[None]:
    """On failure, exits with the same message that the microservice would log."""
    try:
        yield
    except KeyboardInterrupt:
        # 130 is a shell's exit status after Ctrl-C.
        raise SystemExit(130) from None
    except ValueRefusedError as refusal:
        raise SystemExit(f"{subject} returned no value for that address: {refusal}") from None
    except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
        raise SystemExit(failure_message(subject, error)) from None


def read_as_each_type(points: Mapping[str, Point], fetch: Fetch) -> dict[str, object]:
    """Reads one address and decodes it as several types, one per entry of `points`. Omits the types for which too few bytes exist."""
    first, data, refusal = next(iter(points.values())), b"", ValueRefusedError()
    for size in sorted({point.end - point.start for point in points.values()}):
        try:
            data = fetch(first.area, first.start, size)
        except ValueRefusedError as error:  # some devices reject reading only part of a number
            refusal = error
        except NoResponseError:
            if not data:
                raise
            break
    if not data:
        raise refusal
    return {name: point.decode(data[: point.end - point.start]) for name, point in points.items() if point.end - point.start <= len(data)}


def print_read_setting(addresses: Mapping[str, str], values: Mapping[str, object]) -> None:
    """Prints the `read` setting as YAML, with each current value as a comment."""
    lines = {name: f"  {_yaml(name)}: {_yaml(addresses[name])}" for name in values}
    width = min(max(map(len, lines.values()), default=0), 60)
    print("read:")
    for name, value in values.items():
        comment = json.dumps(unwrap(value), ensure_ascii=False)[:MAX_COMMENT_CHARS] + (
            f" ({value.reason})" if isinstance(value, Unreadable | Doubtful) else ""
        )
        print(f"{lines[name]:{width}}  # {''.join(char if char.isprintable() else '?' for char in comment)}")


def _yaml(text: str) -> str:
    """Formats a string for services.yml. Doubles dollar signs that AION would expand, and quotes text that YAML would misread."""
    text = text.replace("$", "$$") if "$(" in text or "$$" in text else text
    is_plain = _PLAIN_YAML.fullmatch(text) and not _YAML_WORDS.fullmatch(text) and not re.search(r": | #|[: ]$", text)
    return text if is_plain else json.dumps(text, ensure_ascii=not text.isprintable())
