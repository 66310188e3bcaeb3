"""Lists the licences of the libraries that AION redistributes, in THIRD-PARTY-NOTICES.txt and sbom.cdx.json (CycloneDX)."""

import argparse
import base64
import importlib.metadata
import json
import re
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote

LICENCE_FILE_PATTERN = re.compile(r"(?i)(^|[/_-])(licen[cs]e|notice|copying|e[dp]l-v)(?!.*\.(class|pyc?)$)[^/]*$")


class Library(NamedTuple):
    """A third-party library. `texts` holds its licence files and, for a jar, the standard licence texts, which jars often lack."""

    purl: str
    name: str
    version: str
    licences: list[str]
    origin: str
    texts: list[str]


def maven_libraries(bom: Path, repository: Path) -> Iterator[Library]:
    """Yields the libraries in a BOM written by Maven's CycloneDX plugin."""
    for component in json.loads(bom.read_bytes())["components"]:
        group, name, version = component["group"], component["name"], component["version"]
        if group == "io.aion":
            continue
        licences = [entry.get("license") or {"id": entry["expression"]} for entry in component.get("licenses", [])]
        texts = [
            text for jar in repository.joinpath(*group.split("."), name, version).glob(f"{name}-{version}.jar") for text in licence_texts_in_jar(jar)
        ]
        standard_texts = [
            base64.b64decode(licence["text"]["content"]).decode() if "text" in licence else licence.get("url", "") for licence in licences
        ]
        sites = [link["url"] for link in component.get("externalReferences", []) if link["type"] in ("website", "vcs")]
        origin = " ".join([component.get("publisher", ""), *sites]).strip()
        yield Library(
            component["purl"],
            f"{group}:{name}",
            version,
            [licence.get("id") or licence["name"] for licence in licences],
            origin,
            texts + standard_texts,
        )


def licence_texts_in_jar(path: Path) -> list[str]:
    """Returns the licence and notice files in a jar."""
    with zipfile.ZipFile(path) as jar:
        return [jar.read(name).decode(errors="replace") for name in sorted(jar.namelist()) if LICENCE_FILE_PATTERN.search(name)]


def npm_libraries(folder: Path) -> Iterator[Library]:
    """Yields the installed npm packages, except development dependencies. There are none if the web UI was not built."""
    for path, package in json.loads((folder / "package-lock.json").read_bytes())["packages"].items():
        if path and not package.get("dev") and (folder / path).is_dir():
            manifest = json.loads((folder / path / "package.json").read_bytes())
            name, version = manifest["name"], manifest["version"]
            texts = [file.read_text("utf-8") for file in sorted((folder / path).iterdir()) if LICENCE_FILE_PATTERN.search(file.name)]
            yield Library(f"pkg:npm/{quote(name)}@{version}", name, version, [manifest.get("license", "")], manifest.get("homepage", ""), texts)


def python_libraries(folder: Path) -> Iterator[Library]:
    """Yields the wheels and installed Python packages anywhere in the folder."""
    search_paths = sorted(str(path) for pattern in ("*.whl", "site-packages") for path in folder.rglob(pattern))
    for distribution in importlib.metadata.distributions(path=search_paths):
        metadata = distribution.metadata
        classifier_licences = [line.split(" :: ")[-1] for line in metadata.get_all("Classifier", []) if line.startswith("License ::")]
        texts = [file.read_text("utf-8") for file in distribution.files or [] if LICENCE_FILE_PATTERN.search(str(file))]
        first_lines = [text.strip().partition("\n")[0] for text in [*metadata.get_all("License", []), *texts]]
        licences = metadata.get_all("License-Expression") or classifier_licences or first_lines[:1]
        origin = " ".join([*metadata.get_all("Home-page", []), *metadata.get_all("Project-URL", [])][:1])
        yield Library(
            f"pkg:pypi/{distribution.name.lower().replace('_', '-')}@{distribution.version}",
            distribution.name,
            distribution.version,
            licences,
            origin,
            texts,
        )


def format_notices(libraries: list[Library]) -> str:
    """Returns the notices file: the list of libraries, followed by each distinct licence text."""
    text_numbers: dict[str, int] = {}
    lines = ["AION contains these libraries of others, unchanged. The numbered texts follow the list.", ""]
    for library in libraries:
        references = sorted({text_numbers.setdefault(text.strip(), len(text_numbers) + 1) for text in library.texts if text})
        lines += [
            f"{library.name} {library.version}",
            f"    {', '.join(library.licences)} {references or ''}".rstrip(),
            f"    {library.origin}".rstrip(),
        ]
    for text, number in text_numbers.items():
        lines += ["", f" [{number}] ".center(80, "="), "", text]
    return "\n".join([*lines, ""])


def format_sbom(libraries: list[Library]) -> str:
    """Returns a CycloneDX SBOM. It has no timestamp or serial number, so that builds are reproducible."""
    components = [
        {
            "type": "library",
            "name": library.name,
            "version": library.version,
            "purl": library.purl,
            "licenses": [{"license": {"name": name}} for name in library.licences],
        }
        for library in libraries
    ]
    return json.dumps({"bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1, "components": components}, indent=1)


def module_bom(bom: Path, module: str, dependency_list: str) -> str:
    """Returns one module's BOM: the libraries of the aggregate ``bom`` that the module's dependency:collect output lists.

    The aggregate's own dependency graph can't be used for this, because it mixes the exclusions of all modules.
    """
    aggregate = json.loads(bom.read_bytes(), object_hook=lambda part: {key: value for key, value in part.items() if key != "text"})
    jars = set(re.findall(r"(\S+?):(\S+?):jar:(?:\S+:)?(\S+):(?:compile|runtime)", dependency_list))
    components = [component for component in aggregate["components"] if (component["group"], component["name"], component["version"]) in jars]
    header = {key: aggregate[key] for key in ("bomFormat", "specVersion", "version")}
    return json.dumps(header | {"metadata": {"component": {"type": "application", "name": module}}, "components": components}, indent=1)


def main() -> None:
    """Writes the files. Fails if a library declares no licence."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="gets both files, and is searched for Python packages")
    parser.add_argument("--npm", type=Path, help="a folder with package-lock.json and node_modules")
    parser.add_argument("--maven", type=Path, help="a BOM with licence texts")
    parser.add_argument("--repository", type=Path, help="Maven's local repository")
    parser.add_argument("--modules", type=Path, help="a folder in which each MODULE.txt of dependency:collect gets a MODULE/application.cdx.json")
    args = parser.parse_args()
    found = [
        *python_libraries(args.folder),
        *(npm_libraries(args.npm) if args.npm else []),
        *(maven_libraries(args.maven, args.repository) if args.maven else []),
    ]
    libraries = sorted({library.purl: library for library in found}.values())
    if unlicensed := [library.purl for library in libraries if not any(library.licences)]:
        sys.exit(f"These libraries name no licence, so AION can't pass them on. Take another version or library: {', '.join(unlicensed)}")
    (args.folder / "THIRD-PARTY-NOTICES.txt").write_text(format_notices(libraries), "utf-8")
    (args.folder / "sbom.cdx.json").write_text(format_sbom(libraries), "utf-8")
    for dependency_file in args.modules.glob("*.txt") if args.modules else []:
        dependency_file.with_suffix("").mkdir(exist_ok=True)
        (dependency_file.with_suffix("") / "application.cdx.json").write_text(
            module_bom(args.maven, dependency_file.stem, dependency_file.read_text("utf-8")), "utf-8"
        )


if __name__ == "__main__":
    main()
