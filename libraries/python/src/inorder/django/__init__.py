"""Inorder on Django's connections. Add "inorder.django" to INSTALLED_APPS."""

from ._outbox import append, read_events, read_flow
from ._webhooks import Webhooks
from ._worker import Worker, discover_workers

__all__ = ["Webhooks", "Worker", "append", "discover_workers", "read_events", "read_flow"]
