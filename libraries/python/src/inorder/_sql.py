"""Runs a statement on a psycopg connection, or on a SQLAlchemy session or connection."""

import re
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from typing import Any

from ._errors import REFUSALS, InorderError

# A commit evaluates this cursor and fails, so only `transaction`, which closes it first, can mark events as handled.
# Closing it fails if the handler has rolled back or swallowed an SQL error.
_GUARD = """DECLARE inorder_guard CURSOR WITH HOLD FOR
    SELECT concat('Only Inorder may commit. Return from the handler instead, and turn autocommit off')::integer"""
ENDED = "The handler caught an SQL error or ended the transaction; use a savepoint"
_WRONG_TYPE = (
    "Expected psycopg 3 or a SQLAlchemy session, with a function ending in _async if it is asynchronous; got {}"
)
_START = "Start a current Inorder node once on this database, or name the schema that it uses"
_REMEDIES = {"3F000": _START, "42883": _START, "42501": "Give the role the grants in docs/develop/packages.md"}


def quoted(schema: str) -> str:
    if not re.fullmatch(r"[\w .-]{1,63}", schema):
        raise ValueError(f"The schema name {schema!r} must have 1 to 63 letters, digits, spaces or _ . -")
    return f'"{schema}"'


def is_psycopg(db: object) -> bool:
    return hasattr(db, "pgconn")


def query(db: Any, sql: str, **values: object) -> list[Any]:
    """Returns the first column. Parameters are written like :name."""
    if hasattr(db, "__aenter__") or not (is_psycopg(db) or hasattr(db, "scalars")):
        raise TypeError(_WRONG_TYPE.format(type(db)))
    with _refusals():
        if not is_psycopg(db):
            from sqlalchemy import text

            result = db.execute(text(sql), values)
            return list(result.scalars()) if result.returns_rows else []
        from psycopg.rows import scalar_row

        cursor = db.cursor(row_factory=scalar_row).execute(_pyformat(sql), values, prepare=False)
        return list(cursor.fetchall()) if cursor.description else []


async def query_async(db: Any, sql: str, **values: object) -> list[Any]:
    if hasattr(db, "run_sync"):
        return list(await db.run_sync(query, sql, **values))
    if not is_psycopg(db) or not hasattr(db, "__aenter__"):
        raise TypeError(_WRONG_TYPE.format(type(db)))
    from psycopg.rows import scalar_row

    with _refusals():
        cursor = await db.cursor(row_factory=scalar_row).execute(_pyformat(sql), values, prepare=False)
        return list(await cursor.fetchall())


def reading(db: Any) -> Any:
    """Ends a transaction that only a read has begun. Otherwise the caller's next block would be a mere savepoint."""
    would_begin = is_psycopg(db) and not db.autocommit and db.info.transaction_status.name == "IDLE"
    return db.transaction() if would_begin else nullcontext()


@contextmanager
def transaction(db: Any) -> Iterator[None]:
    """Commits at the end of the block, or raises. The drivers' own blocks refuse further work after a rollback."""
    if not is_psycopg(db) and db.in_transaction():
        raise TypeError("connect must not begin a transaction; pass a sessionmaker or engine.connect")
    is_intact = False
    with db.transaction() if is_psycopg(db) else db.begin():
        query(db, _GUARD)
        yield
        try:
            query(db, "CLOSE inorder_guard")
        except Exception as error:
            if sqlstate(error) in ("25P02", "34000"):
                raise RuntimeError(ENDED) from error
            raise
        is_intact = True
    if not is_intact:  # The block swallows psycopg.Rollback.
        raise RuntimeError(ENDED)


def require_transaction(db: Any) -> None:
    if is_psycopg(db):
        is_autocommit = db.autocommit and db.info.transaction_status.name == "IDLE"
    elif hasattr(db, "scalars") and not hasattr(db, "run_sync"):
        connection = db.connection() if callable(db.connection) else db
        is_autocommit = connection.connection.dbapi_connection.autocommit
    else:
        return  # The query reports the wrong type.
    if is_autocommit:
        raise RuntimeError("With autocommit, the event would commit without your changes; begin a transaction first")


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
        state, message = sqlstate(error), str(getattr(error, "orig", error)).partition("\n")[0]
        if state.startswith("IN"):
            raise REFUSALS[int(state[2:])](message) from error
        if state in _REMEDIES:
            raise InorderError(f"{message}. {_REMEDIES[state]}") from error
        raise


class Connections:
    """Opens psycopg connections, and reuses those that still work."""

    def __init__(self, url: str) -> None:
        from psycopg.conninfo import conninfo_to_dict

        if not isinstance(url, str):
            raise TypeError(f"Pass the database's URL, not {type(url)}")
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
