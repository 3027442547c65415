"""One driver for each database library. None of them is imported before the application passes its connection."""

import asyncio
import re
import select
import sys
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext
from types import SimpleNamespace
from typing import Any, cast
from weakref import WeakKeyDictionary

from ._awaiting import done, entered
from ._driver import RELEASE, SAVEPOINT, Driver, Native, Values

_PARAMETER = re.compile(r"(?<!:):(\w+)")
_IDLE = 0  # libpq's transaction status


def _pyformat(sql: str) -> str:
    return _PARAMETER.sub(r"%(\1)s", sql)


class _Libpq(Native):
    async def is_autocommit(self) -> bool:
        return bool(self.db.autocommit) and self.is_idle()

    def is_idle(self) -> bool:
        return not self.db.closed and self.db.info.transaction_status == _IDLE

    def backend_pid(self) -> int:
        return int(self.db.info.backend_pid)


class Psycopg(_Libpq):
    _locks: WeakKeyDictionary[Any, asyncio.Lock] = WeakKeyDictionary()

    def __init__(self, db: Any) -> None:
        super().__init__(db)
        self.is_async = hasattr(db, "__aenter__")

    async def query(self, sql: str, values: Values) -> list[Any]:
        cursor = await self._send(sql, values)
        # In the caller's pipeline, there is no description before the fetch.
        return list(await done(cursor.fetchall())) if cursor.description or sql.startswith("SELECT") else []

    async def query_in_savepoint(self, sql: str, values: Values) -> list[Any]:
        import psycopg

        if not psycopg.Pipeline.is_supported():
            return await super().query_in_savepoint(sql, values)
        errors = []
        try:
            async with entered(self.db.pipeline()):
                try:
                    await self._send(SAVEPOINT, {})
                    cursor = await self._send(sql, values)
                    await self._send(RELEASE, {})
                except psycopg.Error as error:  # psycopg would log a warning if this left the block.
                    errors.append(error)
        except psycopg.Error as error:
            errors.append(error)
        if errors:
            raise errors[0]
        return list(await done(cursor.fetchall())) if cursor.description else []

    async def _send(self, sql: str, values: Values) -> Any:
        from psycopg.rows import scalar_row

        return await done(self.db.cursor(row_factory=scalar_row).execute(_pyformat(sql), values, prepare=False))

    @asynccontextmanager
    async def transaction(self) -> AsyncIterator[None]:
        import psycopg

        # After a statement of `connect`, such as SET LOCAL, the block is a mere savepoint.
        is_savepoint = not self.is_idle()
        async with entered(self.db.transaction()):
            yield
        if is_savepoint:
            try:
                await done(self.db.commit())
            except psycopg.ProgrammingError as error:
                if error.sqlstate:  # Otherwise, `connect` has a block of its own, whose end commits.
                    raise

    def reading(self) -> AbstractAsyncContextManager[Any]:
        # After a read that began a transaction, the caller's next block would be a mere savepoint.
        return self.transaction() if self.is_idle() and not self.db.autocommit else nullcontext()

    def exclusive(self) -> AbstractAsyncContextManager[Any]:
        return self._locks.setdefault(self.db, asyncio.Lock()) if self.is_async else nullcontext()

    def on_notice(self, receive: Callable[[str], object]) -> None:
        self.db.add_notice_handler(lambda notice: receive(notice.message_primary))

    async def notifications(self, seconds: float, receive: Callable[[str], object]) -> None:
        if self.is_async:
            async for notification in self.db.notifies(timeout=seconds):
                receive(notification.payload)
        else:
            for notification in self.db.notifies(timeout=seconds):
                receive(notification.payload)


class Psycopg2(_Libpq):
    async def query(self, sql: str, values: Values) -> list[Any]:
        from psycopg2.extensions import cursor as tuples

        with self.db.cursor(cursor_factory=tuples) as cursor:
            cursor.execute(_pyformat(sql), values)
            return [row[0] for row in cursor] if cursor.description else []

    async def query_in_savepoint(self, sql: str, values: Values) -> list[Any]:
        rows = await self.query(f"{SAVEPOINT}; {sql}", values)  # It returns only the last result.
        await self.query(RELEASE, {})
        return rows

    @asynccontextmanager
    async def transaction(self) -> AsyncIterator[None]:
        # `with db` cannot be nested, and `connect` may have entered it.
        try:
            yield
        except BaseException:
            if not self.db.closed:
                self.db.rollback()
            raise
        self.db.commit()

    def on_notice(self, receive: Callable[[str], object]) -> None:
        self.db.notices = SimpleNamespace(append=lambda notice: receive(notice.partition(":")[2].strip()))

    async def notifications(self, seconds: float, receive: Callable[[str], object]) -> None:
        if not self.db.notifies and select.select([self.db], [], [], seconds)[0]:
            self.db.poll()
        while self.db.notifies:
            receive(self.db.notifies.pop().payload)


class Asyncpg(Native):
    is_async = True
    _is_listening = False

    async def query(self, sql: str, values: Values) -> list[Any]:
        if not (values or sql.startswith("SELECT")):
            await self.db.execute(sql)  # This prepares nothing.
            return []
        names = list(dict.fromkeys(_PARAMETER.findall(sql)))
        numbered = _PARAMETER.sub(lambda match: f"${names.index(match[1]) + 1}", sql)
        return [row[0] for row in await self.db.fetch(numbered, *(values[name] for name in names))]

    def transaction(self) -> AbstractAsyncContextManager[Any]:
        return entered(self.db.transaction())

    async def native(self) -> Native:
        return Asyncpg(getattr(self.db, "_con", None) or self.db)  # A pool lends a proxy.

    async def is_autocommit(self) -> bool:
        return not self.db.is_in_transaction()

    def is_idle(self) -> bool:
        return not (self.db.is_closed() or self.db.is_in_transaction())

    def backend_pid(self) -> int:
        return int(self.db.get_server_pid())

    def on_notice(self, receive: Callable[[str], object]) -> None:
        self.db.add_log_listener(lambda _, notice: receive(notice.message))

    async def listen(self, receive: Callable[[str], object]) -> None:
        if self._is_listening:
            await super().listen(receive)
        else:
            await self.db.add_listener("inorder_inbox", lambda *notification: receive(notification[-1]))
            self._is_listening = True

    async def notifications(self, seconds: float, receive: Callable[[str], object]) -> None:
        await asyncio.sleep(seconds)
        if self.db.is_closed():
            raise ConnectionError("The listening connection is closed")

    def cut(self) -> None:
        self.db._transport.abort()  # `terminate` would leave the call waiting for a cancellation.


class SqlAlchemy(Driver):
    def __init__(self, db: Any) -> None:
        super().__init__(db() if hasattr(db, "session_factory") else db)  # A scoped session is a registry.
        self.is_async = hasattr(self.db, "run_sync")

    async def _connection(self) -> Any:
        connection = await done(self.db.connection()) if hasattr(self.db, "flush") else self.db
        if connection.dialect.name != "postgresql":
            raise TypeError(f"Inorder needs PostgreSQL, but the database is {connection.dialect.name}; use a Producer")
        return connection

    async def query(self, sql: str, values: Values) -> list[Any]:
        from sqlalchemy import text

        result = await done((await self._connection()).execute(text(sql), values))
        return list(result.scalars()) if result.returns_rows else []

    def transaction(self) -> AbstractAsyncContextManager[Any]:
        if self.db.in_transaction():
            raise TypeError("connect must not begin a transaction; pass a sessionmaker or engine.connect")
        return entered(self.db.begin())

    async def flush(self) -> None:
        if hasattr(self.db, "flush"):
            await done(self.db.flush())

    def forget(self) -> None:
        if hasattr(self.db, "flush"):
            self.db.expunge_all()

    async def way_out_of_pool(self, lender: Any) -> Callable[[], object] | None:
        return None if self.is_async else cast(Callable[[], object], (await self._pooled()).detach)

    async def _pooled(self) -> Any:
        connection = await self._connection()
        return await connection.get_raw_connection() if self.is_async else connection.connection

    async def native(self) -> Native:
        return native_for((await self._pooled()).driver_connection)

    async def is_autocommit(self) -> bool:
        # Its adapter for asyncpg begins the transaction only with the first statement.
        return bool((await self._pooled()).dbapi_connection.autocommit)


class Django(Driver):
    def __init__(self, db: Any) -> None:
        from django.db import connections

        super().__init__(connections[db.alias] if hasattr(type(db), "__getattr__") else db)  # It may be a proxy.
        if db.vendor != "postgresql":
            raise TypeError(f"Inorder needs PostgreSQL, but the database {db.alias!r} is {db.vendor}; use a Producer")

    async def query(self, sql: str, values: Values) -> list[Any]:
        with self.db.wrap_database_errors:
            return await (await self.native()).query(sql, values)

    async def query_in_savepoint(self, sql: str, values: Values) -> list[Any]:
        with self.db.wrap_database_errors:
            return await (await self.native()).query_in_savepoint(sql, values)

    async def way_out_of_pool(self, lender: Any) -> Callable[[], object] | None:
        return await (await self.native()).way_out_of_pool(getattr(self.db, "pool", None))

    async def lacks_transaction(self) -> bool:
        # With ATOMIC_REQUESTS, a test may call a function that relies on the request's transaction.
        is_hidden = is_in_test_case_only(self.db) and not self.db.settings_dict["ATOMIC_REQUESTS"]
        return is_hidden or await self.is_autocommit()

    def transaction(self) -> AbstractAsyncContextManager[Any]:
        from django.db import transaction

        if not self.db.settings_dict["AUTOCOMMIT"]:
            raise RuntimeError(f"atomic() never commits, because AUTOCOMMIT is off for {self.db.alias!r}; turn it on")
        return entered(transaction.atomic(self.db.alias))

    async def native(self) -> Native:
        self.db.ensure_connection()
        self.db.validate_no_broken_transaction()
        return native_for(self.db.connection)


def is_in_test_case_only(db: Any) -> bool:
    """Returns whether Django's connection is in a transaction that would not exist outside a `TestCase`."""
    return bool(db.atomic_blocks) and not atomic_depth(db)


def atomic_depth(db: Any) -> int:
    """Counts the open `atomic` blocks of Django's connection, except those of a `TestCase`."""
    return sum(not block._from_testcase for block in db.atomic_blocks)


_ADAPTERS: list[tuple[str, str, type[Driver]]] = [
    ("psycopg", "BaseConnection", Psycopg),
    ("psycopg2.extensions", "connection", Psycopg2),
    ("asyncpg", "Connection", Asyncpg),
    ("sqlalchemy.engine", "Connection", SqlAlchemy),
    ("sqlalchemy.orm", "Session scoped_session", SqlAlchemy),
    ("sqlalchemy.ext.asyncio", "AsyncConnection AsyncSession async_scoped_session", SqlAlchemy),
    ("django.db.backends.base.base", "BaseDatabaseWrapper", Django),
    ("django.utils.connection", "ConnectionProxy", Django),
]


def _adapt(db: Any) -> Driver:
    for module, names, adapter in _ADAPTERS:
        if any(isinstance(db, getattr(sys.modules.get(module), name, ())) for name in names.split()):
            return adapter(db)
    if hasattr(db, "pgconn") or hasattr(db, "scalars"):  # Instrumentation and frameworks wrap them.
        return Psycopg(db) if hasattr(db, "pgconn") else SqlAlchemy(db)
    raise TypeError(
        "Expected the connection or session of your transaction, from psycopg, psycopg2, asyncpg, SQLAlchemy or"
        f" Django, but not a pool, engine or cursor; got {type(db)}"
    )


def native_for(connection: Any) -> Native:
    return cast(Native, _adapt(connection))


def driver_for(db: Any, *, is_async: bool) -> Driver:
    driver = _adapt(db)
    if driver.is_async and not is_async:
        raise TypeError(f"{type(db)} is asynchronous, so it needs a function ending in _async, or AsyncWorker")
    if is_async and isinstance(driver, Django):
        raise TypeError("Django's transactions block; call a function with atomic() and append in sync_to_async")
    if is_async and not driver.is_async:
        raise TypeError(f"{type(db)} blocks, so it needs a function without _async, or Worker")
    return driver
