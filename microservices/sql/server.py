"""Code shared by PostgreSQL and MariaDB: the login, and queries of the standard information_schema."""

import contextlib
import logging
import ssl
from abc import abstractmethod
from collections.abc import Sequence
from typing import Any, ClassVar
from urllib.parse import unquote, urlsplit

from columns import Column, Kind
from database import Database, DatabaseError, Fault, TableLayout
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
        verified = tls.client_context(settings) if settings.get("tls") or "ca" in settings else None
        self._is_tls_optional = not verified and "tls" not in settings
        # The drivers have such a mode too, but it loads all the system's CAs, which costs several MB.
        self._tls = ssl._create_unverified_context() if self._is_tls_optional else verified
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

    def _open(self) -> Any:
        """Without `tls` and `ca`, encrypts if the server offers it, and connects without TLS if only that works."""
        try:
            return self._connect(self._tls)
        except Exception as error:
            if not self._is_tls_optional:
                raise
            reason = str(self._classify_error(error))
        try:
            self._connect(None).close()
        except Exception as error:  # noqa: BLE001
            raise DatabaseError(Fault.OTHER, "; without TLS: ".join(dict.fromkeys([reason, str(self._classify_error(error))]))) from None
        # The server may just have come back. That must not leave the connection unencrypted for months.
        with contextlib.suppress(Exception):
            return self._connect(self._tls)
        logging.getLogger("readymade").info("the connection to %s is not encrypted, because TLS failed: %s", self.name, reason)
        return self._connect(None)

    @abstractmethod
    def _connect(self, context: ssl.SSLContext | None) -> Any: ...

    def _same_name(self, column: str, parameter: str) -> str:
        return f"lower({column}) = lower({parameter})"

    @abstractmethod
    def _schemas(self) -> list[str]:
        """Returns the schemas in which the server looks for a table, in order."""
