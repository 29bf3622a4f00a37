"""Replaces what varies between runs, and the wording of messages, with placeholders."""

import re
from collections.abc import Mapping
from datetime import UTC, datetime
from itertools import groupby
from pathlib import Path

from gate.expect import Json
from gate.jobs import files

# Jobs run within this hour of a day, in UTC. Any other time is a due date or the end of a period, and stays exact.
WORKING_HOUR = 9
MESSAGE = "<text>"
# JSON fields and CSV columns. `action` is a message in an exception, but a code in an event.
MESSAGES = {"error", "hint", "warnings", "shortfalls", "meaning", "summary", "detail", "finding", "bad_reason"}
NESTED_MESSAGES = {("exceptions", "action"), ("", "statement")}
COUNTERS = {"height", "block", "through_block", "position", "milliseconds"}
HASH = re.compile(r"\b[0-9a-f]{64}\b")
# Ids that are derived from transaction ids, by their surroundings.
DERIVED_IDS = {
    r"^Q[0-9a-f]{16}$": "<question id>",
    r"^(decision:[0-9a-f]{26}:)[0-9a-f]{26}$": r"\1<earlier payment>",
    r"(?<=^:20:)[0-9a-f]{16}\b": "<statement id>",
    r"(?<=\d{8}-[A-Z]{3}-)[0-9a-f]{13}$": "<statement id>",
    r"(?<=SYNDIC-\d{13}-)[0-9a-f]{12}$": "<statement id>",
    rf"^(01,[^,]+,[^,]+,\d{{6}},{WORKING_HOUR:02})\d\d,\d+,": r"\1<minute>,<statement id>,",
}


class Placeholders:
    """Those of one job. Equal hashes get equal numbers, so a repeat must name the transaction of the first attempt."""

    def __init__(self, directory: Path, public_keys: Mapping[str, str]) -> None:
        self.known = {str(directory): "<directory>", **{key: f"<key {name}>" for name, key in public_keys.items()}}
        self.hashes: set[str] = set()
        self.numbers: dict[str, int] = {}

    def value(self, value: Json) -> Json:
        self.hashes.update(HASH.findall(str(value)))
        return self._field(value, "", "")

    def file(self, name: str, content: Json) -> Json:
        if name.endswith(".json"):
            return self.value(content)
        self.hashes.update(HASH.findall(str(content)))
        if name.endswith(".csv"):
            headings = files.cells(content[0])
            return [content[0], *(self._row(line, headings) for line in content[1:])]
        lines = [self.text(re.sub(r"(?<= AddtlInf: ).+", MESSAGE, line)) for line in content]
        # A long message continues in further elements.
        return [each for line, equal in groupby(lines) for each in ([line] if line.endswith(MESSAGE) else equal)]

    def text(self, text: str) -> str:
        for known, placeholder in self.known.items():
            text = text.replace(known, placeholder)
        for pattern, placeholder in DERIVED_IDS.items():
            text = re.sub(pattern, placeholder, text)
        text = re.sub(r"\b[0-9a-v]{8,}\b", lambda word: self._word(word[0]), text)
        return re.sub(rf"(?<=\dT{WORKING_HOUR:02}:)\d\d:\d\d(\.\d+)?", "<time>", text)

    def _row(self, line: str, headings: list[str]) -> str:
        values = files.cells(line)
        named = zip(values, [*headings, *[""] * len(values)], strict=False)
        return files.row([self._field(value, heading, "") for value, heading in named]) + "\r" * line.endswith("\r")

    def _field(self, value: Json, name: str, outer: str) -> Json:
        if isinstance(value, dict):
            return {key: self._field(item, key, name) for key, item in value.items()}
        if isinstance(value, list):
            items = [self._field(item, name, outer) for item in value]
            return [MESSAGE] if items and all(item == MESSAGE for item in items) else items
        if type(value) is int:
            if name in COUNTERS:
                return "<number>"
            return value if (day := _working_day(str(value))) is None else f"<number of milliseconds on {day}>"
        if not isinstance(value, str) or not value:
            return value
        if name in MESSAGES or (outer, name) in NESTED_MESSAGES:
            return MESSAGE
        return "<digits>" if name in COUNTERS and value.isdigit() else self.text(value)

    def _word(self, word: str) -> str:
        if day := _working_day(word):
            return f"<milliseconds on {day}>"
        if HASH.fullmatch(word):
            return f"<hash {self._number(word)}>"
        for whole in self.hashes:
            if whole.startswith(word):
                return f"<{len(word)} digits of hash {self._number(whole)}>"
            if len(word) == 16 and whole.startswith(word[:10]):
                return f"<entry id of hash {self._number(whole)}>"
        # Salts, retry references and encoded instructions. The hash in a derived order id is shorter, and must stay.
        return "<hex>" if re.fullmatch(r"[0-9a-f]{32,}", word) else word

    def _number(self, whole: str) -> int:
        return self.numbers.setdefault(whole, len(self.numbers) + 1)


def _working_day(digits: str) -> str | None:
    """The day of a time in milliseconds since 1970, if that lies in the working hour."""
    if not re.fullmatch(r"\d{13}", digits):
        return None
    time = datetime.fromtimestamp(int(digits) // 1000, UTC)
    return time.date().isoformat() if time.hour == WORKING_HOUR else None
