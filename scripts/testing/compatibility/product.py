"""What AION itself promises, one line a thing, read from files that its tests keep true."""

import json
import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from java_source import Records, without_comments


def commands(project: Path) -> Iterator[str]:
    """Commands and options of aionctl, as its manual lists them: ``aionctl get services --output``."""
    in_code = _options_in_code(project)
    manual = (project / "docs/reference/aionctl.md").read_text("utf-8")
    long = dict(re.findall(r"`(-\w)`, `(--[\w-]+)", manual))
    for command, text in re.findall(r"^### (aionctl[^\n]*)\n+```text\n(.*?)^```", manual, re.MULTILINE | re.DOTALL):
        # A build writes the manual. Until then, it may still list what the code has lost.
        if command.split()[-1] not in in_code:
            continue
        yield command
        usage = re.split(r"\n(?! )", text)[0].replace("[CONNECTION]", "--url --status-url --log-url --token-file --timeout")
        table = re.findall(r"^ +(-\w), (--[\w-]+)", text, re.MULTILINE)
        options = set(re.findall(r"(?<![\w-])--[\w-]+", usage)) | {name for pair in table for name in pair}
        options |= {"-" + letter for group in re.findall(r"(?<![\w-])-(\w+)", usage) for letter in group}
        options |= {long[option] for option in options if option in long}
        # The manual shows one name of an option that has several.
        yield from sorted({f"{command} {name}" for names in in_code[command.split()[-1]] if names & options for name in names})


def _options_in_code(project: Path) -> dict[str, list[set[str]]]:
    """The names of each option in the sources of aionctl, by the last word of the command."""
    sources = {file.stem: without_comments(file.read_text("utf-8")) for file in project.glob("aionctl/src/main/java/**/*.java")}
    options: dict[str, list[set[str]]] = defaultdict(lambda: [{"-h", "--help"}, {"-V", "--version"}])  # picocli's own

    def below(name: str) -> Iterator[set[str]]:
        source = sources.get(name, "")
        for names in re.findall(r"\bnames = (\{.*?\}|\".*?\")", source, re.DOTALL):
            yield set(re.findall(r"\"(-.*?)\"", names))
        for part in re.findall(r"\bclass \w+ extends (\w+)|@Mixin\s+(?:private |final )*(\w+)", source):
            if name not in part:  # a nested command extends the class of its file
                yield from below("".join(part))

    for name, source in sources.items():
        for command in re.findall(r"@Command\(\s*name = \"([\w-]+)\"", source):
            options[command] += below(name)
        for group in re.findall(r"([\w-]+)\" ->\s*CommandGroup\.of", source):
            options[group] += []
    return options


def http_calls(project: Path) -> Iterator[str]:
    """Calls over HTTP, their parameters, and the fields of their bodies (``<-``) and answers (``->``), from the OpenAPI document."""
    document = json.loads((project / "docs/reference/openapi.json").read_text("utf-8"))

    def fields(node: object, seen: tuple[str, ...] = ()) -> Iterator[str]:
        match node:
            case {"$ref": str(reference)} if reference not in seen:
                for name, schema in document["components"]["schemas"][reference.rpartition("/")[2]].get("properties", {}).items():
                    yield name
                    yield from (f"{name}.{below}" for below in fields(schema, (*seen, reference)))
            case dict():
                yield from fields(list(node.values()), seen)
            case list():
                yield from (field for inner in node for field in fields(inner, seen))

    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            call = f"{method.upper()} {path}"
            yield call
            yield from (f"{call}?{parameter['name']}=" for parameter in operation.get("parameters", []) if parameter["in"] == "query")
            yield from (f"{call} <- {field}" for field in fields(operation.get("requestBody")))
            yield from (f"{call} -> {field}" for field in fields(operation["responses"]))


def grpc_calls(project: Path) -> Iterator[str]:
    """Calls, fields and values of the gRPC interface."""
    source = re.sub(r"//.*", "", (project / "common-kanban/src/main/protobuf/kanban.proto").read_text("utf-8"))
    package = re.findall(r"package (\w+);", source)[0]
    for name, body in re.findall(r"(?:service|message|enum) (\w+) \{(.*?)^\}", source, re.MULTILINE | re.DOTALL):
        yield from (f"{package}.{name}: {' '.join(line.split())}" for line in re.split(r"[;\n]", body) if line.strip())


def properties(project: Path) -> Iterator[str]:
    """Properties of the services, and of microservices with Spring Boot, from the records that Spring fills."""
    records = Records(project)
    for file in [*project.glob("*/src/main/java/**/*Properties.java"), *project.glob("clients/java/src/main/java/**/*Properties.java")]:
        for prefix in re.findall(r'@ConfigurationProperties\("([\w.-]+)"\)', file.read_text("utf-8")):
            names = set(records.fields(file.stem, file))
            groups = {name.rpartition(".")[0] for name in names}
            yield from (f"{prefix}." + re.sub("[A-Z]", lambda letter: "-" + letter[0].lower(), name) for name in names - groups)


def services_keys(project: Path) -> Iterator[str]:
    """Keys of services.yml, and the words that are values of one."""
    schema = json.loads((project / "common-pipeline/src/main/resources/io/aion/services/services.schema.json").read_text("utf-8"))
    # A build writes the schema from this table. Until then, it may still have what the table has lost.
    table = "".join(file.read_text("utf-8") for file in project.glob("common-pipeline/src/main/java/io/aion/services/keys/*Keys.java"))
    in_code = set(re.findall(r'\bKey\.\w+\(\s*"(\w+)"', table))
    for settings in (*project.glob("microservices/*/settings.json"), *project.glob("common-pipeline/src/main/resources/**/settings.json")):
        in_code |= {settings.parent.name, *re.findall(r'"(\w+)": \{', settings.read_text("utf-8"))}

    def below(node: dict[str, object], path: str) -> Iterator[str]:
        if "$ref" in node:
            yield from below(schema["$defs"][str(node["$ref"]).rsplit("/", 1)[1]], path)
        choices = node.get("anyOf")
        for choice in choices if isinstance(choices, list) else ():
            yield from below(choice, path)
        values = node.get("enum")
        if isinstance(values, list) and True not in values:
            yield from (f"{path}: {value}" for value in values if value is not None)
        keys = node.get("properties")
        for key, value in keys.items() if isinstance(keys, dict) else ():
            if key not in in_code:
                continue
            yield f"{path}.{key}".lstrip(".")
            yield from below(value, f"{path}.{key}".lstrip("."))
        for inner in (node.get("additionalProperties"), node.get("items")):
            if isinstance(inner, dict):
                yield from below(inner, path + ("[]" if inner is node.get("items") else ".NAME"))

    yield from below(schema, "")


def environment(project: Path) -> Iterator[str]:
    """Environment variables in the code, if the docs have named them once."""
    name = r"(?:DEBUG|MSNUMBER|[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+)"
    pages = [project / "README.md", *project.glob("docs/**/*.md"), *project.glob("clients/*/README.md")]
    pages += project.glob("config/compatibility/environment.txt")
    told = {variable for page in pages for variable in re.findall(rf"\b{name}\b", page.read_text("utf-8"))}
    sources = [*project.glob("*/src/main/java/**/*.java"), *project.glob("scripts/*")]
    for role in ("lib", "kubernetes", "building", "testing/support"):
        sources += project.glob(f"scripts/{role}/*.sh")
    for source in filter(Path.is_file, sources):
        used = re.findall(rf"(?:\"|\$\{{?)({name})\b", source.read_text("utf-8"))
        yield from (variable for variable in used if variable in told and not variable.startswith("AION_TEST"))


def make_targets(project: Path) -> Iterator[str]:
    """Targets of make, and the settings that each takes: ``make run FOR=``."""
    makefile = (project / "Makefile").read_text("utf-8")
    variables = dict(re.findall(r"^(\w+) = (.*)", makefile, re.MULTILINE))

    def settings(text: str) -> Iterator[str]:
        for name in re.findall(r"\$\((?:if \$\()?(\w+)\)", text):
            if name in variables:
                yield from settings(variables[name])
            elif name.isupper() and name != "MAKEFILE_LIST":
                yield name

    for target, recipe in re.findall(r"^([a-z-]+):.*\n((?:\t.*\n?)*)", makefile, re.MULTILINE):
        yield f"make {target}"
        yield from (f"make {target} {name}=" for name in settings(recipe))
