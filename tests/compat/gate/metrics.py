"""Parses and compares a node's metrics in the Prometheus text format."""

import re
from collections.abc import Mapping
from typing import TypedDict

from gate.api import Api
from gate.expect import require

SAMPLE = re.compile(r"^(\w+)(?:\{(.*)\})? (\S+)$", re.MULTILINE)


class Family(TypedDict):
    """One entry of `metrics.json`."""

    type: str
    labels: list[str]


def scrape(api: Api) -> str:
    status, text = api.request("/metrics")
    require(status == 200, f"{api.url}/metrics: status {status}")
    return text


def families(text: str) -> dict[str, Family]:
    """The metrics that have at least one sample."""
    types = dict(re.findall(r"^# TYPE (\w+) (\w+)$", text, re.MULTILINE))
    labels: dict[str, set[str]] = {}
    for name, pairs, _ in SAMPLE.findall(text):
        labels.setdefault(name, set()).update(re.findall(r'(\w+)="(?:[^"\\]|\\.)*"', pairs))
    return {name: {"type": types.get(name, "untyped"), "labels": sorted(each)} for name, each in labels.items()}


def totals(text: str) -> dict[str, float]:
    """The sum of each metric's samples."""
    sums: dict[str, float] = {}
    for name, _, value in SAMPLE.findall(text):
        sums[name] = sums.get(name, 0) + float(value)
    return sums


def faults(old: Mapping[str, Family], new: Mapping[str, Family]) -> list[str]:
    found: list[str] = []
    for name, before in old.items():
        now = new.get(name)
        if now is None:
            found.append(f"removed: metric {name}")
            continue
        if now["type"] != before["type"]:
            found.append(f"changed type: metric {name} was a {before['type']}, is a {now['type']}")
        found += [f"removed: label {each} of metric {name}" for each in before["labels"] if each not in now["labels"]]
    return found
