"""Writes a job's input files, and reads the files that its commands write."""

import csv
import io
import json
import re
import zipfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from gate.expect import Json

# Journals and inferred layouts are left out: only the command itself reads them.
RESULT_SUFFIXES = (".csv", ".json", ".xml", ".mt940", ".bai2")
SCHEMAS = "http://schemas.openxmlformats.org"
RELATIONSHIPS = f"{SCHEMAS}/officeDocument/2006/relationships"


def write(path: Path, lines: Sequence[str]) -> None:
    """The lines of a workbook are its rows, as CSV."""
    if path.suffix == ".xlsx":
        _write_workbook(path, lines)
    else:
        path.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")


def stamps(directory: Path) -> dict[str, int]:
    """When each result file was last written."""
    return {path.name: path.stat().st_mtime_ns for path in directory.iterdir() if path.suffix in RESULT_SUFFIXES}


def read(path: Path) -> Json:
    """The value of a JSON file, the outline of an XML file, and the lines of any other or of a malformed one."""
    text = path.read_bytes().decode(errors="replace")
    try:
        if path.suffix == ".json":
            return json.loads(text)
        if path.suffix == ".xml":
            return list(_outline(ElementTree.fromstring(text), "", ""))
    except ValueError, ElementTree.ParseError:
        pass
    # A carriage return stays, because MT940 prescribes it.
    return text.removesuffix("\n").split("\n")


def cells(line: str) -> list[str]:
    return next(csv.reader([line]), [])


def row(values: Sequence[str]) -> str:
    text = io.StringIO()
    csv.writer(text, lineterminator="").writerow(values)
    return text.getvalue()


def _outline(element: ElementTree.Element, margin: str, outer_namespace: str) -> Iterator[str]:
    namespace, _, name = element.tag.rpartition("}")
    words = [name if namespace == outer_namespace else element.tag]
    words += [f"{key}={value}" for key, value in sorted(element.attrib.items())]
    text = (element.text or "").strip()
    yield f"{margin}{' '.join(words)}{f': {text}' if text else ''}"
    for child in element:
        yield from _outline(child, f"{margin} ", namespace)


def _write_workbook(path: Path, lines: Sequence[str]) -> None:
    def cell(place: str, value: str) -> str:
        if re.fullmatch(r"\d+(\.\d+)?", value):
            return f'<c r="{place}"><v>{value}</v></c>'
        return f'<c r="{place}" t="inlineStr"><is><t>{escape(value)}</t></is></c>'

    def link(kind: str, target: str) -> str:
        relationship = f'<Relationship Id="rId1" Type="{RELATIONSHIPS}/{kind}" Target="{target}"/>'
        return f'<Relationships xmlns="{SCHEMAS}/package/2006/relationships">{relationship}</Relationships>'

    rows = ""
    for number, line in enumerate(lines, 1):
        values = "".join(cell(f"{chr(ord('A') + index)}{number}", value) for index, value in enumerate(cells(line)))
        rows += f'<row r="{number}">{values}</row>'
    main, sheet = f'xmlns="{SCHEMAS}/spreadsheetml/2006/main"', '<sheet name="Payments" sheetId="1" r:id="rId1"/>'
    parts = {
        "[Content_Types].xml": f'<Types xmlns="{SCHEMAS}/package/2006/content-types"/>',
        "_rels/.rels": link("officeDocument", "xl/workbook.xml"),
        "xl/_rels/workbook.xml.rels": link("worksheet", "worksheets/sheet1.xml"),
        "xl/workbook.xml": f'<workbook {main} xmlns:r="{RELATIONSHIPS}"><sheets>{sheet}</sheets></workbook>',
        "xl/worksheets/sheet1.xml": f"<worksheet {main}><sheetData>{rows}</sheetData></worksheet>",
    }
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as workbook:
        for name, text in parts.items():
            workbook.writestr(name, text)
