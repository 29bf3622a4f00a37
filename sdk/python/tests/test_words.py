"""The vector of docs/reference/ledger/direct-payments.md."""

import pytest

from syndic import AccountId, codec, wire
from syndic._tasks.sealing import sealed_words


def sealed(words: str) -> bytes:
    author, reader = AccountId.parse("AB11-1001"), "09" + "00" * 31
    return wire.INSTRUCTION.encode(sealed_words(bytes([7]) * 32, author, words, [reader], bytes([3]) * 32))


def test_sealed_words_have_the_bytes_that_a_gateway_opens() -> None:
    assert sealed("rent for März").hex().endswith("cdcdb5bf4c6884a2cdc1bf50970dc56e")
    with pytest.raises(codec.EncodeError):
        sealed("ä" * 71)
