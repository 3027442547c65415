"""Routes events to handlers, and calls them."""

import inspect
import re
import threading
from collections.abc import AsyncGenerator, Awaitable, Callable, Coroutine, Generator, Sequence
from concurrent.futures import Future
from dataclasses import dataclass, replace
from itertools import product
from types import SimpleNamespace
from typing import Any, Literal, TypeVar, get_args, get_origin, get_type_hints

from opentelemetry import trace
from pydantic import TypeAdapter

from ._calls import W3C, Call, running
from ._django_wrapper import uses_django, wrap_django_connections
from ._driver import Driver
from ._events import Event
from ._invalid import without_values
from ._json import parsed_payload
from ._sqlalchemy_events import listen_to_sqlalchemy

Handler = TypeVar("Handler", bound=Callable[[Event[Any]], object] | Callable[[Event[Any], Any], object])
EVENT: TypeAdapter[Event[Any]] = TypeAdapter(Event[Any])
_UNFINISHED = (Awaitable, Future, Generator, AsyncGenerator)
_OTHER_WRITE = (
    "The handler writes through {} on another connection than the event's, so a retry or a crash would repeat the write."
    " {}. If it is meant to be outside the transaction, make it idempotent and pass external=True"
)
NEEDS_LOOP = "is an async def, so it needs inorder.AsyncWorker, or receive_async for webhooks"
Versions = int | Sequence[int] | Literal["*"] | None


@dataclass(frozen=True)
class Route:
    handler: Callable[..., object]
    payload: TypeAdapter[Any]
    takes_db: bool
    is_external: bool


def _route_to(handler: Callable[..., object], *, is_external: bool) -> Route:
    parameters = inspect.signature(handler).parameters.values()
    named = [each for each in parameters if each.kind not in (each.VAR_POSITIONAL, each.VAR_KEYWORD)]
    required = [each for each in named if each.default is each.empty or each.name == "db"]
    if len(required) in (1, 2) and all(each.kind <= each.POSITIONAL_OR_KEYWORD for each in required):
        # The other annotations may name what is imported only for type checking.
        event = SimpleNamespace(__annotations__={"event": required[0].annotation})
        hint = get_type_hints(event, getattr(inspect.unwrap(handler), "__globals__", {}))["event"]
        if (get_origin(hint) or hint) in (Event, Any, inspect.Parameter.empty):
            return Route(handler, TypeAdapter(next(iter(get_args(hint)), Any)), len(required) == 2, is_external)
    raise TypeError(f"{handler} must take (event) or (event, db), where event is an Event such as Event[Model]")


def _versions(schema: Versions) -> list[int | str]:
    if schema is None or schema == "*":
        return [schema or 1]
    versions = list(schema) if isinstance(schema, Sequence) else [schema]
    if not versions or not all(isinstance(version, int) and version >= 1 for version in versions):
        raise ValueError(f"schema is {schema!r}, but must be a version from 1 up, a list of them, or '*'")
    return [*versions]


class Handlers:
    """The handlers of one subscription."""

    def __init__(self, subscription: str) -> None:
        if not re.fullmatch("[A-Za-z0-9][A-Za-z0-9_-]{0,63}", subscription):
            raise ValueError("The subscription's name must have 1 to 64 letters, digits, _ or -")
        self.subscription = subscription
        self._routes: dict[str, dict[int | str, Route]] = {}  # by kind, and then by version
        self._is_external = self._is_running = self._has_subscribed = self._has_wrapped_django = False
        self.outage: BaseException | None = None
        """Why a worker cannot handle events at present. Let your health check fail unless it is None."""

    def on(self, *kinds: str, external: bool = False, schema: Versions = None) -> Callable[[Handler], Handler]:
        """Registers `handler(event)` or `handler(event, db)` for kinds, prefixes like `order.*`, or `*`.

        With the annotation `event: Event[Model]`, the payload is validated as that Pydantic model or dataclass.
        Pass `external=True` if the handler calls something outside its transaction. `schema` names the versions of
        the payload that it reads, or is `"*"` for all. The default is 1, and an event of another version fails.
        """
        if not kinds or not all(re.fullmatch(r"\*|[\w.@-]+(\.\*)?", str(kind), re.ASCII) for kind in kinds):
            raise ValueError(f"The kinds are {kinds}, but must be like order.placed, order.* or *")
        keys = list(product(kinds, _versions(schema)))

        def register(handler: Handler) -> Handler:
            if self._has_subscribed:
                raise ValueError(f"The handler for {', '.join(kinds)} must be added before subscribe()")
            if self._is_running or any(version in self._routes.get(kind, ()) for kind, version in keys):
                raise ValueError(
                    f"{kinds} can have only one handler per version, which is added before the start. One without"
                    " schema= has version 1"
                )
            self._check(handler)
            route = _route_to(handler, is_external=external)
            for kind, version in keys:
                self._routes.setdefault(kind, {})[version] = route
            self._is_external |= external
            return handler

        return register

    def _check(self, handler: Callable[..., object]) -> None:
        """Refuses a handler that this class cannot run."""

    async def _handle(self, event: Event[Any], db: Any, driver: Driver | None) -> bool:
        """Returns whether the handler has appended an event. A SQLite file has no driver."""
        route = self._route(event)
        call = Call(
            traceparent=event.traceparent,
            db=driver.db if driver else db,
            connection=(await driver.native()).db if driver else db,
            on_other_write=self._on_other_write,
            is_external=route.is_external,
            blocked_thread=None if driver and driver.is_async else threading.get_ident(),
        )
        listen_to_sqlalchemy()
        if uses_django():
            await self._wrap_django(call)
        parent = W3C.extract({"traceparent": event.traceparent or ""})
        attributes = {"inorder.flow_id": event.flow_id, "inorder.event_id": event.event_id}
        span = trace.get_tracer("inorder").start_as_current_span(
            f"handle {self.subscription}", parent, trace.SpanKind.CONSUMER, attributes
        )
        with running(call), span, without_values():
            await self._call_handler(route, replace(event, payload=parsed_payload(route.payload, event.json)), db, call)
            if driver:
                await driver.flush()
        return call.has_appended

    async def _wrap_django(self, call: Call) -> None:
        from asgiref.sync import sync_to_async

        if call.blocked_thread:
            wrap_django_connections()
        elif not self._has_wrapped_django:
            await sync_to_async(wrap_django_connections)()  # The ORM's asynchronous methods run on that thread.
            self._has_wrapped_django = True

    async def _call_handler(self, route: Route, event: Event[Any], db: Any, call: Call) -> None:
        result = route.handler(event, db) if route.takes_db else route.handler(event)
        if not call.blocked_thread:
            if not inspect.isawaitable(result):
                raise TypeError(f"The handler of {event.kind} must be an async def, because db is asynchronous")
            result = await result
        elif inspect.iscoroutine(result):
            result = self._run_coroutine(result, call)
        if any(isinstance(each, _UNFINISHED) for each in (result if isinstance(result, list) else [result])):
            raise TypeError(f"The handler of {event.kind} returned {result!r} instead of finishing its work")

    def _run_coroutine(self, coroutine: Coroutine[Any, Any, object], call: Call) -> object:
        """On a loop of its own, a handler would break the connections of the application's pools."""
        coroutine.close()
        raise TypeError(f"{coroutine.__qualname__} {NEEDS_LOOP}")

    def _route(self, event: Event[Any]) -> Route:
        kind = event.kind
        # An erasure must not count as handled by a function that was written for other events.
        parts = [] if ".@" in kind else kind.split(".")
        patterns = (kind, *(".".join([*parts[:end], "*"]) for end in reversed(range(len(parts)))))
        routes = next((self._routes[pattern] for pattern in patterns if pattern in self._routes), None)
        if routes is None:
            raise LookupError(f"Subscription {self.subscription} has no handler for {kind}, only for {[*self._routes]}")
        if route := routes.get(event.schema) or routes.get("*"):
            return route
        raise LookupError(
            f"Subscription {self.subscription} has no handler for version {event.schema} of {kind}, only for {[*routes]}."
            f" Add one with schema={event.schema}, list the versions that a handler reads, or pass schema='*' for all"
        )

    def _on_other_write(self, call: Call, library: str, database: str) -> None:
        if not call.is_external:
            call.refuse(_OTHER_WRITE.format(library, self._remedy(library)))

    def _remedy(self, library: str) -> str:
        if library == "Django":
            return "Use inorder.django.Worker or inorder.django.Webhooks"
        return "Write through the handler's db; to get your own kind of db, pass your sessionmaker or pool as connect"
