"""The connections that the package opens itself."""

import importlib.util
import os
import re
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from typing import Any
from urllib.parse import unquote, urlsplit

from ._adapters import driver_for, native_for
from ._awaiting import done, entered
from ._driver import Driver, Native

# Without these, a server that vanishes would hold a worker for hours.
TIMEOUTS = {"connect_timeout": 10, "keepalives_idle": 30, "keepalives_interval": 10, "tcp_user_timeout": 60_000}


class Rollback(BaseException):
    """Ends a transaction in which no handler has run."""


class Connections(ABC):
    """Opens connections to one database, and reuses those that still work."""

    def __init__(self) -> None:
        self._idle_by_process: dict[int, list[Any]] = {}

    @abstractmethod
    def database(self) -> str:
        """Returns the database's name."""

    @abstractmethod
    async def _open(self, *, autocommit: bool) -> Any: ...

    @property
    def _idle(self) -> list[Any]:
        # After a fork, using or closing the parent's connections would disturb its sessions.
        return self._idle_by_process.setdefault(os.getpid(), [])

    @asynccontextmanager
    async def single(self) -> AsyncIterator[Native]:
        """Yields a new connection in autocommit mode."""
        db = await self._open(autocommit=True)
        try:
            yield native_for(db)
        finally:
            await native_for(db).close()

    @asynccontextmanager
    async def __call__(self) -> AsyncIterator[Any]:
        try:
            db = self._idle.pop()
        except IndexError:
            db = None
        db = db or await self._open(autocommit=False)
        try:
            yield db
        finally:
            self._idle.append(db)
            if not native_for(db).is_idle():
                await self.close()  # What broke this one has probably broken the others.

    async def close(self) -> None:
        with suppress(IndexError):
            while True:
                await native_for(self._idle.pop()).close()


@asynccontextmanager
async def borrow(connect: Callable[[], Any], *, is_async: bool) -> AsyncIterator[tuple[Any, Driver]]:
    """Lends a connection or session with its driver, from the package's `Connections` or the application's `connect`."""
    manager = connect()
    if not isinstance(connect, Connections) and not hasattr(manager, "__aenter__" if is_async else "__enter__"):
        raise TypeError(
            f"connect returned {type(manager)}, but must return a context manager: a blocking one for Worker and"
            " receive, or an asynchronous one for AsyncWorker and receive_async"
        )
    async with entered(manager) as db:
        driver = driver_for(db, is_async=is_async)
        is_pooled = isinstance(connect, Connections) or hasattr(getattr(connect, "__self__", None), "close")
        try:
            yield db, driver
        except Rollback:
            raise
        except BaseException:
            # When one part of a `gather` or `map` fails, the others run on, and must not write for the next borrower.
            if is_pooled and isinstance(driver, Native):
                with suppress(Exception):  # It is closed already.
                    await driver.close()
            raise


def connections_to(url: str, *, is_async: bool) -> Connections:
    """Uses psycopg, unless the URL names asyncpg or only that is installed."""
    if not isinstance(url, str):
        raise TypeError(f"Pass the database's URL, not {type(url)}")
    plain = re.sub(r"^(postgres\w*)\+\w+:", r"\1:", url)
    if is_async and (re.match(r"postgres\w*\+asyncpg:", url) or not importlib.util.find_spec("psycopg")):
        return _AsyncpgConnections(plain)
    return _PsycopgConnections(plain, "AsyncConnection" if is_async else "Connection")


class _PsycopgConnections(Connections):
    def __init__(self, url: str, kind: str) -> None:
        import psycopg

        super().__init__()
        self._kind = getattr(psycopg, kind)
        self._settings: dict[str, Any] = TIMEOUTS | psycopg.conninfo.conninfo_to_dict(url)

    def database(self) -> str:
        return str(self._settings.get("dbname") or os.environ.get("PGDATABASE") or self._settings.get("user"))

    async def _open(self, *, autocommit: bool) -> Any:
        import psycopg

        # Instrumentation replaces `psycopg.connect`. A pooler may not keep prepared statements.
        connect: Any = psycopg.connect if self._kind is psycopg.Connection else self._kind.connect
        return await done(connect(autocommit=autocommit, prepare_threshold=None, **self._settings))


class _AsyncpgConnections(Connections):
    def __init__(self, url: str) -> None:
        super().__init__()
        # asyncpg would send the parameters of SQLAlchemy's dialect to the server.
        url = re.sub(r"(?<=[?&])ssl=", "sslmode=", url)
        self._url = re.sub(r"(?<=[?&])(prepared_)?statement_cache_size=\w*&?", "", url).rstrip("?&")

    def database(self) -> str:
        return unquote(urlsplit(self._url).path[1:])

    async def _open(self, *, autocommit: bool) -> Any:
        import asyncpg

        return await asyncpg.connect(self._url, timeout=TIMEOUTS["connect_timeout"], statement_cache_size=0)
