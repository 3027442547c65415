"""What the package needs from a database library."""

import socket
from abc import ABC, abstractmethod
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager, nullcontext, suppress
from functools import partial
from typing import Any

from ._awaiting import done

SAVEPOINT = "SAVEPOINT inorder"
RELEASE = f"RELEASE {SAVEPOINT}"
Values = dict[str, Any]


class Driver(ABC):
    """Adapts the connection or session `db`. The methods of a blocking one never suspend."""

    is_async = False

    def __init__(self, db: Any) -> None:
        self.db = db

    @abstractmethod
    async def query(self, sql: str, values: Values) -> list[Any]:
        """Returns the first column. Parameters are written like :name."""

    async def query_in_savepoint(self, sql: str, values: Values) -> list[Any]:
        """Does the same between SAVEPOINT and RELEASE, in as few round trips as the library allows."""
        await self.query(SAVEPOINT, {})
        rows = await self.query(sql, values)
        await self.query(RELEASE, {})
        return rows

    @abstractmethod
    def transaction(self) -> AbstractAsyncContextManager[Any]:
        """Commits at the end of the block, or rolls back."""

    @abstractmethod
    async def native(self) -> "Native":
        """Returns the connection that the library uses."""

    async def is_autocommit(self) -> bool:
        """Returns whether a statement would commit on its own."""
        return await (await self.native()).is_autocommit()

    async def lacks_transaction(self) -> bool:
        """Returns the same, but does not count a transaction that only a test runner has begun."""
        return await self.is_autocommit()

    async def flush(self) -> None:
        """Writes the changes that an ORM has kept in memory."""

    def forget(self) -> None:
        """Makes an ORM read its objects anew."""

    async def way_out_of_pool(self, lender: Any) -> Callable[[], object] | None:
        """Returns a function that frees the place of a connection that was cut, for another thread to call."""
        return partial(lender.putconn, self.db) if hasattr(lender, "putconn") and not self.is_async else None

    def reading(self) -> AbstractAsyncContextManager[Any]:
        """Surrounds a read, which must not change what the caller's next transaction block means."""
        return nullcontext()

    def exclusive(self) -> AbstractAsyncContextManager[Any]:
        """Keeps the savepoints of concurrent tasks apart, if the library lets tasks share a connection."""
        return nullcontext()


class Native(Driver):
    """A connection that speaks to PostgreSQL itself."""

    async def native(self) -> "Native":
        return self

    @abstractmethod
    def is_idle(self) -> bool:
        """Returns whether it is open, and outside a transaction."""

    @abstractmethod
    def backend_pid(self) -> int:
        """Returns the process ID that the server announced. A pooler makes one up."""

    @abstractmethod
    def on_notice(self, receive: Callable[[str], object]) -> None:
        """Passes the server's notices on."""

    async def listen(self, receive: Callable[[str], object]) -> None:
        """Starts to listen on inorder_inbox. Repeating it shows whether the session still exists."""
        await self.query("LISTEN inorder_inbox", {})

    @abstractmethod
    async def notifications(self, seconds: float, receive: Callable[[str], object]) -> None:
        """Passes on the payloads that arrive within that time."""

    async def close(self) -> None:
        await done(getattr(self.db, "terminate", self.db.close)())  # asyncpg's `close` waits for the server.

    def cut(self) -> None:
        """Makes a call that waits for the server fail at once. Closing would not wake its thread."""
        with suppress(Exception), socket.socket(fileno=socket.dup(self.db.fileno())) as duplicate:
            duplicate.shutdown(socket.SHUT_RDWR)
