"""Compares two gRPC definitions. Additions pass.

Generated code depends on every name, and the encoding on every number and type, so all of them must stay.
"""

import re
from collections.abc import Iterator
from pathlib import Path

from gate.expect import GateError

# Where users find the definitions in a checkout.
FOLDER = Path("grpc/proto/syndic/v1")
TOKEN = re.compile(r'//[^\n]*|/\*.*?\*/|"[^"]*"|[\w.]+|\S', re.DOTALL)
BLOCKS = ("service", "message", "enum", "oneof", "rpc")


def faults(old: str, new: str) -> list[str]:
    kept = set(declarations(new))
    return [f"changed or removed: gRPC {each}" for each in declarations(old) if each not in kept]


def declarations(text: str) -> Iterator[str]:
    """Each declaration after the blocks that contain it, such as `message Balance: uint64 held = 4`."""
    blocks: list[str] = []
    words: list[str] = []
    for token in TOKEN.findall(text):
        if token.startswith(("//", "/*")):
            continue
        if token not in "{};":
            words.append(token)
            continue
        # Marking a field as deprecated breaks no caller.
        declaration = " ".join(words).replace(" [ deprecated = true ]", "")
        if (token == "{" and declaration.partition(" ")[0] not in BLOCKS) or (token == "}" and (words or not blocks)):
            raise GateError(f"cannot read the gRPC definition at `{declaration} {token}`")
        if words and words[0] not in ("import", "reserved"):
            yield ": ".join([*blocks, declaration])
        if token == "{":
            blocks.append(declaration)
        elif token == "}":
            blocks.pop()
        words = []
