"""Prints the public names of a Python package: `python python_names.py PACKAGE`. It runs in the SDK's environment."""

import annotationlib
import ast
import importlib
import inspect
import pkgutil
import sys
import textwrap
from collections.abc import Iterator
from types import ModuleType

PROTOCOL_METHODS = ("__init__", "__call__", "__enter__", "__exit__", "__iter__", "__next__", "__len__", "__bytes__")


def package_names(name: str) -> Iterator[str]:
    package = importlib.import_module(name)
    found = (module.name for module in pkgutil.walk_packages(package.__path__, f"{name}."))
    for module in [package, *(importlib.import_module(each) for each in found if "._" not in each)]:
        yield module.__name__
        for member in exported(module):
            if hasattr(module, member):
                yield from describe(f"{module.__name__}.{member}", getattr(module, member), name)


def exported(module: ModuleType) -> list[str]:
    """`__all__`, or else what the module defines. Its imports are not part of its interface."""
    if hasattr(module, "__all__"):
        return list(module.__all__)
    tree = ast.parse(inspect.getsource(module))
    imports = (node for node in ast.walk(tree) if isinstance(node, ast.Import | ast.ImportFrom))
    imported = {alias.asname or alias.name.partition(".")[0] for node in imports for alias in node.names}
    # `import name as name` is an explicit re-export.
    again = {node.name for node in ast.walk(tree) if isinstance(node, ast.alias) and node.asname == node.name}
    return [name for name in vars(module) if not name.startswith("_") and name not in imported - again]


def describe(path: str, value: object, package: str) -> Iterator[str]:
    yield path
    if inspect.isfunction(value):
        yield from parameters(path, value)
    elif inspect.isclass(value) and value.__module__.partition(".")[0] == package:
        yield from (f"{path} is a {base.__name__}" for base in value.__mro__[1:-1] if base.__name__[0] != "_")
        own = [base for base in value.__mro__ if base.__module__.partition(".")[0] == package]
        for name in {name for base in own for name in attributes(base)}:
            if not name.startswith("_") or name in PROTOCOL_METHODS:
                yield f"{path}.{name}"
                yield from parameters(f"{path}.{name}", getattr(value, name, None))


def attributes(cls: type) -> Iterator[str]:
    """Methods, fields, enum members, and what a hand-written constructor assigns."""
    yield from vars(cls)
    yield from annotationlib.get_annotations(cls, format=annotationlib.Format.FORWARDREF)
    yield from getattr(cls, "__members__", {})
    constructor = vars(cls).get("__init__")
    if inspect.isfunction(constructor) and constructor.__code__.co_filename.endswith(".py"):
        for node in ast.walk(ast.parse(textwrap.dedent(inspect.getsource(constructor)))):
            if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
                yield node.attr


def parameters(path: str, function: object) -> Iterator[str]:
    """Each way to pass an argument: by position, by keyword, or not at all."""
    if not (inspect.isfunction(function) or inspect.ismethod(function)):
        return
    for index, parameter in enumerate(inspect.signature(function).parameters.values()):
        if parameter.name == "self":
            continue
        if parameter.kind in (parameter.POSITIONAL_OR_KEYWORD, parameter.KEYWORD_ONLY):
            yield f"{path}({parameter.name}=)"
        if parameter.kind is parameter.POSITIONAL_OR_KEYWORD:
            yield f"{path}({parameter.name} at {index})"
        if parameter.default is not parameter.empty:
            yield f"{path}({parameter.name} is optional)"


if __name__ == "__main__":
    print("\n".join(sorted(set(package_names(sys.argv[1])))))
