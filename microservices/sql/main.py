"""Writes a row for each kanban into a table of SQLite, PostgreSQL or MariaDB, or runs a query."""

from pathlib import Path

import per_tag
from database import Database
from lookup import Lookup
from query import Query
from readymade.service import Service
from readymade.settings import load
from retention import Retention
from settings import SqlSettings
from table import TableWriter

BATCH_SIZE = 250  # kanban per transaction; PostgreSQL needs five round trips for one, so a latency of 50 ms allows 1,000 kanban per second
LINGER_SECONDS = 0.5  # the wait for more rows; an SQLite transaction needs several disk syncs, and a plant's readings arrive in bursts


def database_of(settings: SqlSettings, data_path: Path, create: bool = True) -> Database:
    """Returns the database for the `url` setting. A relative SQLite path is resolved against `data_path`."""
    scheme, _, location = settings["url"].partition(":")
    if scheme == "sqlite":
        from sqlite_file import Sqlite

        data_path.mkdir(parents=True, exist_ok=True)  # respects the umask, unlike the folders that Sqlite creates
        return Sqlite(data_path / location.removeprefix("//"), create=create and "table" in settings)
    if scheme.startswith("postgres"):
        from postgresql import Postgresql

        return Postgresql(settings)
    from mariadb import Mariadb

    return Mariadb(settings)


def main() -> None:
    settings, service = load(__file__, SqlSettings), Service()
    # The columns that the setting `perTag` fills by itself.
    tag_columns = list(per_tag.SAMPLE_ROW) if settings.get("perTag") else []
    if clashing := [name for name in settings.get("columns", ()) if name.lower() in tag_columns]:
        raise SystemExit(f"'perTag' fills the columns {', '.join(tag_columns)} automatically; remove {', '.join(clashing)} from 'columns'")
    if unknown := [name for name in settings.get("key", ()) if name not in [*settings["columns"], *tag_columns]]:
        raise SystemExit(f"'key' lists names that are not in 'columns': {', '.join(unknown)}")
    database = database_of(settings, service.here.data_path)
    if "query" in settings:
        service.run(deliver=Lookup(Query(database, settings["query"]), service.here.data_path).run)
        return
    table, retention = TableWriter(database, settings), None
    table.create_placeholder()
    if "keep" in settings:
        retention = Retention(database_of(settings, service.here.data_path, create=False), settings["table"], settings["keep"], service.stopping).run
    service.run_batches(table.write, retention, size=BATCH_SIZE, linger=LINGER_SECONDS if tag_columns or settings["url"].startswith("sqlite:") else 0)


if __name__ == "__main__":
    main()
