"""How a worker takes events and handles them, one transaction at a time."""

import random
import re
import traceback
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from typing import Any, TypeVar

from ._awaiting import entered
from ._calls import log
from ._connections import Connections, Rollback, borrow
from ._driver import Driver, Native
from ._events import Event
from ._handlers import EVENT, Handlers
from ._settings import Settings
from ._sql import guarded, query, quoted, sqlstate
from ._watchdog import MARK, RESPONSE_TIMEOUT, Lease, Watchdog

# The two settings are arguments of the consumer's subscription_take.
_TAKE = """SELECT * FROM {0}.take_with_context(
    CASE WHEN set_config('inorder.retakes', :retakes, true) || set_config('inorder.event', :event, true) IS NOT NULL
    THEN CAST(:name AS text) END, CAST(:size AS integer)), {0}.replay_of(flow_id, seq)"""
_AS_JSON = f"""SELECT to_json(event)::text FROM (
    SELECT source, flow_id, seq, event_id, kind, schema, NULL AS payload, payload::text AS json,
        committed_at, traceparent, attempt, is_history, replayed_at
    FROM {MARK}, ({{}}) AS taken) AS event"""
_FAIL = "SELECT {}.fail(:name, :flow_id, CAST(:seq AS bigint), :error, :source)"
_LOCK_TIMEOUT, SERIALIZATION_FAILURE, _DEADLOCK = "55P03", "40001", "40P01"
_CONFLICT_RETRIES = 4

T = TypeVar("T")


def _is_conflict(error: BaseException) -> bool:
    return sqlstate(error) in (SERIALIZATION_FAILURE, _DEADLOCK)


def _request_for(event: Event[Any]) -> str:
    return f"{event.seq} {event.source or ''} {event.flow_id}"


def _retaking(event: Event[Any]) -> dict[str, object]:
    """Other workers leave a rolled-back event alone until the consumer has counted that."""
    return {"retakes": "on", "event": _request_for(event), "size": 1}


class Revoked(BaseException):
    """Ends a transaction that has exceeded a time limit, or whose worker has stopped."""


class Transactions(Handlers, ABC):
    _is_async: bool
    _settings: Settings
    _own: Connections
    _connect: Callable[[], Any]
    _watchdog: Watchdog

    @property
    def _inbox(self) -> str:
        return quoted(self._settings["inbox"])

    @abstractmethod
    async def _stops_within(self, seconds: float) -> bool: ...

    @abstractmethod
    def _on_expiry(self) -> Callable[[Lease], None]:
        """Returns what happens to the calling job if its transaction exceeds a time limit."""

    @abstractmethod
    def _report_loss(self, lease: Lease) -> None: ...

    @abstractmethod
    async def _isolated(self, work: Coroutine[Any, Any, T]) -> T:
        """Runs the work with its own copy of the context variables."""

    def _is_interruption(self, error: BaseException) -> bool:
        """Returns whether the error is meant for the worker. A handler's sys.exit only fails its event."""
        return False

    async def _handle_batch(self, rolled_back: Event[Any] | None = None) -> bool:
        """Handles the next events, or one that this job has rolled back. Returns whether there were any."""
        size = 1 if self._is_external or self._settings["around"] else self._settings["batch_size"]
        values = {"name": self.subscription, "size": size, "retakes": "off", "event": ""}
        values |= _retaking(rolled_back) if rolled_back else {}
        events: list[Event[Any]] = []
        try:
            return await self._handle_next(_TAKE.format(self._inbox), values, events)
        except BaseException as error:
            if not events and _is_conflict(error):
                return False
            if not events or isinstance(error, Revoked) or self._is_interruption(error):
                raise
            if len(events) == 1:
                await self._fail(events[0], error)
                return True
            log.warning("%s: retries a batch of %d events singly after %r", self.subscription, len(events), error)
        for event in events:
            if not await self._stops_within(0):
                await self._handle_batch(event)
        return True

    async def _handle_next(self, take: str, values: dict[str, object], events: list[Event[Any]]) -> bool:
        """Handles what `take` returns, and leaves that in `events` even if it raises. Returns whether it found any."""
        if around := self._settings["around"]:
            return await self._isolated(self._handle_in_hook(around, take, values, events))
        await self._transact(take, values, events)
        return bool(events)

    async def _handle_in_hook(
        self, around: Callable[[Event[Any]], Any], take: str, values: dict[str, object], events: list[Event[Any]]
    ) -> bool:
        with suppress(Rollback):
            async with self._transaction() as (_, driver, lease), self._guarded(driver):
                events += await self._take(driver, lease, take, values | {"event": "look"})
                raise Rollback
        if not events:
            return False
        failure = None
        async with entered(around(events[0])):
            try:
                await self._transact(take, values | {"event": _request_for(events[0])}, events)
            except BaseException as error:
                failure = error
                raise
        if failure:  # The hook has swallowed it.
            raise failure
        return True

    async def _transact(self, take: str, values: dict[str, object], events: list[Event[Any]]) -> None:
        for retries in range(_CONFLICT_RETRIES + 1):
            events.clear()
            try:
                has_appended = await self._isolated(self._take_and_handle(take, values, events))
                break
            except Exception as error:
                if retries == _CONFLICT_RETRIES or len(events) > 1 or not _is_conflict(error):
                    raise
            values = values | (_retaking(events[0]) if events else {})
            await self._stops_within(random.uniform(0, 0.01 * retries))
        if has_appended and self._is_running:
            with suppress(Exception):  # The producer polls too.
                async with self._transaction() as (_, driver, _):
                    await query(driver, "NOTIFY inorder_outbox")

    async def _take_and_handle(self, take: str, values: dict[str, object], events: list[Event[Any]]) -> bool:
        """Returns whether a handler has appended."""
        has_appended, time_limit = False, self._settings["time_limit"]
        async with self._transaction() as (db, driver, lease):
            async with self._guarded(driver):
                taken = await self._take(driver, lease, take, values)
                if taken and self._settings["around"] and values["event"] != _request_for(taken[0]):
                    raise RuntimeError("The setting around needs a node of release 0.6 or later")
                events += taken
                for event in taken:
                    if event is not taken[0]:
                        driver.forget()
                    lease.renew(time_limit, event)
                    has_appended |= await self._handle(event, db, driver)
                    if lease.is_revoked:
                        raise Revoked
            lease.renew(max(time_limit, RESPONSE_TIMEOUT) if taken else RESPONSE_TIMEOUT)
        return has_appended

    def _guarded(self, driver: Driver) -> AbstractAsyncContextManager[None]:
        return guarded(driver, takes=True, resets=self._connect is self._own)

    async def _take(self, driver: Driver, lease: Lease, take: str, values: dict[str, object]) -> list[Event[Any]]:
        return list(map(EVENT.validate_json, await query(driver, _AS_JSON.format(take), mark=lease.mark, **values)))

    async def _transact_once(self, take: str, values: dict[str, object]) -> list[Event[Any]]:
        events: list[Event[Any]] = []
        try:
            await self._handle_next(take, values | {"event": ""}, events)
        finally:
            await self._own.close()
        return events

    @asynccontextmanager
    async def _transaction(self) -> AsyncIterator[tuple[Any, Driver, Lease]]:
        """Yields the handlers' `db`, its driver, and the lease that limits its time."""
        try:
            with self._watchdog.lease(self._on_expiry()) as lease:
                async with borrow(self._connect, is_async=self._is_async) as (db, driver):
                    if isinstance(driver, Native):  # Its BEGIN already waits for the server.
                        lease.native = await driver.native()
                    async with driver.transaction():
                        lease.native = await driver.native()
                        lease.leave_pool = await driver.way_out_of_pool(getattr(self._connect, "__self__", None))
                        if lease.is_revoked:
                            raise Revoked
                        lease.renew(RESPONSE_TIMEOUT)
                        yield db, driver, lease
                        if lease.is_revoked:
                            raise Revoked
        finally:
            if lease.is_revoked:
                raise Revoked

    async def _fail(self, event: Event[Any], error: BaseException) -> None:
        """Records a failure on a new connection, because the handler may have used up its pool."""
        log.error("%s: seq %d of flow %r failed", self.subscription, event.seq, event.flow_id, exc_info=error)
        text = re.sub("[\0-\x1f\x7f-\x9f\ud800-\udfff]+", " ", f"{type(error).__name__}: {error}"[:1000])
        # The innermost frame comes first, because the consumer keeps only the beginning.
        for frame in reversed(traceback.extract_tb(error.__traceback__)):
            text += f"\n  at {frame.name} ({frame.filename!r}, line {frame.lineno})"
        values = {"name": self.subscription, "flow_id": event.flow_id, "seq": event.seq, "source": event.source}
        async with self._own.single() as own:
            with self._watchdog.lease(self._report_loss, own):
                await query(own, "BEGIN ISOLATION LEVEL READ COMMITTED")
                await query(own, "SET LOCAL lock_timeout = '5s'")
                try:
                    await query(own, _FAIL.format(self._inbox), error=text, **values)
                except Exception as refusal:
                    if sqlstate(refusal) != _LOCK_TIMEOUT:  # A worker in plain SQL may have taken the event by now.
                        raise
                await query(own, "COMMIT")
