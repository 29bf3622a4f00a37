"""A PostgreSQL server from `scripts/services.sh`, and the bridge's tables in it."""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from gate import events
from gate.binaries import output
from gate.expect import Json
from gate.release import PROJECT

# Each table with the columns that identify a row. The `cursor` moves with every block.
KEYS = {
    "assets": ("asset",),
    "accounts": ("account",),
    "transactions": ("height", "position"),
    "postings": ("height", "position", "line"),
    "balances": ("account", "asset"),
}


@dataclass(frozen=True)
class Database:
    programs: Path
    connection: str

    def execute(self, sql: str) -> str:
        flags = ["--no-psqlrc", "--quiet", "--no-align", "--tuples-only", "--set=ON_ERROR_STOP=1"]
        return output([self.programs / "psql", *flags, self.connection], f"SET timezone = 'UTC';\n{sql}")

    def dump(self, schema: str) -> str:
        """Plain SQL, without the comments, settings and psql commands that differ between PostgreSQL's versions."""
        flags = [f"--schema={schema}", "--no-owner", "--no-privileges", "--inserts"]
        lines = output([self.programs / "pg_dump", *flags, self.connection]).splitlines(keepends=True)
        return "".join(line for line in lines if line.strip() and not line.startswith(("--", "\\", "SET ")))

    def columns(self, schema: str) -> dict[str, list[str]]:
        """Each table's columns in order, such as `amount numeric(20,0) NOT NULL`."""
        listed = self.execute(
            f"""SELECT relname, attname || ' ' || format_type(atttypid, atttypmod)
                       || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END
                FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid
                WHERE relnamespace = '{schema}'::regnamespace AND relkind = 'r' AND attnum > 0 AND NOT attisdropped
                ORDER BY relname, attnum"""
        )
        tables: dict[str, list[str]] = {}
        for table, column in (line.split("|") for line in listed.splitlines()):
            tables.setdefault(table, []).append(column)
        return tables

    def rows(self, schema: str) -> dict[str, list[Json]]:
        queries = (
            f"SELECT coalesce(jsonb_agg(t ORDER BY {', '.join(key)}), '[]') FROM {schema}.{table} t;"
            for table, key in KEYS.items()
        )
        tables = dict(zip(KEYS, map(json.loads, self.execute("\n".join(queries)).splitlines()), strict=True))
        # A balance's `height` is the block at which the bridge happened to read it.
        for row in tables["balances"]:
            del row["height"]
        return tables


@contextmanager
def postgres(directory: Path, port: int) -> Iterator[Database]:
    """The server's password is in `directory / "password"`."""
    script = PROJECT / "scripts" / "services.sh"
    programs = Path(output([script, "postgres-install"]).strip())
    try:
        connection = output([script, "postgres-start", directory, str(port)]).strip()
        yield Database(programs, f"{connection} client_encoding=UTF8")
    finally:
        output([script, "postgres-stop", directory])


def column_faults(old: Mapping[str, Sequence[str]], new: Mapping[str, Sequence[str]]) -> list[str]:
    """A column can be added only at the end: a report may read `SELECT *` by position."""
    return [
        f"changed, moved or removed: mirror column {table}.{column}"
        for table, columns in old.items()
        for index, column in enumerate(columns)
        if column not in new.get(table, [])[index : index + 1]
    ]


def row_faults(schema: str, old: Mapping[str, Sequence[Json]], new: Mapping[str, Sequence[Json]]) -> list[str]:
    def keyed(table: str, rows: Sequence[Json]) -> list[Json]:
        return [{**row, "key": ":".join(str(row[name]) for name in KEYS[table])} for row in rows]

    return [
        fault
        for table, rows in old.items()
        for fault in events.faults(f"row of {schema}.{table}", keyed(table, rows), keyed(table, new[table]), "key")
    ]
