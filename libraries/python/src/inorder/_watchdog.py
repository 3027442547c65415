"""Ends each use of a connection that exceeds its time limit, because its handler hangs or its session is lost.

A proxy that has lost a session still acknowledges TCP keepalives, so only a time limit shows that.
"""

import secrets
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from ._connections import Connections
from ._driver import Native
from ._events import Event
from ._sql import query

RESPONSE_TIMEOUT = 15
_RETURN_TIMEOUT = 2  # A job that was waiting for its connection has given it back by then.

# Part of a statement's FROM clause. The lock shows which session has the transaction, also behind a pooler.
MARK = "pg_advisory_xact_lock_shared(1768845170, CAST(:mark AS integer)) AS mark"
_TERMINATE = """SELECT pg_terminate_backend(pid) FROM pg_locks
    WHERE locktype = 'advisory' AND classid = 1768845170 AND objid = CAST(:mark AS integer) AND objsubid = 2"""


@dataclass(eq=False)
class Lease:
    """One use of a connection."""

    on_expiry: Callable[["Lease"], None]
    deadline: float
    native: Native | None = None
    event: Event[Any] | None = None  # the one whose handler is running
    mark: int = field(default_factory=lambda: secrets.randbits(31))
    leave_pool: Callable[[], object] | None = None
    is_revoked: bool = False

    def renew(self, seconds: float, event: Event[Any] | None = None) -> None:
        self.deadline, self.event = time.monotonic() + seconds, event


class Watchdog:
    def __init__(
        self, connections: Connections, timer: Callable[[float, Callable[[], None]], AbstractContextManager[Any]]
    ) -> None:
        self._connections, self._timer = connections, timer
        self._leases: set[Lease] = set()
        self._lock = threading.Lock()  # A lease does not end while it is being revoked.

    @contextmanager
    def lease(
        self, on_expiry: Callable[[Lease], None], native: Native | None = None, seconds: float | None = None
    ) -> Iterator[Lease]:
        self._leases.add(lease := Lease(on_expiry, time.monotonic() + (seconds or RESPONSE_TIMEOUT), native))
        try:
            yield lease
        finally:
            with self._lock:
                self._leases.remove(lease)

    def revoke_all(self) -> None:
        """Keeps the open transactions from committing."""
        for lease in self._leases:
            lease.is_revoked = True

    def cut_all(self) -> None:
        for lease in self._leases.copy():
            if lease.native:
                lease.native.cut()

    async def check(self) -> None:
        """Call it every second. It raises if the server cannot be reached."""
        with self._lock:
            expired = [each for each in self._leases.copy() if not each.is_revoked and time.monotonic() > each.deadline]
            for lease in self._leases.copy():
                if lease.is_revoked and lease.leave_pool and time.monotonic() > lease.deadline:
                    with suppress(Exception):  # The pool is closed.
                        lease.leave_pool()
                    lease.leave_pool = None
            for lease in expired:
                lease.is_revoked, lease.deadline = True, time.monotonic() + _RETURN_TIMEOUT
                lease.on_expiry(lease)
                if lease.native:
                    lease.native.cut()
        if marks := [lease.mark for lease in expired if lease.native]:
            await self._terminate(marks)

    async def _terminate(self, marks: list[int]) -> None:
        """A session that is lost or busy does not notice its closed socket, and would keep its flows locked."""
        async with self._connections.single() as own:
            with self._timer(RESPONSE_TIMEOUT, own.cut):
                await query(own, "BEGIN")
                await query(own, "SET LOCAL ROLE NONE")  # Only the login role may end its sessions.
                for mark in marks:
                    await query(own, _TERMINATE, mark=mark)
                await query(own, "COMMIT")
