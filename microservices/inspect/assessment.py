"""Builds the report of `run --assess inspect`: a table and a self-contained HTML page. Performs no I/O."""

import base64
import html
import math
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

import numpy as np

# The values of the setting `tolerance` to compare, in percent of the learned limit.
TOLERANCES = 80, 90, 100, 110, 125, 150, 200
MAX_PICTURES = 24  # the most pictures shown for each kind of mistake, worst first
STYLE = "body{font:16px system-ui;max-width:960px;margin:2em auto}td,th{padding:2px 12px;text-align:right}figure{display:inline-block;width:300px;"
STYLE += "margin:8px;vertical-align:top;overflow-wrap:anywhere}img{max-width:100%}text{text-anchor:middle}circle{opacity:.6}"


class ScoredPicture(NamedTuple):
    file: Path
    score: float
    # None for a training picture.
    anomaly_map: np.ndarray | None


class Assessment(NamedTuple):
    """The results for one resolution, `pixels`. `limit` is the highest score that passes. `seconds` is the CPU time per part."""

    pixels: int
    limit: float
    seconds: float
    good: list[ScoredPicture]
    bad: list[ScoredPicture]

    def mistakes(self, tolerance: int) -> tuple[list[ScoredPicture], list[ScoredPicture]]:
        """Returns the bad parts that pass and the good parts that are rejected, worst first."""
        limit = round(self.limit * tolerance / 100, 2)
        passed, rejected = (scored for scored in self.bad if scored.score <= limit), (scored for scored in self.good if scored.score > limit)
        return sorted(passed, key=lambda scored: scored.score), sorted(rejected, key=lambda scored: -scored.score)


def auroc(good: Sequence[float], bad: Sequence[float]) -> float:
    """Returns the area under the ROC curve: the probability that a bad part scores higher than a good one."""
    return float(np.sign(np.subtract.outer(bad, good)).mean() + 1) / 2


def summary_table(results: Sequence[Assessment]) -> list[list[str]]:
    """Returns the rows of the summary table, starting with the header."""
    rows = [["pixels", "AUROC", "seconds a part", "tolerance", "bad parts that pass", "good parts rejected"]]
    for result in results:
        area = auroc([scored.score for scored in result.good], [scored.score for scored in result.bad])
        for tolerance in TOLERANCES:
            passed, rejected = result.mistakes(tolerance)
            leading_cells = [str(result.pixels), f"{area:.3f}", f"{result.seconds:.2f}"] if tolerance == TOLERANCES[0] else [""] * 3
            rows.append([*leading_cells, str(tolerance), f"{len(passed)} of {len(result.bad)}", f"{len(rejected)} of {len(result.good)}"])
    return rows


def html_page(results: Sequence[Assessment], jpeg_of: Callable[[ScoredPicture], bytes]) -> str:
    """Returns the report as an HTML page."""
    parts = [f"<!doctype html><meta charset=utf-8><title>What inspect would miss</title><style>{STYLE}</style><h1>What inspect would miss</h1>"]
    for result in results:
        parts += [f"<h2>pixels: {result.pixels}</h2>", _plot(result), "<table>"]
        parts += ["<tr>" + "".join(f"<td>{cell}" for cell in row[1:]) for row in summary_table([result])] + ["</table>"]
        for title, mistakes in zip(("Bad parts that pass", "Good parts that are rejected"), result.mistakes(100), strict=True):
            parts.append(f"<h3>{title} with tolerance 100: {len(mistakes)}{f', {MAX_PICTURES} of them shown' * (len(mistakes) > MAX_PICTURES)}</h3>")
            for scored in mistakes[:MAX_PICTURES]:
                image = f'<img src="data:image/jpeg;base64,{base64.b64encode(jpeg_of(scored)).decode()}">'
                parts.append(f"<figure>{image}<figcaption>{scored.score:.2f} {html.escape(str(scored.file))}</figcaption></figure>")
    return "\n".join(parts)


def _plot(result: Assessment) -> str:
    """Plots one dot per picture as SVG. The axis is logarithmic, because severe defects score far above the rest."""
    scores = [max(scored.score, 0.1) for scored in result.good + result.bad] + [result.limit]
    low, high = min(scores), max(scores) * 1.01

    def x_of(score: float) -> int:
        return round(90 + 840 * math.log(max(score, low) / low) / math.log(high / low))

    parts = [f'<path d="M{x_of(result.limit)} 20V170" stroke="black"/><text x="{x_of(result.limit)}" y="14">limit {result.limit:.2f}</text>']
    parts += [f'<text x="{x_of(tick)}" y="190" fill="grey">{tick:.2f}</text>' for tick in np.geomspace(low, high, 8)]
    for label, colour, top, pictures in ("good", "#0072b2", 30, result.good), ("bad", "#d55e00", 105, result.bad):
        parts.append(f'<text x="30" y="{top + 33}" fill="{colour}">{label}</text>')
        for index, scored in enumerate(pictures):
            name = f"<title>{scored.score:.2f} {html.escape(str(scored.file))}</title>"
            # Scatter the dots vertically, so that equal scores don't hide each other.
            parts.append(f'<circle cx="{x_of(scored.score)}" cy="{top + index * 23 % 56}" r="5" fill="{colour}">{name}</circle>')
    return f'<svg viewBox="0 0 960 200" role="img" aria-label="The score of each picture">{"".join(parts)}</svg>'
