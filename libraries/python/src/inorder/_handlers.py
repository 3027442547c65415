"""Routes events to handlers, and passes each event's trace on to what its handler appends."""

import asyncio
import inspect
import re
from collections.abc import AsyncGenerator, Awaitable, Callable, Generator
from concurrent.futures import Future
from contextvars import ContextVar
from dataclasses import dataclass, replace
from types import SimpleNamespace
from typing import Any, TypeVar, get_args, get_origin, get_type_hints

from opentelemetry import trace
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
from pydantic import TypeAdapter

from ._events import Event, parsed_payload

Handler = TypeVar("Handler", bound=Callable[[Event[Any]], object] | Callable[[Event[Any], Any], object])
Route = tuple[Callable[..., object], TypeAdapter[Any], int]  # A handler, its payload's type and its parameter count
EVENT: TypeAdapter[Event[Any]] = TypeAdapter(Event[Any])
_UNFINISHED = (Awaitable, Future, Generator, AsyncGenerator)
_W3C = TraceContextTextMapPropagator()


@dataclass
class _Call:
    traceparent: str | None
    has_appended: bool = False


_running: ContextVar[_Call | None] = ContextVar("inorder_call", default=None)


def current_traceparent() -> str | None:
    headers: dict[str, str] = {}
    _W3C.inject(headers)
    call = _running.get()
    return headers.get("traceparent") or (call.traceparent if call else None)


def note_append() -> None:
    if call := _running.get():
        call.has_appended = True


def _route_to(handler: Callable[..., object]) -> Route:
    parameters = inspect.signature(handler).parameters.values()
    named = [each for each in parameters if each.kind not in (each.VAR_POSITIONAL, each.VAR_KEYWORD)]
    required = [each for each in named if each.default is each.empty or each.name == "db"]
    if len(required) in (1, 2) and all(each.kind <= each.POSITIONAL_OR_KEYWORD for each in required):
        # The other annotations may name what is imported only for type checking.
        event = SimpleNamespace(__annotations__={"event": required[0].annotation})
        hint = get_type_hints(event, getattr(inspect.unwrap(handler), "__globals__", {}))["event"]
        if (get_origin(hint) or hint) in (Event, Any, inspect.Parameter.empty):
            return handler, TypeAdapter(next(iter(get_args(hint)), Any)), len(required)
    raise TypeError(f"{handler} must take (event) or (event, db), where event is an Event such as Event[Model]")


async def _with_its_tasks(handler: Awaitable[object]) -> object:
    """Finishes the tasks that the handler starts, and raises any error of theirs that it has not looked at."""
    tasks: list[asyncio.Task[Any]] = []

    def create_task(loop: asyncio.AbstractEventLoop, coroutine: Any, **options: Any) -> asyncio.Task[Any]:
        tasks.append(asyncio.Task(coroutine, loop=loop, **options))
        return tasks[-1]

    asyncio.get_running_loop().set_task_factory(create_task)
    result = await handler
    while running := asyncio.all_tasks() - {asyncio.current_task()}:
        if pending := (await asyncio.wait(running, timeout=5))[1]:
            raise RuntimeError(f"The handler returned, but left {pending} running; await or cancel its tasks")
    for task in tasks:
        if task._log_traceback:  # asyncio has no public way to tell that an exception was never retrieved.
            task.result()
    return result


class Handlers:
    """The handlers of one subscription."""

    def __init__(self, subscription: str) -> None:
        if not re.fullmatch("[A-Za-z0-9][A-Za-z0-9_-]{0,63}", subscription):
            raise ValueError("The subscription's name must have 1 to 64 letters, digits, _ or -")
        self.subscription = subscription
        self._routes: dict[str, Route] = {}
        self._is_external = self._is_running = False

    def on(self, *kinds: str, external: bool = False) -> Callable[[Handler], Handler]:
        """Registers `handler(event)` or `handler(event, db)` for kinds, prefixes like `order.*`, or `*`.

        With the annotation `event: Event[Model]`, the payload is validated as that Pydantic model or dataclass.
        Pass `external=True` if the handler calls something outside its transaction.
        """
        if not kinds or not all(re.fullmatch(r"\*|[\w.@-]+(\.\*)?", str(kind), re.ASCII) for kind in kinds):
            raise ValueError(f"The kinds are {kinds}, but must be like order.placed, order.* or *")

        def register(handler: Handler) -> Handler:
            if self._is_running or self._routes.keys() & kinds:
                raise ValueError(f"{kinds} can have only one handler, which is added before the start")
            self._routes |= dict.fromkeys(kinds, _route_to(handler))
            self._is_external |= external
            return handler

        return register

    def _handle(self, event: Event[Any], db: Any) -> bool:
        """Returns whether the handler has appended an event."""
        handler, payload, parameters = self._route(event.kind)
        parent = _W3C.extract({"traceparent": event.traceparent or ""})
        attributes = {"inorder.flow_id": event.flow_id, "inorder.event_id": event.event_id}
        tracer = trace.get_tracer("inorder")
        token = _running.set(call := _Call(event.traceparent))
        try:
            with tracer.start_as_current_span(
                f"handle {self.subscription}", parent, trace.SpanKind.CONSUMER, attributes
            ):
                result = handler(*(replace(event, payload=parsed_payload(payload, event.json)), db)[:parameters])
                if inspect.iscoroutine(result):
                    result = asyncio.run(_with_its_tasks(result))
                if any(isinstance(each, _UNFINISHED) for each in (result if isinstance(result, list) else [result])):
                    raise TypeError(f"The handler of {event.kind} returned {result!r} instead of finishing its work")
        finally:
            _running.reset(token)
        return call.has_appended

    def _route(self, kind: str) -> Route:
        # An erasure must not count as handled by a function that was written for other events.
        parts = [] if ".@" in kind else kind.split(".")
        for pattern in (kind, *(".".join([*parts[:end], "*"]) for end in reversed(range(len(parts))))):
            if pattern in self._routes:
                return self._routes[pattern]
        raise LookupError(f"Subscription {self.subscription} has no handler for {kind}, only for {list(self._routes)}")
