"""The building blocks of the canonical binary encoding. `syndic.wire` and `syndic.ledger` combine them."""

import enum
import re
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from typing import Any, TypeVar

# Unused here, but released as public names.
T = TypeVar("T")
E = TypeVar("E", bound=enum.Enum)

TEXT_CHARACTERS_MAX = 140
_CONTROL_CHARACTER = re.compile("[\x00-\x1f\x7f-\x9f]")
_SINGLE_BYTE_MAX = 250
#: The marker of each longer integer, with its number of bytes and its smallest value.
_INTEGER_FORMS = {251: (2, 251), 252: (4, 1 << 16), 253: (8, 1 << 32), 254: (16, 1 << 64)}


class EncodeError(ValueError):
    """A value has the wrong type or exceeds a limit. The message starts with the path to the field."""


class DecodeError(ValueError):
    """The bytes are not the canonical encoding of a value."""


class Reader:
    def __init__(self, data: bytes) -> None:
        self._data = data
        self._position = 0

    @property
    def remaining(self) -> int:
        return len(self._data) - self._position

    def take(self, count: int) -> bytes:
        if count > self.remaining:
            raise DecodeError("the input ends too early")
        self._position += count
        return self._data[self._position - count : self._position]

    def integer(self, maximum: int) -> int:
        value = self.take(1)[0]
        if value > _SINGLE_BYTE_MAX:
            if value not in _INTEGER_FORMS:
                raise DecodeError(f"{value} is not the start of an integer")
            size, smallest = _INTEGER_FORMS[value]
            value = int.from_bytes(self.take(size), "little")
            if value < smallest:
                raise DecodeError(f"the integer {value} is not in its shortest form")
        if value > maximum:
            raise DecodeError(f"{value} exceeds the maximum of {maximum}")
        return value


def _write_integer(value: int, output: bytearray) -> None:
    for marker, (size, smallest) in reversed(_INTEGER_FORMS.items()):
        if value >= smallest:
            output.append(marker)
            output += value.to_bytes(size, "little")
            return
    output.append(value)


def _require_type(value: object, expected: type) -> None:
    if not isinstance(value, expected) or (expected is int and isinstance(value, bool)):
        raise EncodeError(f"expected {expected.__name__}, got {type(value).__name__}")


def _require_range(value: int, minimum: int, maximum: int, what: str = "a number") -> None:
    _require_type(value, int)
    if not minimum <= value <= maximum:
        raise EncodeError(f"expected {what} from {minimum} to {maximum}, got {value}")


class Codec[T](ABC):
    """Converts between values of one type and their only valid encoding."""

    @abstractmethod
    def write(self, value: T, output: bytearray) -> None: ...

    @abstractmethod
    def read(self, reader: Reader) -> T: ...

    def encode(self, value: T) -> bytes:
        output = bytearray()
        self.write(value, output)
        return bytes(output)

    def decode(self, data: bytes) -> T:
        reader = Reader(bytes(data))
        value = self.read(reader)
        if reader.remaining:
            raise DecodeError(f"{reader.remaining} bytes follow the value")
        return value


class _Byte(Codec[int]):
    def write(self, value: int, output: bytearray) -> None:
        _require_range(value, 0, 255)
        output.append(value)

    def read(self, reader: Reader) -> int:
        return reader.take(1)[0]


class _Unsigned(Codec[int]):
    def __init__(self, maximum: int) -> None:
        self._maximum = maximum

    def write(self, value: int, output: bytearray) -> None:
        _require_range(value, 0, self._maximum)
        _write_integer(value, output)

    def read(self, reader: Reader) -> int:
        return reader.integer(self._maximum)


class _Zigzag16(Codec[int]):
    def write(self, value: int, output: bytearray) -> None:
        _require_range(value, -(1 << 15), (1 << 15) - 1)
        _write_integer(2 * value if value >= 0 else -2 * value - 1, output)

    def read(self, reader: Reader) -> int:
        half, is_negative = divmod(reader.integer((1 << 16) - 1), 2)
        return -half - 1 if is_negative else half


class _Bool(Codec[bool]):
    def write(self, value: bool, output: bytearray) -> None:
        _require_type(value, bool)
        output.append(value)

    def read(self, reader: Reader) -> bool:
        return bool(reader.integer(1))


class Version(Codec[int]):
    """A constant byte. It is not a field of the dataclass."""

    def __init__(self, number: int) -> None:
        self.number = number

    def write(self, value: int, output: bytearray) -> None:
        _require_range(value, self.number, self.number, "a version")
        output.append(value)

    def read(self, reader: Reader) -> int:
        if (found := reader.take(1)[0]) != self.number:
            raise DecodeError(f"unknown version {found}, expected {self.number}")
        return found


class Fixed(Codec[bytes]):
    def __init__(self, size: int) -> None:
        self._size = size

    def write(self, value: bytes, output: bytearray) -> None:
        _require_type(value, bytes)
        if len(value) != self._size:
            raise EncodeError(f"expected {self._size} bytes, got {len(value)}")
        output += value

    def read(self, reader: Reader) -> bytes:
        return reader.take(self._size)


class Bytes(Codec[bytes]):
    def __init__(self, limit: int) -> None:
        self._limit = limit

    def write(self, value: bytes, output: bytearray) -> None:
        _require_type(value, bytes)
        if len(value) > self._limit:
            raise EncodeError(f"expected at most {self._limit} bytes, got {len(value)}")
        _write_integer(len(value), output)
        output += value

    def read(self, reader: Reader) -> bytes:
        return reader.take(reader.integer(self._limit))


class Text(Codec[str]):
    """UTF-8 without control characters, limited in bytes and in characters."""

    def __init__(self, limit: int) -> None:
        self._bytes = Bytes(limit)

    def _fault(self, text: str) -> str | None:
        if len(text) > TEXT_CHARACTERS_MAX:
            return f"expected at most {TEXT_CHARACTERS_MAX} characters, got {len(text)}"
        control = _CONTROL_CHARACTER.search(text)
        return f"the text contains the control character U+{ord(control[0]):04X}" if control else None

    def write(self, value: str, output: bytearray) -> None:
        _require_type(value, str)
        if fault := self._fault(value):
            raise EncodeError(fault)
        try:
            self._bytes.write(value.encode(), output)
        except UnicodeEncodeError as error:
            raise EncodeError("the text contains a lone surrogate") from error

    def read(self, reader: Reader) -> str:
        try:
            text = self._bytes.read(reader).decode()
        except UnicodeDecodeError as error:
            raise DecodeError("the text is not valid UTF-8") from error
        if fault := self._fault(text):
            raise DecodeError(fault)
        return text


class _Code(Text):
    def __init__(self, limit: int, pattern: str, description: str) -> None:
        super().__init__(limit)
        self._pattern = re.compile(pattern)
        self._description = description

    def _fault(self, text: str) -> str | None:
        return None if self._pattern.fullmatch(text) else f"expected {self._description}, got {text!r}"


class List[T](Codec[Sequence[T]]):
    """Encodes any sequence, and decodes to a tuple."""

    def __init__(self, limit: int, item: Codec[T], least: int = 0) -> None:
        self._limit = limit
        self._item = item
        self._least = least

    def write(self, value: Sequence[T], output: bytearray) -> None:
        _require_type(value, Sequence)
        _require_range(len(value), self._least, self._limit, "a length")
        _write_integer(len(value), output)
        for index, item in enumerate(value):
            try:
                self._item.write(item, output)
            except EncodeError as error:
                raise EncodeError(f"item {index}: {error}") from None

    def read(self, reader: Reader) -> Sequence[T]:
        count = reader.integer(self._limit)
        if count < self._least:
            raise DecodeError(f"expected at least {self._least} items, got {count}")
        return tuple(self._item.read(reader) for _ in range(count))


class Option[T](Codec[T | None]):
    def __init__(self, item: Codec[T]) -> None:
        self._item = item

    def write(self, value: T | None, output: bytearray) -> None:
        output.append(value is not None)
        if value is not None:
            self._item.write(value, output)

    def read(self, reader: Reader) -> T | None:
        return self._item.read(reader) if reader.integer(1) else None


class Tuple(Codec[Any]):
    def __init__(self, *items: Codec[Any]) -> None:
        self._items = items

    def write(self, value: Any, output: bytearray) -> None:
        _require_type(value, tuple)
        _require_range(len(value), len(self._items), len(self._items), "a length")
        for codec, item in zip(self._items, value, strict=True):
            codec.write(item, output)

    def read(self, reader: Reader) -> Any:
        return tuple(codec.read(reader) for codec in self._items)


class Struct[T](Codec[T]):
    """A dataclass, with the codecs of its fields in wire order."""

    def __init__(self, cls: type[T], /, **fields: Codec[Any]) -> None:
        self.cls = cls
        self._fields = fields
        self._versions = {name: codec.number for name, codec in fields.items() if isinstance(codec, Version)}

    def write(self, value: T, output: bytearray) -> None:
        _require_type(value, self.cls)
        for name, codec in self._fields.items():
            try:
                codec.write(self._versions[name] if name in self._versions else getattr(value, name), output)
            except EncodeError as error:
                raise EncodeError(f"{name}: {error}") from None

    def read(self, reader: Reader) -> T:
        values = {name: codec.read(reader) for name, codec in self._fields.items()}
        return self.cls(**{name: value for name, value in values.items() if name not in self._versions})


class Enum[E: enum.Enum](Codec[E]):
    """An enumeration whose values are its tags."""

    def __init__(self, cls: type[E]) -> None:
        self._cls = cls

    def write(self, value: E, output: bytearray) -> None:
        _require_type(value, self._cls)
        _write_integer(value.value, output)

    def read(self, reader: Reader) -> E:
        tag = U32.read(reader)
        try:
            return self._cls(tag)
        except ValueError:
            raise DecodeError(f"unknown tag {tag} of {self._cls.__name__}") from None


class Union(Codec[Any]):
    """One of several dataclasses, by tag."""

    def __init__(self, name: str, variants: Mapping[int, Struct[Any]]) -> None:
        self._name = name
        self._variants = variants
        self._tags = {variant.cls: tag for tag, variant in variants.items()}

    def write(self, value: Any, output: bytearray) -> None:
        if (tag := self._tags.get(type(value))) is None:
            raise EncodeError(f"expected a variant of {self._name}, got {type(value).__name__}")
        _write_integer(tag, output)
        self._variants[tag].write(value, output)

    def read(self, reader: Reader) -> Any:
        if (tag := U32.read(reader)) not in self._variants:
            raise DecodeError(f"unknown tag {tag} of {self._name}")
        return self._variants[tag].read(reader)


U8: Codec[int] = _Byte()
U16: Codec[int] = _Unsigned((1 << 16) - 1)
U32: Codec[int] = _Unsigned((1 << 32) - 1)
U64: Codec[int] = _Unsigned((1 << 64) - 1)
I16: Codec[int] = _Zigzag16()
BOOL: Codec[bool] = _Bool()
ACCOUNT_NUMBER: Codec[int] = _Unsigned(10**20 - 1)
INSTITUTION: Codec[str] = _Code(8, "[A-Z]{2,8}", "an institution code of 2 to 8 capital letters")
ASSET: Codec[str] = _Code(12, "[A-Z][A-Z0-9]{1,11}", "an asset code of 2 to 12 capital letters or digits")
