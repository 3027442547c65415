"""Runs a statement on a psycopg connection, or on a SQLAlchemy session or connection."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ._errors import REFUSALS


def quoted(schema: str) -> str:
    if not re.fullmatch(r"[\w .-]{1,63}", schema):
        raise ValueError(f"The schema name {schema!r} must have 1 to 63 letters, digits, spaces or _ . -")
    return f'"{schema}"'


def is_psycopg(db: object) -> bool:
    return hasattr(db, "pgconn")


def query(db: Any, sql: str, **values: object) -> list[Any]:
    """Returns the first column. Parameters are written like :name."""
    if hasattr(db, "__aenter__"):
        raise TypeError("The connection is asynchronous, so await the function whose name ends in _async")
    if not is_psycopg(db) and not hasattr(db, "scalars"):
        raise TypeError(f"Expected a psycopg 3 connection or a SQLAlchemy session, but got {type(db).__name__}")
    with _refusals():
        if is_psycopg(db):
            from psycopg.rows import scalar_row

            cursor = db.cursor(row_factory=scalar_row).execute(_pyformat(sql), values)
            return list(cursor.fetchall()) if cursor.description else []
        from sqlalchemy import text

        result = db.execute(text(sql), values)
        return list(result.scalars()) if result.returns_rows else []


async def query_async(db: Any, sql: str, **values: object) -> list[Any]:
    if hasattr(db, "run_sync"):
        return list(await db.run_sync(query, sql, **values))
    if not is_psycopg(db) or not hasattr(db, "__aenter__"):
        raise TypeError(f"Expected a psycopg AsyncConnection or a SQLAlchemy AsyncSession, but got {type(db).__name__}")
    from psycopg.rows import scalar_row

    with _refusals():
        return list(await (await db.cursor(row_factory=scalar_row).execute(_pyformat(sql), values)).fetchall())


def require_transaction(db: Any) -> None:
    if is_psycopg(db):
        is_autocommit = db.autocommit and db.info.transaction_status.name == "IDLE"
    elif hasattr(db, "scalars") and not hasattr(db, "run_sync"):
        connection = db.connection() if callable(db.connection) else db
        is_autocommit = connection.connection.dbapi_connection.autocommit
    else:
        return  # The query reports the wrong type.
    if is_autocommit:
        raise RuntimeError("The connection is in autocommit mode, so the event would commit without your other changes")


def sqlstate(error: BaseException) -> str:
    cause = getattr(error, "orig", error)
    return getattr(cause, "sqlstate", None) or getattr(cause, "pgcode", None) or ""


def _pyformat(sql: str) -> str:
    return re.sub(r"(?<!:):(\w+)", r"%(\1)s", sql)


@contextmanager
def _refusals() -> Iterator[None]:
    try:
        yield
    except Exception as error:
        if (state := sqlstate(error)).startswith("IN"):
            message = str(getattr(error, "orig", error)).partition("\n")[0]
            raise REFUSALS[int(state[2:])](message) from error
        raise


class Connections:
    """Opens psycopg connections, and keeps those that have ended a transaction without an error."""

    def __init__(self, url: str) -> None:
        from psycopg.conninfo import conninfo_to_dict

        # Without these, a server that vanishes would hold a worker for hours.
        timeouts = {"connect_timeout": 10, "keepalives_idle": 30, "keepalives_interval": 10, "tcp_user_timeout": 60_000}
        self._settings: dict[str, Any] = timeouts | conninfo_to_dict(re.sub(r"^(postgres\w*)\+\w+:", r"\1:", url))
        self._idle: list[Any] = []

    def open(self, *, autocommit: bool = False) -> Any:
        import psycopg

        # A pooler may not keep prepared statements.
        return psycopg.connect(autocommit=autocommit, prepare_threshold=None, **self._settings)

    @contextmanager
    def __call__(self) -> Iterator[Any]:
        try:
            db = self._idle.pop()
        except IndexError:
            db = self.open()
        try:
            yield db
        finally:
            try:
                db.rollback()
                self._idle.append(db)
            except Exception:  # noqa: BLE001 - the first error has the cause
                db.close()

    def close(self) -> None:
        idle, self._idle = self._idle, []
        for db in idle:
            db.close()
