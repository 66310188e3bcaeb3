"""stage.py FOLDER: copies the site's sources into FOLDER, in the layout of the repository, so that relative links work in both."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

LINK = re.compile(r"\[([^\[\]]*)\]\(([^)#:\s]+)[^):\s]*\)")
INDEX = "docs/README.md"


def link_targets(page: str, markdown: str) -> list[str]:
    """Returns the paths that the relative links lead to, from the root of the repository."""
    return [os.path.normpath(Path(page).parent / path) for _, path in LINK.findall(markdown)]


def rewrite_links(page: str, markdown: str) -> str:
    """Points each link to a folder at that folder's README.

    Links to folders without a README and to hidden files become plain text, because the site has neither.
    """

    def replace(link: re.Match[str]) -> str:
        target = Path(link_targets(page, link[0])[0])
        if (target / "README.md").is_file():
            return f"[{link[1]}]({link[2].rstrip('/')}/README.md)"
        # link[1] is the link's text, and link[0] is the unchanged link.
        return link[1] if target.is_dir() or "/." in f"/{target}" else link[0]

    return LINK.sub(replace, markdown)


def stage(folder: Path) -> None:
    """Copies all Markdown except templates, and the files that it links to. The manual's index becomes the navigation."""
    source_files = subprocess.check_output(["git", "ls-files", "-co", "--exclude-standard", "*.md", "docs", ":!*/src/*"], text=True).splitlines()
    pages = {path: Path(path).read_text("utf-8") for path in source_files if path.endswith(".md") and Path(path).is_file()}
    links = {page: link_targets(page, text) for page, text in pages.items()}
    errors = [f"{page} links to {path}, which does not exist" for page in pages for path in links[page] if not Path(path).exists()]
    errors += [f"{page} is not listed in {INDEX}" for page in pages if page.startswith("docs/") and page not in (INDEX, *links[INDEX])]
    if errors:
        sys.exit("\n".join(errors))
    for path in filter(os.path.isfile, set(source_files).union(*links.values())):
        copy = folder / "pages" / path
        copy.parent.mkdir(parents=True, exist_ok=True)
        if path in pages:
            copy.write_text(rewrite_links(path, pages[path]), "utf-8")
        else:
            shutil.copy(path, copy)
    # Each second-level heading of the index becomes a section, with the pages that it links to.
    sections = [{text.splitlines()[0]: [path for path in link_targets(INDEX, text) if path in pages]} for text in pages[INDEX].split("\n## ")[1:]]
    navigation = json.dumps([{"Home": "README.md"}, {"Contents": INDEX}, *sections])
    (folder / "mkdocs.yml").write_text(f"{Path('config/docs/site.yml').read_text('utf-8')}nav: {navigation}\n", "utf-8")


if __name__ == "__main__":
    stage(Path(sys.argv[1]))
