"""Parses the records in Java sources, whose components name the configuration properties."""

import os
import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path


def without_comments(source: str) -> str:
    """Returns the source without its comments."""
    return re.sub(r"/\*.*?\*/|^\s*//.*?$", "", source, flags=re.MULTILINE | re.DOTALL)


def in_parentheses(text: str, start: int) -> str:
    """Returns the text between the opening parenthesis just before ``start`` and its closing parenthesis."""
    depth, end = 1, start
    while depth:
        depth += {"(": 1, ")": -1}.get(text[end], 0)
        end += 1
    return text[start : end - 1]


def parts(text: str) -> list[str]:
    """Splits the text at the commas that are outside any brackets."""
    found, depth = [""], 0
    for before, letter in zip(" " + text, text, strict=False):
        depth += (letter in "([{<") - (letter in ")]}" or (letter == ">" and before not in "=-"))
        if letter == "," and depth == 0:
            found.append("")
        else:
            found[-1] += letter
    return [" ".join(part.split()) for part in found if part.strip()]


class Records:
    """Indexes all records of the project by their simple names."""

    def __init__(self, project: Path) -> None:
        """Reads the sources of all modules."""
        self._by_name: dict[str, list[tuple[Path, list[str]]]] = defaultdict(list)
        for file in [*project.glob("*/src/main/java/**/*.java"), *project.glob("clients/java/src/main/java/**/*.java")]:
            source = without_comments(file.read_text("utf-8"))
            for record in re.finditer(r"\brecord (\w+)(?:<[^(]*>)?\(", source):
                self._by_name[record[1]].append((file, parts(in_parentheses(source, record.end()))))

    def fields(self, type_name: str, user: Path, seen: tuple[str, ...] = ()) -> Iterator[str]:
        """Yields the field names of a type as the file ``user`` refers to it, including nested fields such as ``instances.state``."""
        for name in re.findall(r"(?:\w+\.)*(\w+)", type_name):
            if name not in self._by_name or name in seen or re.search(rf"\b(?:enum|interface|class) {name}\b", user.read_text("utf-8")):
                continue
            file, components = self._meant(name, user)
            for component in components:
                inner, field = re.sub(r"@\w+(\([^)]*\))?", "", component).rsplit(" ", 1)
                named = re.search(r'@Name\("([^"]+)"\)', component)
                field = named[1] if named else field
                yield field
                yield from (f"{field}.{below}" for below in self.fields(inner, file, (*seen, name)))

    def _meant(self, name: str, user: Path) -> tuple[Path, list[str]]:
        """Returns the record of this name that ``user`` imports, or else the nearest one."""
        imported = re.search(rf"^import ([\w.]+)\.{name};", user.read_text("utf-8"), re.MULTILINE)
        place = imported[1].replace(".", "/") if imported else "/"
        return max(self._by_name[name], key=lambda found: (place in str(found[0]), len(os.path.commonprefix([str(found[0]), str(user)]))))
