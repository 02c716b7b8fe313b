"""Keeps the package layered. Imports under TYPE_CHECKING and inside functions count like any other."""

import ast
from graphlib import CycleError, TopologicalSorter
from importlib.util import resolve_name

import pytest
from support import SOURCES


def imports_of(path, package, modules):
    for node in ast.walk(ast.parse(path.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            source = resolve_name("." * node.level + (node.module or ""), package)
            for alias in node.names:
                submodule = f"{source}.{alias.name}"
                yield submodule if submodule in modules else source


def find_cycle(root):
    """Return modules of which each imports the next, or an empty list if there is no cycle."""
    paths = [path.relative_to(root) for path in sorted(root.rglob("*.py"))]
    assert paths
    modules = {".".join(path.with_suffix("").parts).removesuffix(".__init__"): path for path in paths}
    graph = {name: imports_of(root / path, ".".join(path.parent.parts), modules) for name, path in modules.items()}
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return error.args[1][::-1]
    return []


def test_the_package_has_no_import_cycle():
    cycle = find_cycle(SOURCES)
    assert not cycle, " imports ".join(cycle)


@pytest.mark.parametrize(
    "source",
    ["import shop.a", "from . import A", "if TYPE_CHECKING:\n from .a import A", "def f():\n from . import a"],
)
def test_a_cycle_is_detected(tmp_path, source):
    (tmp_path / "shop").mkdir()
    for name, text in {"__init__": "from .a import A", "a": "from . import b", "b": source}.items():
        (tmp_path / "shop" / f"{name}.py").write_text(text)
    assert {"shop.a", "shop.b"} <= set(find_cycle(tmp_path))
