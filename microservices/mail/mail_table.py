"""Renders a list from a kanban as a plain text, HTML or CSV table. Performs no I/O."""

import csv
import html
import io
import unicodedata
from collections.abc import Callable, Iterator

import aion
from readymade import template

MAX_BODY_ROWS = 200  # Gmail truncates long mails
MAX_CELLS = 500_000  # rows that each have different fields could produce billions of cells
MAX_COLUMN_WIDTH = 40  # characters; one long text must not widen all rows
FORMULA_SIGNS = ("=", "+", "-", "@", "＝", "＋", "－", "＠")
CELL_STYLE = "border:1px solid #999;padding:2px 8px;text-align:"


class MailTable:
    """A table with one column for each field that occurs in any row, in order of first appearance."""

    def __init__(self, name: str, entries: object, display: Callable[[str], str]) -> None:
        """`display` formats a cell's text for display. Raises aion.GiveUp if the table is too large."""
        # Accept a single value too, because an expression that yields a list of one element returns just that element.
        listed = entries if isinstance(entries, list) else [] if entries is None else [entries]
        rows = [dict(_flatten(entry)) if isinstance(entry, dict) else {name: entry} for entry in listed]
        columns = list(dict.fromkeys(column for row in rows for column in row))
        if len(rows) * len(columns) > MAX_CELLS:
            raise aion.GiveUp(f"the table of '{name}' has more than {MAX_CELLS} cells, which is too much for a mail")
        values: list[list[object]] = [[*columns], *([row.get(column) for column in columns] for row in rows)]
        # The header and the rows. Each cell is a pair of its text and whether it is a number.
        self._cells = [[(display(template.as_text(value)), isinstance(value, int | float)) for value in row] for row in values]
        self._note = f"The attachment has all {len(rows)} rows." if len(rows) > MAX_BODY_ROWS else "" if rows else "The table has no rows."

    def as_text(self) -> str:
        rows = [[" ".join(text.split()) for text, _ in row] for row in self._cells[: MAX_BODY_ROWS + 1]]
        widths = [min(max(map(_width, column)), MAX_COLUMN_WIDTH) for column in zip(*rows, strict=True)]
        lines = ["  ".join(text + " " * (width - _width(text)) for text, width in zip(row, widths, strict=True)).rstrip() for row in rows]
        return "\n".join([*lines, self._note]).strip("\n")

    def as_html(self) -> str:
        def html_row(row: list[tuple[str, bool]], tag: str) -> str:
            cells = (f'<{tag} style="{CELL_STYLE}{"right" if is_number else "left"}">{html.escape(text)}</{tag}>' for text, is_number in row)
            return f"<tr>{''.join(cells)}</tr>\n"

        lines = (html_row(row, "td" if index else "th") for index, row in enumerate(self._cells[: MAX_BODY_ROWS + 1]))
        return f'<table style="border-collapse:collapse">\n{"".join(lines)}</table><p>{self._note}</p>'

    def as_csv(self) -> bytes:
        """Returns CSV with a byte order mark, so that Excel detects UTF-8. Text that starts like a formula gets a leading apostrophe, to
        prevent formula injection.
        """
        file = io.StringIO()
        rows = ([f"'{text}" if not is_number and text.lstrip().startswith(FORMULA_SIGNS) else text for text, is_number in row] for row in self._cells)
        csv.writer(file, quoting=csv.QUOTE_ALL).writerows(rows)
        return file.getvalue().encode("utf-8-sig")


def _flatten(fields: dict[str, object], prefix: str = "") -> Iterator[tuple[str, object]]:
    for name, value in fields.items():
        if isinstance(value, dict):
            yield from _flatten(value, f"{prefix}{name}.")
        else:
            yield prefix + name, value


def _width(text: str) -> int:
    """Returns the width in a monospaced font, where an East Asian wide character takes two columns."""
    return sum(2 if unicodedata.east_asian_width(character) in "WF" else 1 for character in text)
