"""Appends and handles the events of Inorder, an ordered transactional outbox and inbox."""

from ._async_worker import AsyncWorker
from ._errors import (
    Conflict,
    InorderError,
    InvalidRequest,
    InvalidTransition,
    InvalidWebhook,
    OutcomeUnknown,
    Refused,
    Stale,
    Unavailable,
)
from ._events import Event, Flow, RecordedEvent
from ._outbox import append, append_async, read_events, read_events_async, read_flow, read_flow_async
from ._producer import Producer
from ._webhooks import Webhooks
from ._worker import Worker

__all__ = [
    "AsyncWorker", "Conflict", "Event", "Flow", "InorderError", "InvalidRequest", "InvalidTransition", "InvalidWebhook",
    "OutcomeUnknown", "Producer", "RecordedEvent", "Refused", "Stale", "Unavailable", "Webhooks", "Worker",
    "append", "append_async", "read_events", "read_events_async", "read_flow", "read_flow_async",
]  # fmt: skip
