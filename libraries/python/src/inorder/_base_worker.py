"""What a worker does, whether its jobs run on threads or as tasks."""

import asyncio
import random
import re
import threading
import time
import traceback
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import AbstractAsyncContextManager, AbstractContextManager, asynccontextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Literal, TypedDict, TypeVar, Unpack

from ._awaiting import entered
from ._calls import Call, log
from ._connections import Connections, Rollback, borrow
from ._driver import Driver, Native
from ._events import Event
from ._handlers import EVENT, Handlers
from ._sql import guarded, query, quoted, sqlstate
from ._sqlalchemy_events import listen_to_sqlalchemy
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
_MAY_CALL = "SELECT has_function_privilege(to_regprocedure(:function), 'EXECUTE')"
# The setting says that this worker renews its kinds, so that those which no worker has any more are removed.
_SUBSCRIBE = f"SELECT {{}}.subscribe(:name, :kinds{{}}) FROM {MARK}, set_config('inorder.worker', :state, true)"
_CHECK_KINDS = f"SELECT {{}}.check_kinds(:name, :kinds) FROM {MARK}"
_NO_SUBSCRIPTION, _LOCK_TIMEOUT, _SERIALIZATION_FAILURE, _DEADLOCK = "42704", "55P03", "40001", "40P01"
_CONFLICT_RETRIES = 4
_SUBSCRIBE_TIMEOUT = 60
_LISTEN_INTERVAL = 5
_ABANDONED_LIMIT = 256
_NO_RESPONSE = f"subscribe got no response in {_SUBSCRIBE_TIMEOUT} s; it waits for a lock, or its session is lost"
_LOST = "A statement or a commit got no response in time; a proxy may have lost its session"
_NO_CONNECTION = f"connect has not returned for {RESPONSE_TIMEOUT} s; its pool is exhausted, or checks a lost connection"
_TOO_SLOW = (
    "The handler did not finish within its time_limit of {} s. It is slow or hangs, waits for a connection of a pool that"
    " is used up, or has lost its session"
)
_DJANGO_WRITE = (
    "Django's connection is not in the event's transaction, so a retry or a crash would repeat this write."
    " Use inorder.django.Worker, or write through the handler's db"
)

T = TypeVar("T")
Flag = threading.Event | asyncio.Event
Job = Callable[["Run"], Coroutine[Any, Any, None]]


class Settings(TypedDict, total=False):
    """The optional arguments of a worker."""

    concurrency: int
    batch_size: int
    poll_interval: float
    shutdown_timeout: float
    time_limit: float
    around: Callable[[Event[Any]], Any] | None
    start: Literal["beginning", "now"] | None
    formerly: str | None
    inbox: str


_DEFAULTS = Settings(
    concurrency=1, batch_size=1, poll_interval=0.5, shutdown_timeout=20, time_limit=60, around=None, start=None,
    formerly=None, inbox="inbox",
)  # fmt: skip


@dataclass
class Run:
    """A worker from one start to its stop. A job that outlives the stop does not join the next run."""

    stopping: Flag
    woken: Flag
    jobs: list[tuple[Job, Any]] = field(default_factory=list)  # each with its thread or task
    abandoned: int = 0  # the jobs that have exceeded a time limit, and have not yet returned
    overdue: list[Event[Any]] = field(default_factory=list)  # their events, whose failure another job records


def _is_conflict(error: BaseException) -> bool:
    return sqlstate(error) in (_SERIALIZATION_FAILURE, _DEADLOCK)


def _request_for(event: Event[Any]) -> str:
    return f"{event.seq} {event.source or ''} {event.flow_id}"


def _retaking(event: Event[Any]) -> dict[str, object]:
    """Other workers leave a rolled-back event alone until the consumer has counted that."""
    return {"retakes": "on", "event": _request_for(event), "size": 1}


def _log_notice(message: str) -> None:
    log.warning("%s", message)


class _Revoked(BaseException):
    """Ends a transaction that has exceeded a time limit, or whose worker has stopped."""


class BaseWorker(Handlers, ABC):
    _is_async: bool

    def __init__(
        self, own: Connections, subscription: str, connect: Callable[[], Any] | None, **settings: Unpack[Settings]
    ) -> None:
        super().__init__(subscription)
        if unknown := settings.keys() - _DEFAULTS.keys():
            raise TypeError(f"A worker has no setting {unknown.pop()}, only connect and {[*_DEFAULTS]}")
        if connect is not None and not callable(connect):
            raise TypeError(f"connect must be a function, such as a sessionmaker, and not {type(connect)}")
        self._settings = given = _DEFAULTS | settings
        concurrency, batch_size, poll_interval = given["concurrency"], given["batch_size"], given["poll_interval"]
        if not (1 <= concurrency <= 256 and 1 <= batch_size <= 1000 and 0 < poll_interval <= 3600):
            raise ValueError("concurrency must be 1 to 256, batch_size 1 to 1000, and poll_interval up to 3600 seconds")
        if not 0 < given["time_limit"] <= 86_400:
            raise ValueError(f"time_limit is {given['time_limit']}, but must be above 0 and up to 86400 seconds")
        quoted(given["inbox"])
        self._own, self._connect = own, connect or own
        self._watchdog = Watchdog(own, self._timer)
        self._run = self._new_run()
        self._subscribing = threading.Lock()
        self._must_subscribe, self._subscribed_at = True, 0.0
        self._unreached: RuntimeError | None = None  # It names the handlers that no event can reach.

    @property
    def _inbox(self) -> str:
        return quoted(self._settings["inbox"])

    @abstractmethod
    def _new_run(self) -> Run: ...

    @abstractmethod
    def _spawn(self, job: Job, run: Run) -> Any:
        """Returns the thread or task that runs the job."""

    @abstractmethod
    async def _wait(self, flag: Any, seconds: float) -> bool:
        """Returns whether the flag is set within that time."""

    @abstractmethod
    def _timer(self, seconds: float, action: Callable[[], None]) -> AbstractContextManager[None]:
        """Runs the action if the block takes that long."""

    @abstractmethod
    async def _isolated(self, work: Coroutine[Any, Any, T]) -> T:
        """Runs the work with its own copy of the context variables."""

    def _canceller(self) -> Callable[[], object]:
        """Returns a function that interrupts the caller, if that is possible."""
        return lambda: None

    def _is_interruption(self, error: BaseException) -> bool:
        """Returns whether the error is meant for the worker. A handler's sys.exit only fails its event."""
        return False

    def _start(self) -> None:
        if not self._routes or self._is_running:
            raise RuntimeError("A worker needs a handler, and cannot start while it is running")
        if self._run.jobs:
            self._run = self._new_run()
        self._is_running, self._must_subscribe, self._subscribed_at = True, True, 0.0
        self.outage = None
        listen_to_sqlalchemy()
        for job in [self._listen, self._watch] + [self._work] * self._settings["concurrency"]:
            self._run.jobs.append((job, self._spawn(job, self._run)))

    async def _work(self, run: Run) -> None:
        backoff = 0.0
        while not await self._wait(run.stopping, backoff):
            try:
                run.woken.clear()
                await self._fail_overdue(run)
                if self._must_subscribe and not await self._subscribe():
                    backoff = 0.05
                    continue
                is_idle = not await self._handle_batch()
                # This renews the kinds, and a pooler can hide a restore or a failover.
                if time.monotonic() > self._subscribed_at + (5 if self._unreached else 60):
                    await self._subscribe()
                if self.outage and self.outage is not self._unreached:
                    log.warning("%s: takes events again", self.subscription)
                self.outage, backoff = self._unreached, 0
                if is_idle and not run.stopping.is_set():
                    await self._wait(run.woken, self._settings["poll_interval"])
            except _Revoked:
                run.abandoned -= 1
                if run.abandoned < _ABANDONED_LIMIT:
                    return
            except Exception as error:  # noqa: BLE001 - every outage is retried
                self._report(error)
                backoff = min(max(2 * backoff, 0.1), 5)

    def _report(self, error: BaseException) -> None:
        if str(error) != str(self.outage):
            log.error("%s: cannot take events, and will retry: %s", self.subscription, f"{type(error).__name__}: {error}")
        # An outage may be a restore, which undoes kinds. A missing subscription alone was deleted on purpose.
        self._must_subscribe |= not (self._subscribed_at and sqlstate(error) == _NO_SUBSCRIPTION)
        self.outage = error

    def _report_loss(self, _: Lease) -> None:
        self._report(ConnectionError(_LOST))

    async def _subscribe(self) -> bool:
        """Returns False if another job is doing it."""
        if not self._subscribing.acquire(blocking=False):
            return False
        try:
            async with self._own.single() as own:
                own.on_notice(_log_notice)
                with self._watchdog.lease(self._report_loss, own, _SUBSCRIBE_TIMEOUT) as lease:
                    if (await query(own, _MAY_CALL, function=f"{self._inbox}.subscribe(text, text[], text)"))[0]:
                        await self._call_subscribe(own, lease.mark, "starting" if self._must_subscribe else "running")
                    if (await query(own, _MAY_CALL, function=f"{self._inbox}.check_kinds(text, text[])"))[0]:
                        await self._check_kinds(own, lease.mark)
            self._must_subscribe, self._subscribed_at = False, time.monotonic()
        finally:
            self._subscribing.release()
        return True

    async def _check_kinds(self, own: Native, mark: int) -> None:
        values = {"name": self.subscription, "kinds": list(self._routes)}
        [fault] = await query(own, _CHECK_KINDS.format(self._inbox), mark=mark, **values)
        if not fault:
            self._unreached = None
        elif fault != str(self._unreached):
            log.error("%s: %s", self.subscription, fault)
            self._unreached = self.outage = RuntimeError(fault)

    async def _subscribe_now(self) -> None:
        """The watchdog runs only after a start, so this call has a time limit instead."""
        if not self._routes:
            raise RuntimeError("A worker needs a handler before it subscribes")
        self._has_subscribed = True
        async with self._own.single() as own:
            own.on_notice(_log_notice)
            deadline = time.monotonic() + _SUBSCRIBE_TIMEOUT
            with self._timer(_SUBSCRIBE_TIMEOUT, own.cut):
                while True:
                    try:
                        return await self._call_subscribe(own, 0, "starting")
                    except Exception as error:
                        if time.monotonic() >= deadline:
                            raise TimeoutError(f"{self.subscription}: {_NO_RESPONSE}") from error
                        if sqlstate(error) != _SERIALIZATION_FAILURE:
                            raise

    async def _call_subscribe(self, own: Native, mark: int, state: str) -> None:
        values: dict[str, object] = {"name": self.subscription, "kinds": list(self._routes), "state": state}
        formerly = self._settings["formerly"]
        if start := ",".join(filter(None, [formerly and f"formerly:{formerly}", self._settings["start"]])):
            values["start"] = start
        await query(own, _SUBSCRIBE.format(self._inbox, ", :start" if start else ""), mark=mark, **values)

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
            if not events or isinstance(error, _Revoked) or self._is_interruption(error):
                raise
            if len(events) == 1:
                await self._fail(events[0], error)
                return True
            log.warning("%s: retries a batch of %d events singly after %r", self.subscription, len(events), error)
        for event in events:
            if not self._run.stopping.is_set():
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
            await self._wait(self._run.stopping, random.uniform(0, 0.01 * retries))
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
                        raise _Revoked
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
            with self._watchdog.lease(partial(self._abandon, self._run, self._canceller())) as lease:
                async with borrow(self._connect, is_async=self._is_async) as (db, driver):
                    if isinstance(driver, Native):  # Its BEGIN already waits for the server.
                        lease.native = await driver.native()
                    async with driver.transaction():
                        lease.native = await driver.native()
                        lease.leave_pool = await driver.way_out_of_pool(getattr(self._connect, "__self__", None))
                        if lease.is_revoked:
                            raise _Revoked
                        lease.renew(RESPONSE_TIMEOUT)
                        yield db, driver, lease
                        if lease.is_revoked:
                            raise _Revoked
        finally:
            if lease.is_revoked:
                raise _Revoked

    def _abandon(self, run: Run, cancel: Callable[[], object], lease: Lease) -> None:
        """Lets a new job go on in the place of one that has exceeded a time limit, and may never return."""
        cancel()
        if lease.event:
            run.overdue.append(lease.event)
        else:
            self._report(ConnectionError(_LOST if lease.native else _NO_CONNECTION))
        run.abandoned += 1
        if run.abandoned > _ABANDONED_LIMIT:
            self._report(RuntimeError(f"{_ABANDONED_LIMIT} calls have exceeded their time limit, and never returned"))
        else:
            running = [(job, it) for job, it in run.jobs if (it.is_alive() if hasattr(it, "join") else not it.done())]
            run.jobs = [*running, (self._work, self._spawn(self._work, run))]

    async def _fail_overdue(self, run: Run) -> None:
        with suppress(IndexError):
            while True:
                await self._fail(run.overdue.pop(), TimeoutError(_TOO_SLOW.format(self._settings["time_limit"])))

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

    async def _watch(self, run: Run) -> None:
        while not await self._wait(run.stopping, 1):
            try:
                await self._watchdog.check()
            except Exception as error:  # noqa: BLE001 - a session cannot be ended
                self._report(error)

    async def _listen(self, run: Run) -> None:
        while not run.stopping.is_set():
            with suppress(Exception):  # Polling covers a lost wake-up, and the other jobs report an outage.
                async with self._own.single() as own:
                    with self._watchdog.lease(self._report_loss, own):
                        if await query(own, "SELECT pg_backend_pid()") != [own.backend_pid()]:
                            return  # A pooler would lend the listening session to other clients.
                    with suppress(Exception):
                        await self._receive_wake_ups(own, run)
                    self._must_subscribe = True  # A job that is busy with a handler does not see the outage.
            await self._wait(run.stopping, 1)

    async def _receive_wake_ups(self, own: Native, run: Run) -> None:
        def receive(subscription: str) -> None:
            if subscription == self.subscription:
                run.woken.set()

        listened_at = 0.0
        while not run.stopping.is_set():
            if not listened_at or time.monotonic() > listened_at + _LISTEN_INTERVAL:
                with self._watchdog.lease(self._report_loss, own):
                    await own.listen(receive)
                if not listened_at:
                    run.woken.set()
                listened_at = time.monotonic()
            await own.notifications(0.25, receive)

    def _on_other_write(self, call: Call, library: str, database: str) -> None:
        if library == "Django" and database == self._own.database():
            call.refuse(_DJANGO_WRITE)
        super()._on_other_write(call, library, database)
