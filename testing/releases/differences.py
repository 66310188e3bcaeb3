"""Describes how two results differ, and reads and writes the reviewed differences."""

import re
from collections import Counter
from dataclasses import dataclass, field, replace

from cases import WORD

REFUSED = ["refused"]
UNEXPLAINED = "## unexplained"

EVENT = re.compile(r"[-+] (?:test \d+: )?(?P<service>\S+) (?P<action>.*?) at [\d.]+s\b")
"""Matches the line of an output, a dead letter or a machine write that is lost or gained."""
NO_DECISIONS = {"cleared", "dead"}
USUAL_FIELDS = {"machine.source", "machine.interval", "machine.faults"}

Fact = tuple[str, frozenset[tuple[str, str]]]


@dataclass(frozen=True, order=True)
class Difference:
    """How today's result of a case differs from a release's. The word is empty if the case has no placeholder."""

    lines: tuple[str, ...]
    case: str
    release: str
    word: str
    reason: str = field(default="", compare=False)

    def needs_reason(self) -> bool:
        """Returns whether a file is refused, or an output, a dead letter or a machine write is lost or gained."""
        return any(line == "+ refused" or EVENT.match(line) for line in self.lines)

    def applied_to(self, word: str) -> "Difference":
        """Returns this difference with the word in place of the placeholder."""
        return replace(self, lines=tuple(line.replace(WORD, word) for line in self.lines), word=word)


@dataclass
class Kind:
    """A heading of the reviewed file, with its comments, its new output fields and its differences."""

    heading: str
    comments: list[str] = field(default_factory=list)
    new_fields: list[tuple[str, str]] = field(default_factory=list)
    differences: list[Difference] = field(default_factory=list)


def parse_facts(result: list[str]) -> list[Fact]:
    """Splits each fact into its heading and its fields."""
    rows = [fact.split("\t") for fact in result]
    return [(row[0], frozenset((cell.partition("=")[0], cell.partition("=")[2]) for cell in row[1:])) for row in rows]


def describe(before: list[str], today: list[str], new_fields: set[str]) -> tuple[str, ...]:
    """Returns a line for each fact that is lost (-), gained (+) or changed (~). A file that the release refused has none."""
    if REFUSED in (before, today):
        return () if before == REFUSED else ("+ refused",)
    old_facts, new_facts = Counter(parse_facts(before)), Counter(parse_facts(today))
    lost, gained = list((old_facts - new_facts).elements()), list((new_facts - old_facts).elements())
    lines = []
    for heading, fields in lost:
        old = dict(fields)
        candidates = [fact for fact in gained if fact[0] == heading]
        if not candidates:
            lines.append(f"- {heading}{identify(old)}")
            continue
        nearest = candidates[min(range(len(candidates)), key=[len(fields ^ fact[1]) for fact in candidates].__getitem__)]
        gained.remove(nearest)
        new = {name: value for name, value in nearest[1] if name in old or re.sub(r"\[\d+\]$", "", name) not in new_fields}
        changes = {name: f"{old.get(name, '(none)')} -> {new.get(name, '(none)')}" for name in old | new if old.get(name) != new.get(name)}
        if changes:
            lines.append(f"~ {heading}{show(changes)}")
    lines += [describe_gain(heading, dict(fields)) for heading, fields in gained]
    return tuple(sorted(lines))


def describe_gain(heading: str, fields: dict[str, str]) -> str:
    """Returns the line of a gained fact. A gained reading lists its values, because no recording has them."""
    event = EVENT.match(line := f"+ {heading}")
    if not event or event["action"] in {"raised", "cleared"}:
        return line + identify(fields)
    return line + show({name: value for name, value in fields.items() if name not in USUAL_FIELDS})


def entries(lines: tuple[str, ...]) -> list[tuple[str, ...]]:
    """Divides the lines so that no entry has two decisions. A decision is a write, a route or a `raised` that is lost or gained.

    A route or `raised` that repeats stays in one entry. The other lines of a service join its first decision, and the rest forms one entry.
    """
    decisions: dict[tuple[str, str], list[str]] = {}
    others = []
    for line in lines:
        if (event := EVENT.match(line)) and event["action"] not in NO_DECISIONS:
            decision = line if event["action"].startswith("writes ") else line[0] + event["action"]
            decisions.setdefault((event["service"], decision), []).append(line)
        else:
            others.append(line)
    rest: list[str] = []
    for line in others:
        service = re.sub(r"^. (test \d+: )?", "", line).split(" ")[0]
        next((group for key, group in decisions.items() if key[0] == service), rest).append(line)
    return [tuple(sorted(group)) for group in [*decisions.values(), rest] if group]


def identify(fields: dict[str, str]) -> str:
    """Formats the fields that tell a fact from the others with its heading."""
    return show({name: fields[name] for name in ("machine.name", "tag", "level", "cause") if name in fields})


def show(fields: dict[str, str]) -> str:
    """Formats fields for the end of a line."""
    return "".join(f", {name}={value}" for name, value in sorted(fields.items())).rstrip()


def parse(text: str) -> list[Kind]:
    """Reads the reviewed file. The first kind has no heading, and holds the file's opening comment."""
    kinds = [Kind("")]
    for paragraph in re.split(r"\n\n+", text.strip()):
        rows = paragraph.splitlines()
        lines = tuple(row for row in rows if row[:2] in {"+ ", "- ", "~ "})
        reason = " ".join(row.removeprefix("why: ") for row in rows if row.startswith("why: "))
        for row in rows:
            if row.startswith("why: "):
                continue
            if row.startswith("## "):
                kinds.append(Kind(row))
            elif row.startswith("#"):
                kinds[-1].comments.append(row)
            elif match := re.fullmatch(r"new field since (\w+): (\S+)", row):
                kinds[-1].new_fields.append((match[1], match[2]))
            elif match := re.fullmatch(r"([^\s*]+) in ([\w ]+)(?:: ([^*]+))?", row):
                words = (match[3] or "").split(" ")
                kinds[-1].differences += [Difference(lines, match[1], release, word, reason) for release in match[2].split() for word in words]
            elif row not in lines:
                message = f"Cannot read this line of the reviewed differences. Name each case and word, without wildcards: {row}"
                raise SystemExit(message)
    return kinds


def render(kinds: list[Kind]) -> str:
    """Writes the reviewed file. Cases with equal lines share a paragraph."""
    paragraphs = []
    for kind in kinds:
        if kind.heading and not kind.new_fields and not kind.differences:
            continue
        fields = [f"new field since {release}: {name}" for release, name in kind.new_fields]
        paragraphs.append("\n".join([kind.heading, *kind.comments, *fields]).strip())
        words: dict[tuple[tuple[str, ...], str, str], list[str]] = {}
        for one in sorted(set(kind.differences), key=lambda one: (one.case, one)):
            lines = (*one.lines, f"why: {one.reason}") if one.reason else one.lines
            words.setdefault((lines, one.case, one.release), []).append(one.word)
        releases: dict[tuple[str, ...], dict[tuple[str, str], list[str]]] = {}
        for (lines, case, release), its_words in words.items():
            releases.setdefault(lines, {}).setdefault((case, " ".join(its_words)), []).append(release)
        for lines, places in releases.items():
            rows = [f"{case} in {' '.join(names)}{text and ': '}{text}" for (case, text), names in places.items()]
            paragraphs.append("\n".join([*rows, *lines]))
    return "\n\n".join(paragraphs) + "\n"


def generalize(differences: list[Difference]) -> list[Difference]:
    """Puts the placeholder back where that gives several words the same lines, so that they share a paragraph."""

    def with_placeholder(one: Difference) -> tuple[str, ...]:
        return tuple(re.sub(rf"(?<=[._\" ]){re.escape(one.word)}(?=[=\" ])", WORD, line) if one.word else line for line in one.lines)

    counts = Counter((with_placeholder(one), one.case, one.release) for one in differences)
    return [replace(one, lines=with_placeholder(one)) if counts[with_placeholder(one), one.case, one.release] > 1 else one for one in differences]
