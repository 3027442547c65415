class InorderError(Exception):
    """The base class of this package's errors."""


class Refused(InorderError):
    """The producer refused a request, and wrote nothing."""


class InvalidRequest(Refused):
    """A value is invalid, or the flow type or schema version is unknown."""


class Conflict(Refused):
    """A different event has this ID. `read_events` shows what was recorded."""


class Stale(Refused):
    """The flow is not at `expected_seq`. Read it, and decide again."""


class InvalidTransition(Refused):
    """The event is not legal in the flow's state, or the flow has another type."""


class Unavailable(Refused):
    """The producer cannot take the request at present. Retry later."""


class OutcomeUnknown(InorderError):
    """The event may be committed. Send it again with `event_id`."""

    def __init__(self, message: str, event_id: str = "") -> None:
        super().__init__(message)
        self.event_id = event_id


class InvalidWebhook(InorderError):
    """The request is not a correctly signed event. Respond with 401."""


# The key is the HTTP status, which the SQLSTATE has after "IN".
REFUSALS: dict[int, type[Refused]] = {
    400: InvalidRequest, 409: Conflict, 412: Stale, 413: InvalidRequest, 422: InvalidTransition, 503: Unavailable,
}  # fmt: skip
