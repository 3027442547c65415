"""What the code that a handler calls can learn about it: its trace, and the connection of its transaction."""

import asyncio
import logging
import re
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

log = logging.getLogger("inorder")
W3C = TraceContextTextMapPropagator()
WRITE = re.compile(
    r"(?:\s|/\*[^*]*\*/|--[^\n]*\n)*(?:WITH\b[^']*?[()]\s*)?"
    r"(?:INSERT\s+INTO|UPDATE|DELETE\s+FROM|MERGE\s+INTO|TRUNCATE|COPY\s+[^\s(]+\s*(?:\([^)]*\)\s*)?FROM)\s",
    re.IGNORECASE,
)


@dataclass
class Call:
    """One call of a handler."""

    traceparent: str | None
    db: Any
    connection: Any
    on_other_write: Callable[["Call", str, str], None]  # It gets the library, and for Django the database's name.
    is_external: bool
    blocked_thread: int | None  # The thread that waits for the handler, unless that runs on the application's loop
    own_loop: asyncio.AbstractEventLoop | None = None  # A loop that ends with the call, and runs on another thread
    mistake: Exception | None = None  # This fails the event even if the handler catches it.
    has_appended: bool = False
    is_over: bool = False

    def check_write(self, connection: Any, library: str, database: str = "") -> None:
        """Is called before a write, and raises if the handler may not make it on that connection."""
        if _identity(connection) is not _identity(self.connection):
            self.on_other_write(self, library, database)

    def is_on_own_loop(self) -> bool:
        """Returns whether the running loop ends with the call. Call it only on a loop."""
        return threading.get_ident() == self.blocked_thread or asyncio.get_running_loop() is self.own_loop

    def refuse(self, message: str) -> None:
        self.mistake = RuntimeError(message)
        raise self.mistake


def _identity(connection: Any) -> object:
    return getattr(connection, "pgconn", connection)  # Instrumentation may have wrapped psycopg's.


_running: ContextVar[Call | None] = ContextVar("inorder_call", default=None)


@contextmanager
def running(call: Call) -> Iterator[None]:
    token = _running.set(call)
    try:
        yield
    finally:
        call.is_over = True  # A task that it has started keeps the context.
        _running.reset(token)
    if call.mistake:
        raise call.mistake


def current_call() -> Call | None:
    call = _running.get()
    return None if call is None or call.is_over else call


def current_traceparent() -> str | None:
    headers: dict[str, str] = {}
    W3C.inject(headers)
    call = current_call()
    return headers.get("traceparent") or (call.traceparent if call else None)
