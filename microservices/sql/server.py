"""Code shared by PostgreSQL and MariaDB: the login, and queries of the standard information_schema."""

from abc import abstractmethod
from collections.abc import Sequence
from typing import ClassVar
from urllib.parse import unquote, urlsplit

from columns import Column, Kind
from database import Database, TableLayout
from readymade import tls
from settings import SqlSettings

IDLE_TIMEOUT_SECONDS = 60  # after this time, the server aborts a disconnected client's transaction and releases its locks


class DatabaseServer(Database):
    """A database that is reached over the network."""

    kinds: ClassVar[dict[str, Kind]]
    """The kind for each `data_type` in information_schema."""

    def __init__(self, settings: SqlSettings, default_port: int) -> None:
        url = urlsplit(settings["url"])
        self.name = f"the database {url.netloc}{url.path}"
        self._tls = tls.client_context(settings) if settings["tls"] or "ca" in settings else None
        self._login = {
            "host": url.hostname,
            "port": url.port or default_port,
            "database": unquote(url.path[1:]),
            "user": settings["username"],
            "password": settings.get("password", "").encode(),
        }

    def layout(self, path: Sequence[str]) -> TableLayout | None:
        first, second = self.parameter(1), self.parameter(2)
        for schema in path[:-1] or self._schemas():
            found = self.run(
                "SELECT table_schema, table_name, column_name, data_type, numeric_scale FROM information_schema.columns"
                f" WHERE lower(table_schema) = lower({first}) AND {self._same_name('table_name', second)}",
                (schema, path[-1]),
            ).rows
            if found:
                best_match = min({(row[0], row[1]) for row in found}, key=lambda candidate: (candidate != (schema, path[-1]), candidate))
                columns = [
                    Column(name, self.kinds.get(kind, Kind.OTHER), kind, scale) for *table, name, kind, scale in found if tuple(table) == best_match
                ]
                query = f"SELECT constraint_name FROM information_schema.table_constraints WHERE table_schema = {first} AND table_name = {second}"
                return TableLayout(best_match, columns, frozenset(row[0] for row in self.run(query, best_match).rows))
        return None

    def _same_name(self, column: str, parameter: str) -> str:
        return f"lower({column}) = lower({parameter})"

    @abstractmethod
    def _schemas(self) -> list[str]:
        """Returns the schemas in which the server looks for a table, in order."""
