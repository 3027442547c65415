import asyncio
from collections.abc import Callable, Coroutine
from typing import Any

from asgiref.sync import async_to_sync

from .._calls import Call
from .._handlers import Handlers
from ._outbox import connection


class DjangoHandlers(Handlers):
    """Handlers whose transaction is on the connection that Django's ORM uses in their thread."""

    using: str | None

    def _run_coroutine(self, coroutine: Coroutine[Any, Any, object], call: Call) -> object:
        async def handle() -> object:
            call.own_loop = asyncio.get_running_loop()
            return await coroutine

        # The ORM's asynchronous methods then come back to this thread, and so to the event's transaction.
        run: Callable[[], object] = async_to_sync(handle, force_new_loop=True)
        return run()

    def _on_other_write(self, call: Call, library: str, database: str) -> None:
        Handlers._on_other_write(self, call, library, database)  # A plain worker would name this class as the remedy.

    def _remedy(self, library: str) -> str:
        return f"Write with Django's alias {connection(self.using).alias!r}, on the handler's thread"
