"""Notices a connection whose session is lost although its socket is open, as behind a proxy that has failed.

TCP keepalives do not, because the proxy acknowledges them. A timeout would limit handlers and their statements. So
while a connection waits for a response, the watchdog asks the server on another one whether it is working on that.
"""

import secrets
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field
from typing import Any

from ._connections import Connections
from ._driver import Native
from ._sql import query

PROBE_INTERVAL = 5
PROBE_TIMEOUT = 10
CONNECT_TIMEOUT = 15

# Part of a statement's FROM clause. The lock shows which session has the transaction, also behind a pooler.
MARK = "pg_advisory_xact_lock_shared(1768845170, CAST(:mark AS integer)) AS mark"
_MARKED = """SELECT pid FROM pg_locks
    WHERE locktype = 'advisory' AND classid = 1768845170 AND objid = CAST(:mark AS integer) AND objsubid = 2"""
# After a COPY, psycopg2 seems to wait while it passes the buffered rows to the handler's file.
# Between the two round trips of asyncpg's statement, a session is active although it waits for its client.
_SESSIONS = rf"""SELECT CASE WHEN (starts_with(state, 'idle') OR wait_event = 'ClientRead') AND query !~* '^\s*COPY\M'
        THEN concat(pid, ' ', state_change) ELSE 'working' END
    FROM pg_stat_activity WHERE pid = :pid OR pid IN ({_MARKED}) ORDER BY pid"""
_TERMINATE = f"SELECT pg_terminate_backend(pid) FROM ({_MARKED}) AS marked"
_LOST = "The server is not working on the statement that a connection waits for; a proxy may have lost its session"
_NO_CONNECTION = f"connect has not returned for {CONNECT_TIMEOUT} s; its pool is exhausted, or checks a lost connection"


@dataclass(eq=False)
class Lease:
    """One use of a connection."""

    replace: Callable[[], bool] | None  # Starts another thread or task, if this one gets no connection.
    mark: int = field(default_factory=lambda: secrets.randbits(31))
    native: Native | None = None
    is_replaced: bool = False
    since: float = field(default_factory=time.monotonic)
    sessions: list[str] | None = None  # What the last probe saw

    def attach(self, native: Native) -> None:
        if not self.native:
            native.observe()
            self.native, self.since = native, time.monotonic()

    def is_waiting(self) -> bool:
        try:
            return bool(self.native and self.native.is_waiting())
        except Exception:  # noqa: BLE001 - it has just been closed
            return False


class Watchdog:
    def __init__(
        self,
        connections: Connections,
        report: Callable[[BaseException], None],
        timer: Callable[[float, Callable[[], None]], AbstractContextManager[Any]],
    ) -> None:
        self._connections, self._report, self._timer = connections, report, timer
        self._leases: set[Lease] = set()

    @contextmanager
    def lease(self, native: Native | None = None, replace: Callable[[], bool] | None = None) -> Iterator[Lease]:
        lease = Lease(replace)
        if native:
            lease.attach(native)
        self._leases.add(lease)
        try:
            yield lease
        finally:
            self._leases.remove(lease)

    def revoke_all(self) -> None:
        """Keeps the open transactions from committing."""
        for lease in self._leases:
            lease.is_replaced = True

    def cut_all(self) -> None:
        for lease in self._leases.copy():
            if lease.native:
                lease.native.cut()

    async def check(self) -> None:
        """Call it every second. It raises if the server cannot be asked."""
        now, due = time.monotonic(), []
        for lease in self._leases.copy():
            if not lease.native:
                if lease.replace and not lease.is_replaced and now > lease.since + CONNECT_TIMEOUT:
                    self._report(TimeoutError(_NO_CONNECTION))
                    lease.is_replaced = lease.replace()
            elif not lease.is_waiting():
                lease.since, lease.sessions = now, None
            elif now > lease.since + PROBE_INTERVAL:
                lease.since = now
                due.append(lease)
        if due:
            async with self._connections.single() as probe:
                for lease in due:
                    with self._timer(PROBE_TIMEOUT, probe.cut):
                        await self._probe(probe, lease)

    async def _probe(self, probe: Native, lease: Lease) -> None:
        if not (lease.native and lease.is_waiting()):
            return
        await query(probe, "BEGIN")
        await query(probe, "SET LOCAL ROLE NONE")  # Only the login role may see and end its sessions.
        sessions = await query(probe, _SESSIONS, mark=lease.mark, pid=lease.native.backend_pid())
        # One observation could fall between a statement's sending and its arrival.
        if sessions == lease.sessions and "working" not in sessions and lease in self._leases and lease.is_waiting():
            self._report(ConnectionError(_LOST))
            try:
                await query(probe, _TERMINATE, mark=lease.mark)  # Its transaction would keep the flows locked.
            finally:
                lease.native.cut()
        lease.sessions = sessions
        await query(probe, "COMMIT")
