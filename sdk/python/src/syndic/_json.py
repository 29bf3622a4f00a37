"""Reads the API's JSON into dataclasses, by their type annotations."""

import dataclasses
import functools
import types
import typing
from collections.abc import Callable
from typing import Any, Literal

from syndic._identifiers import AccountId

_annotations: Callable[[Any], dict[str, Any]] = functools.cache(typing.get_type_hints)


def whole_number(value: object) -> int:
    """Reads a 64-bit number, which is a JSON string, or a smaller one, which is a JSON number."""
    if type(value) is int or (isinstance(value, str) and value.isascii() and value.isdigit()):
        return int(value)
    raise ValueError(f"expected a whole number, got {value!r}")


def parse[T](cls: type[T], data: object) -> T:
    """Raises `ValueError` if a field is missing or has another type. Ignores fields that a newer node adds."""
    if not isinstance(data, dict):
        raise ValueError(f"expected an object for {cls.__name__}")
    values = {}
    for name, annotation in _annotations(cls).items():
        if (value := data.get(name.removesuffix("_"))) is not None:
            values[name] = _convert(annotation, value)
    try:
        return cls(**values)
    except TypeError as error:
        raise ValueError(str(error)) from None


def _convert(annotation: Any, value: object) -> object:
    origin, arguments = typing.get_origin(annotation), typing.get_args(annotation)
    if origin in (types.UnionType, typing.Union):
        return _convert(arguments[0], value)
    if origin is tuple and isinstance(value, list):
        return tuple(_convert(arguments[0], item) for item in value)
    if origin is Literal and value in arguments:
        return value
    if annotation is int:
        return whole_number(value)
    if annotation is AccountId:
        return AccountId.parse(str(value))
    if isinstance(annotation, type) and dataclasses.is_dataclass(annotation):
        return parse(annotation, value)
    if type(value) is (origin or annotation):
        return value
    raise ValueError(f"expected {annotation}, got {value!r}")
