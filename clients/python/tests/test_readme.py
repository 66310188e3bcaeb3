from itertools import takewhile
from pathlib import Path
from textwrap import dedent

HERE = Path(__file__).parents[1]


def test_the_microservice_of_the_readme_is_the_example() -> None:
    _, _, after = (HERE / "README.md").read_text().partition("## A microservice\n\n")
    shown = dedent("\n".join(takewhile(lambda line: not line or line.startswith("    "), after.split("\n"))))
    example = (HERE / "example" / "watch.py").read_text()
    # Without the description of the file, and what keeps an import by a test from running it.
    wanted = example.partition("import aion")[2].replace('if __name__ == "__main__":\n    ', "")
    assert shown.partition("import aion")[2].split() == wanted.split()


def test_the_example_of_state_and_its_test_are_those_of_the_manual() -> None:
    blocks = (HERE.parents[1] / "docs/clients/state.md").read_text().split("```python\n")[1:]
    example, test = (block.partition("```")[0] for block in blocks)
    assert (HERE / "example" / "peak.py").read_text().endswith(example)
    exec(example + test, {"__name__": "manual"})
