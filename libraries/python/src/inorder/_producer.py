import json
import random
import secrets
import time
from email.utils import mktime_tz, parsedate_tz
from typing import Any, Unpack
from urllib.parse import quote

import httpx

from ._errors import REFUSALS, InorderError, InvalidRequest, InvalidTransition, OutcomeUnknown, Refused, Unavailable
from ._events import Flow, Id, Options, RecordedEvent, checked_id
from ._http_client import ForkSafeClient
from ._json import loads
from ._outbox import arguments

# The producer checks these after looking for the event, so they prove that no earlier attempt stored it, unless
# events are deleted.
_CONCLUSIVE = ("conflict", "stale", "invalid_transition")
_NOT_WRITTEN = ("restored", "storage_unavailable")


class Producer:
    """A client of a producer's HTTP API, on any database. It retries for `timeout` seconds, and is thread-safe."""

    def __init__(
        self, url: str, *, token: str | None = None, timeout: float = 30, client: httpx.Client | None = None
    ) -> None:
        if not url.lower().startswith(("http://", "https://")) or not timeout > 0:
            raise ValueError("The URL must be like http://127.0.0.1:8081, and the timeout above 0")
        self._url, self._timeout, self._client = url.rstrip("/"), timeout, ForkSafeClient(client)
        self._headers = {"authorization": f"Bearer {token.strip()}"} if token else {}

    def advance(self, flow_id: Id, kind: str, payload: object = None, **options: Unpack[Options]) -> int:
        """Commits an event, and returns its seq. Raises `Refused` or `OutcomeUnknown`."""
        event = arguments(flow_id, kind, payload, **options)
        event_id = event["event_id"] = event["event_id"] or f"{time.time_ns():x}-{secrets.token_hex(8)}"
        path = f"/flows/{quote(event.pop('flow_id'), safe='')}/advance"
        headers = {"content-type": "application/json", "traceparent": event.pop("traceparent") or ""}
        text = event.pop("payload")
        members = json.dumps({name: value for name, value in event.items() if value is not None})
        status, body, may_be_stored = self._send("POST", path, f'{members[:-1]},"payload":{text}}}', headers)
        if status in (200, 201) and body.get("event", {}).get("event_id") == event_id:
            return int(body["event"]["seq"])
        if may_be_stored and (body.get("code") not in _CONCLUSIVE or "base_seq" in body):
            raise OutcomeUnknown(f"event {event_id} may be committed: {_refusal(status, body)}", event_id)
        raise _refusal(status, body)

    def read_flow(self, flow_id: Id, flow_type: str) -> Flow:
        """Returns a flow's seq, state and legal next events. A flow without events is at seq 0."""
        status, flow, _ = self._send("GET", f"/flows/{quote(checked_id('flow_id', flow_id), safe='')}")
        if status == 404:
            self._get("/flows?limit=1")  # This fails at a wrong URL, whose 404 must not be taken for a new flow.
        elif status != 200:
            raise _refusal(status, flow)
        rules = self._get(f"/flow-types/{quote(checked_id('flow_type', flow_type), safe='')}", InvalidRequest)
        seq = flow.get("seq", 0)
        if seq and flow.get("type") != flow_type:
            raise InvalidTransition(f"flow {flow_id} does not have the type {flow_type}")
        state = flow["state"] if seq else rules.get("initial", "open")
        names = sorted((rules.get("states", {}).get(state) or {}).get("on") or ())
        is_free = "states" not in rules and state != "@erased"
        return Flow(seq, state, None if is_free else [f"{flow_type}.{name}" for name in names])

    def read_events(self, flow_id: Id, after_seq: int = 0) -> list[RecordedEvent]:
        """Returns all of a flow's stored events after a seq, in order."""
        path = f"/outbox?flow_id={quote(checked_id('flow_id', flow_id), safe='')}&after_seq="
        events: list[RecordedEvent] = []
        while True:
            page = self._get(f"{path}{events[-1].seq if events else after_seq:d}")
            for item in page["items"]:
                event = item["event"]
                if item.get("damaged"):
                    raise InorderError(f"the stored body of seq {event['seq']} of flow {flow_id} is damaged")
                events.append(RecordedEvent(*(event[key] for key in ("seq", "event_id", "kind", "schema", "payload"))))
            if not page["next_cursor"]:
                return events

    def _get(self, path: str, if_missing: type[Refused] = Refused) -> dict[str, Any]:
        status, body, _ = self._send("GET", path)
        if status != 200 or not body:
            raise _refusal(status, body, if_missing if status == 404 else Refused)
        return body

    def _send(
        self, method: str, path: str, content: str = "", headers: dict[str, str] | None = None
    ) -> tuple[int, dict[str, Any], bool]:
        """Returns the last status (0 without a response) and body, and whether any attempt may have written."""
        headers = self._headers | {name: value for name, value in (headers or {}).items() if value}
        deadline, backoff, may_be_stored = time.monotonic() + self._timeout, 0.05, False
        while True:
            pause = random.uniform(backoff / 2, backoff)
            timeout = min(10, max(0.05, deadline - time.monotonic()))
            try:
                response = self._client.request(method, self._url + path, headers, content=content, timeout=timeout)
                status, body, pause = response.status_code, _json(response), max(pause, _retry_after(response))
                may_be_stored |= status < 300 or body.get("code") == "damaged_event"
                may_be_stored |= status >= 500 and body.get("code") not in _NOT_WRITTEN
            except httpx.RequestError as error:
                status, body = 0, {"detail": f"no response from {httpx.URL(self._url).netloc.decode()}: {error!r}"}
                may_be_stored |= not isinstance(error, httpx.ConnectError | httpx.ConnectTimeout)
            if not _is_transient(status) or time.monotonic() + pause >= deadline:
                return status, body, may_be_stored
            time.sleep(pause)
            backoff = min(2 * backoff, 5)


def _is_transient(status: int) -> bool:
    return status in (0, 408, 429) or status >= 500


def _refusal(status: int, body: dict[str, Any], default: type[Refused] = Refused) -> Refused:
    kind = Unavailable if _is_transient(status) else REFUSALS.get(status, default)
    return kind(body.get("detail") or f"HTTP {status}: the response is not from an Inorder producer")


def _json(response: httpx.Response) -> dict[str, Any]:
    try:
        body = loads(response.content)
    except ValueError:
        return {}
    return body if isinstance(body, dict) else {}


def _retry_after(response: httpx.Response) -> float:
    value = response.headers.get("retry-after", "")
    date = parsedate_tz(value)
    return float(value) if value.isdecimal() else mktime_tz(date) - time.time() if date else 0
