"""Routes events to handlers, and passes each event's trace on to what its handler appends."""

import asyncio
import inspect
import re
from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, replace
from typing import Any, TypeVar, get_args, get_origin

from opentelemetry import trace
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
from pydantic import TypeAdapter

from ._events import Event

Handler = TypeVar("Handler", bound=Callable[..., object])
EVENT: TypeAdapter[Event[Any]] = TypeAdapter(Event[Any])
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


class Handlers:
    """The handlers of one subscription."""

    def __init__(self, subscription: str) -> None:
        if not re.fullmatch("[A-Za-z0-9][A-Za-z0-9_-]{0,63}", subscription):
            raise ValueError("The subscription's name must have 1 to 64 letters, digits, _ or -")
        self.subscription = subscription
        self._routes: dict[str, tuple[Callable[..., object], TypeAdapter[Any], int]] = {}
        self._is_external = self._is_running = False

    def on(self, *kinds: str, external: bool = False) -> Callable[[Handler], Handler]:
        """Registers `handler(event)` or `handler(event, db)` for kinds, prefixes like `order.*`, or `*`.

        With the annotation `event: Event[Model]`, the payload is validated as that Pydantic model or dataclass.
        Pass `external=True` if the handler calls something outside its transaction.
        """
        if not kinds or not all(re.fullmatch(r"\*|[\w.@-]+(\.\*)?", str(kind), re.ASCII) for kind in kinds):
            raise ValueError(f"The kinds are {kinds}, but must be like order.placed, order.* or *")

        def register(handler: Handler) -> Handler:
            parameters = list(inspect.signature(handler, eval_str=True).parameters.values())
            if not parameters or self._is_running or self._routes.keys() & kinds:
                raise ValueError(f"{kinds} needs one handler, which takes the event and is added before the start")
            hint = parameters[0].annotation
            if (get_origin(hint) or hint) not in (Event, Any, inspect.Parameter.empty):
                raise TypeError(f"The first parameter of the handler of {kinds} must be an Event, such as Event[Model]")
            payload = TypeAdapter(next(iter(get_args(hint)), Any))
            self._routes |= dict.fromkeys(kinds, (handler, payload, len(parameters)))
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
            with tracer.start_as_current_span(f"handle {self.subscription}", parent, trace.SpanKind.CONSUMER, attributes):
                result = handler(*(replace(event, payload=payload.validate_json(event.json)), db)[:parameters])
                if inspect.iscoroutine(result):
                    result = asyncio.run(result)
                if inspect.isawaitable(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
                    raise TypeError(f"The handler of {event.kind} returned {result!r} instead of finishing its work")
        finally:
            _running.reset(token)
        return call.has_appended

    def _route(self, kind: str) -> tuple[Callable[..., object], TypeAdapter[Any], int]:
        # An erasure must not count as handled by a function that was written for other events.
        parts = [] if ".@" in kind else kind.split(".")
        for pattern in (kind, *(".".join([*parts[:end], "*"]) for end in reversed(range(len(parts))))):
            if pattern in self._routes:
                return self._routes[pattern]
        raise LookupError(f"Subscription {self.subscription} has no handler for {kind}, only for {list(self._routes)}")
