"""Lists the public API of each client, one element per line. Each optional parameter has its own line, so adding one changes no other line."""

import ast
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from java_source import in_parentheses, parts


class LeftOutError(Exception):
    """Raised, with the reason, if this machine can't read an interface."""


def output_of(command: list[str | Path], folder: Path) -> str:
    """Runs the command and returns its output."""
    done = subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8", check=False)
    if done.returncode:
        raise SystemExit(f"✗ {command[0]} has failed:\n{done.stdout}{done.stderr}")
    return done.stdout


# --- Python ------------------------------------------------------------------------------------------------------------


def python(project: Path) -> Iterator[str]:
    """Yields the API of the modules ``aion`` and ``aion.testing``, from their sources."""
    folder = project / "clients/python/src/aion"
    modules = {file.stem: ast.parse(file.read_text("utf-8")) for file in folder.glob("*.py")}
    origins = {
        alias.name: node.module.removeprefix("aion.")
        for node in modules["__init__"].body
        if isinstance(node, ast.ImportFrom) and node.module
        for alias in node.names
    } | {"StaticKanban": "static", "AsyncStaticKanban": "static"}  # the types of a client's field `static`
    for name, module in origins.items():
        for node in modules[module].body if module in modules else ():
            if getattr(node, "name", "") == name or name in _assigned(node):
                yield from _python_element(node, f"aion.{name}")
    for node in modules["testing"].body:
        if isinstance(node, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef) and not node.name.startswith("_"):
            yield from _python_element(node, f"aion.testing.{node.name}")


def _assigned(node: ast.AST) -> list[str]:
    targets = node.targets if isinstance(node, ast.Assign) else [node.target] if isinstance(node, ast.AnnAssign) else []
    return [target.id if isinstance(target, ast.Name) else target.attr for target in targets if isinstance(target, ast.Name | ast.Attribute)]


def _python_element(node: ast.AST, name: str) -> Iterator[str]:
    if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
        yield from _python_function(node, name, method=False)
    elif not isinstance(node, ast.ClassDef):
        yield name
    else:
        yield name
        yield from (f"{name} is a {ast.unparse(base)}" for base in node.bases)
        for member in node.body:
            if isinstance(member, ast.FunctionDef | ast.AsyncFunctionDef):
                decorators = {ast.unparse(decorator) for decorator in member.decorator_list}
                if member.name == "__init__":
                    yield from _python_function(member, name, method=True)
                    yield from (f"{name}.{field}" for inner in ast.walk(member) for field in _assigned(inner) if _public(field) and _own(inner))
                elif _public(member.name) and "property" in decorators:
                    yield f"{name}.{member.name}"
                elif _public(member.name):
                    yield from _python_function(member, f"{name}.{member.name}", method="staticmethod" not in decorators)
            else:
                yield from (f"{name}.{field}" for field in _assigned(member) if _public(field))
        fields = [
            (member.target.id, member.value) for member in node.body if isinstance(member, ast.AnnAssign) and isinstance(member.target, ast.Name)
        ]
        # Only the client creates a dataclass with a private field, so its constructor is not public.
        if any("dataclass" in ast.unparse(decorator) for decorator in node.decorator_list) and all(_public(field) for field, _ in fields):
            yield f"{name}({', '.join(field for field, value in fields if value is None)})"
            yield from (f"{name}({field}=)" for field, value in fields if value is not None)


def _public(name: str) -> bool:
    return not name.startswith("_") or name in {"__enter__", "__exit__", "__aenter__", "__aexit__", "__iter__"}


def _own(node: ast.AST) -> bool:
    """Returns whether the statement assigns to a field of ``self``."""
    return "self." in ast.unparse(node).split("=")[0]


def _python_function(node: ast.FunctionDef | ast.AsyncFunctionDef, name: str, *, method: bool) -> Iterator[str]:
    arguments = node.args
    places = [argument.arg for argument in arguments.posonlyargs + arguments.args][1 if method else 0 :]
    if any(place.startswith("_") for place in places):
        return
    required = places[: len(places) - len(arguments.defaults)]
    named = [(argument.arg, default) for argument, default in zip(arguments.kwonlyargs, arguments.kw_defaults, strict=True)]
    required += [f"{argument}=" for argument, default in named if default is None]
    optional = places[len(places) - len(arguments.defaults) :] + [argument for argument, default in named if default is not None]
    awaited = "await " if isinstance(node, ast.AsyncFunctionDef) and not name.endswith("__") else ""
    yield f"{awaited}{name}({', '.join(required)})"
    yield from (f"{name}({argument}=)" for argument in [*optional, *(f"*{rest.arg}" for rest in [arguments.vararg, arguments.kwarg] if rest)])


# --- Go ----------------------------------------------------------------------------------------------------------------


def go(project: Path) -> Iterator[str]:
    """Yields the API of the packages ``kanban`` and ``cache``, from ``go doc``."""
    if not shutil.which("go"):
        raise LeftOutError("there is no go (sudo apt-get install golang-go)")
    for package in ("kanban", "cache"):
        folder = project / "clients/go" / ("" if package == "kanban" else package)
        text = output_of(["env", "GOTOOLCHAIN=local", "GOFLAGS=-mod=readonly", "go", "doc", "-all", "."], folder)
        inside = ""
        for line in re.sub(r"\s*//.*", "", text).splitlines():
            if inside and line.startswith(("}", ")")):
                inside = ""
            elif inside and line.strip():
                yield f"{package}: {inside}{' '.join(line.split()).split(' = ')[0]}"
            elif match := re.match(r"(?:type (\w+) (?:struct|interface) \{|(const|var) \()$", line):
                inside = match[1] + "." if match[1] else match[2] + " "
                if match[1]:
                    yield f"{package}: {line[:-2]}"
            elif line.startswith(("func ", "type ", "const ", "var ")):
                yield f"{package}: {line.split(' = ')[0]}"


# --- Node.js -----------------------------------------------------------------------------------------------------------


def node(project: Path) -> Iterator[str]:
    """Yields the API of the modules ``@aion/kanban`` and ``@aion/kanban/testing``, from the declarations that tsc generates."""
    tools = project / "avis-frontend/node_modules"
    if not tools.is_dir():
        raise LeftOutError("TypeScript is not there yet (make build installs it with the web page)")
    with tempfile.TemporaryDirectory() as folder:
        at = Path(folder)
        for name in ("src", "tsconfig.json", "package.json"):
            os.symlink(project / "clients/node" / name, at / name)
        os.symlink(tools, at / "node_modules")
        output_of([tools / ".bin/tsc", "--preserveSymlinks", "--noCheck", "--emitDeclarationOnly", "--removeComments", "--outDir", "types"], at)
        index = (at / "types/index.d.ts").read_text("utf-8")
        for names, file in re.findall(r"export (?:type )?\{ (.*?) \} from '\./(.*?)\.js';", index):
            types = (at / f"types/{file}.d.ts").read_text("utf-8")
            yield from _typescript(types, "", {name.removeprefix("type ") for name in names.split(", ")})
        yield from _typescript((at / "types/testing.d.ts").read_text("utf-8"), "testing ", None)


def web(project: Path) -> Iterator[str]:
    """Yields the API of the modules ``@aion/page`` and ``@aion/page/react``, from their type declarations."""
    for file, module in (("types", ""), ("react", "react ")):
        types = re.sub(r"^ *(/\*\*(?s:.*?)\*/|//.*)\n", "", (project / f"clients/web/src/{file}.d.ts").read_text("utf-8"), flags=re.MULTILINE)
        # Converts the indentation to that of tsc.
        yield from _typescript(types.replace("\n  ", "\n    "), module, None)


def _typescript(types: str, module: str, names: set[str] | None) -> Iterator[str]:
    # Matches an export, including its indented lines and its closing line.
    exported = r"^export (?:declare )?(?:abstract )?(class|interface|type|function|const) (\w+)(.*(?:\n[ }].*)*)"
    for kind, name, rest in re.findall(exported, types, re.MULTILINE):
        if names is not None and name not in names:
            continue
        head, _, body = rest.rstrip(";").partition("{")
        if kind not in {"class", "interface"} and head != " = ":
            yield from _typescript_member(f"{module}{kind} {name}{rest.rstrip(';')}")
            continue
        yield f"{module}{kind} {name}{head}".rstrip(" =")
        for member in re.split(r";\n(?=    [^\s}]|$)", body.removesuffix("}")):
            if member.strip() and not re.match(r"\s*(#|private |protected )", member):
                yield from _typescript_member(f"{module}{name}.{member.strip()}")


def _typescript_member(text: str) -> Iterator[str]:
    text = " ".join(text.split())
    function = re.match(r"[^(:=]*\(", text)
    if not function:
        yield text
        return
    inside = in_parentheses(text, function.end())
    optional = [part for part in parts(inside) if re.match(r"(\.\.\.)?(\w+\?|\{.*\}\?):", part)]
    yield f"{function[0]}{', '.join(part for part in parts(inside) if part not in optional)}{text[function.end() + len(inside) :]}"
    for part in optional:
        # For a destructured options object, the function's internal names are not part of the API.
        options = re.sub(r"^\{.*?\}(?=\?:)", "", part)
        fields = re.fullmatch(r"\?: \{ (.*); \}", options)
        yield from (f"{function[0]}{field})" for field in (fields[1].split("; ") if fields else [options]))


# --- Java --------------------------------------------------------------------------------------------------------------


def java(project: Path) -> Iterator[str]:
    """Yields the API of the client and the Spring Boot starter, including every type that they expose, from the compiled classes."""
    classes = [project / "common-kanban/target/classes", project / "clients/java/target/classes"]
    for folder in classes:
        built = max((file.stat().st_mtime for file in folder.glob("**/*.class")), default=0)
        if built < max(file.stat().st_mtime for file in folder.parents[1].glob("src/main/java/**/*.java")):
            raise LeftOutError("the Java client is not built yet, or has changed since (make build)")
    javap = Path(output_of([project / "scripts/jdk"], project).strip()) / "bin/javap"
    offered = {
        str(file.relative_to(folder).with_suffix("")).replace("/", ".")
        for folder in classes
        for package in ("client", "client/testing", "spring/client", "cache", "kanban", "messaging", "topology")
        for file in (folder / "io/aion" / package).glob("[A-Z]*.class")
        if not re.search(r"\$\d", file.name)
    }
    seen: set[str] = set()
    while new := offered - seen:
        seen |= new
        text = output_of([javap, "-public", "-cp", os.pathsep.join(map(str, classes)), *sorted(new)], project)
        for head, body in re.findall(r"^((?:public|abstract|final|static|class|interface|enum)\b.*?) \{\n(.*?)^\}", text, re.MULTILINE | re.DOTALL):
            if not head.startswith("public"):
                continue
            name = re.findall(r"(?:class|interface) ([\w.$]+)", head)[0]
            members = [" ".join(line.split()).rstrip(";").replace(" synchronized ", " ") for line in body.splitlines() if line.strip()]
            # Omits equals, hashCode and toString, which every class has.
            lines = [head, *(f"{name}: {line}" for line in members if not re.search(r" (equals\(java\.lang\.Object|hashCode\(|toString\()", line))]
            yield from lines
            offered |= {found for line in lines for found in re.findall(r"\bio\.aion\.[\w.$]*[\w$]", line) if re.search(r"\.[A-Z][\w$]*$", found)}
