"""Notices a late change to an ORM object of a handler's closed SQLAlchemy session, which nothing would ever write.

The change alone is no mistake, because the object may be saved in another session. So it counts only once the object
is discarded, and only if the commit had expired the object, which is then of no use as a plain value.
"""

import weakref
from functools import cache
from typing import Any

from ._calls import Call, writing_call
from ._hooks import precede
from ._late import has_served_handler, sync_db

_sessions: weakref.WeakKeyDictionary[Any, int] = weakref.WeakKeyDictionary()  # the key of each object's last one
_unsaved: weakref.WeakKeyDictionary[Any, Any] = weakref.WeakKeyDictionary()  # the finalizer of each changed object


@cache
def observe_detached_objects() -> None:
    from sqlalchemy.orm import InstanceState, Session

    precede(Session, "expunge_all", _before_detaching)
    precede(InstanceState, "_modified_event", _before_change)
    precede(InstanceState, "__getstate__", _on_passed_on)  # Another process may save a pickled object.
    for name in ("_before_attach", "_merge"):
        precede(Session, name, lambda _, state=None, *__: _on_passed_on(state))


def _before_detaching(session: Any) -> None:
    if session.expire_on_commit and has_served_handler(session):
        _sessions.update({state: session.hash_key for state in session.identity_map.all_states() if state.expired})


def _before_change(state: Any, _: object = None, attribute: Any = None, *__: object) -> None:
    # A backref changes a relationship of an object that is only being referred to.
    if state.session_id or not (call := writing_call()) or getattr(attribute, "uses_objects", True):
        return
    if call.is_over and not call.has_failed and _sessions.get(state) == getattr(sync_db(call.db), "hash_key", 0):
        _sessions.pop(state, None)
        _unsaved[state] = weakref.finalize(state.obj(), _on_discarded, call)


def _on_passed_on(state: Any) -> None:
    if state:
        _sessions.pop(state, None)
        if finalizer := _unsaved.pop(state, None):
            finalizer.detach()


def _on_discarded(call: Call) -> None:
    if not call.other_connections:  # Otherwise, a statement may have written the same change.
        call.on_late_use()
