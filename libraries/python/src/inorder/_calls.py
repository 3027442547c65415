"""What the code that a handler calls can learn about it: its trace, and the connection of its transaction."""

import asyncio
import logging
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any
from weakref import WeakKeyDictionary

from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

log = logging.getLogger("inorder")
W3C = TraceContextTextMapPropagator()


@lru_cache(maxsize=1000)
def warn_once(message: str, level: int = logging.WARNING) -> None:
    log.log(level, "%s", message)


@dataclass
class Call:
    """One call of a handler."""

    name: str  # It names the subscription and the event in the log.
    traceparent: str | None
    db: Any
    connection: Any
    on_other_write: Callable[["Call", str, str], None]  # It gets the library, and the database's name.
    on_late_use: Callable[[], None]  # It stops the handler.
    is_external: bool
    blocked_thread: int | None  # The thread that waits for the handler, unless that runs on the application's loop
    must_await_all: bool  # Whether a coroutine that is never awaited fails the event even if it does not have `db`
    own_loop: asyncio.AbstractEventLoop | None = None  # A loop that ends with the call
    mistake: Exception | None = None  # This fails the event even if the handler catches it.
    tasks: list[asyncio.Task[Any]] = field(default_factory=list)
    gathers: list[asyncio.Future[Any]] = field(default_factory=list)  # These take over their tasks' errors.
    threads: list[list[Any]] = field(default_factory=list)  # each thread or future, with its arguments
    other_connections: set[int] = field(default_factory=set)  # the IDs of those that it has written on
    has_appended: bool = False
    is_over: bool = False
    has_failed: bool = False

    def note_write(self, connection: Any, library: str, database: str) -> None:
        # After the call, a pool may lend the same connection to a task that the handler has started.
        if self.is_over or _id(connection) != _id(self.connection):
            self.other_connections.add(_id(connection))
            self.on_other_write(self, library, database)

    def note_driver_write(self, connection: Any, library: str) -> None:
        if _id(connection) not in self.other_connections:  # A framework above the driver has the better remedy.
            self.note_write(connection, library, "")

    def is_on_own_loop(self) -> bool:
        """Returns whether the running loop ends with the call. The handler may have started it, as with asyncio.run."""
        loop = asyncio._get_running_loop()
        return bool(loop and (loop is self.own_loop or threading.get_ident() == self.blocked_thread))

    def refuse(self, message: str) -> None:
        self.mistake = RuntimeError(message)
        raise self.mistake


def _id(connection: Any) -> int:
    return id(getattr(connection, "pgconn", connection))  # Instrumentation may have wrapped psycopg's.


_running: ContextVar[Call | None] = ContextVar("inorder_call", default=None)
starters: WeakKeyDictionary[Any, Call | None] = WeakKeyDictionary()  # of the threads and futures that calls have started


@contextmanager
def running(call: Call) -> Iterator[None]:
    token = _running.set(call)
    try:
        yield
    finally:
        call.is_over = True  # A task that it has started keeps the context.
        _running.reset(token)
        # asyncio logs a task's later error only once nothing refers to the task, and `starters` must not keep threads.
        call.tasks, call.gathers, call.threads = [], [], []
        mistake, call.mistake = call.mistake, None  # Its traceback may have a thread too.
    if mistake:
        raise mistake


def originating_call() -> Call | None:
    """Returns the call that runs this code, or that has started its task or thread and may be over."""
    return _running.get()


def writing_call() -> Call | None:
    """Also covers a thread or executor job without the call's context. Such a thread may also serve later calls."""
    return _running.get() or starters.get(threading.current_thread())


def current_call() -> Call | None:
    call = _running.get()
    return None if call is None or call.is_over else call


def current_traceparent() -> str | None:
    headers: dict[str, str] = {}
    W3C.inject(headers)
    call = current_call()
    return headers.get("traceparent") or (call.traceparent if call else None)
