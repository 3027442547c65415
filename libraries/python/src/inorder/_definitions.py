"""Checks an append's payload against the flow type that the database has stored."""

import re
import time
from typing import Any

from ._driver import Driver
from ._errors import InorderError, InvalidRequest
from ._schemas import faults
from ._sql import query, query_in_savepoint

# Without a digest, append_validated writes nothing and returns the definition. The append itself reports other errors.
_READ = """DO $read$ BEGIN
    PERFORM set_config('inorder.definition', {}.append_validated('any', '{}', '', NULL, NULL, 1, NULL, NULL), true);
EXCEPTION
    WHEN insufficient_privilege THEN PERFORM set_config('inorder.definition', 'denied', true);
    WHEN OTHERS THEN
        IF SQLSTATE !~ '^(IN|42|3F)' THEN RAISE; END IF;
        PERFORM set_config('inorder.definition', '', true);
END $read$"""
_UNCHECKED = (
    "The payload cannot be checked against its JSON Schema, and an invalid one would block its flow."
    " Run: GRANT EXECUTE ON FUNCTION %s.append_validated TO the application's role"
)
_CACHE_SECONDS, _CACHE_SIZE = 1, 1000

_cache: dict[tuple[str, str, int], tuple[float, str]] = {}


async def check_payload(driver: Driver, outbox: str, values: dict[str, Any]) -> None:
    """Raises `InvalidRequest` if the payload violates its schema. `outbox` is quoted."""
    kind, version, payload = values["kind"], values["schema"] or 1, values["payload"]
    if not (isinstance(kind, str) and re.fullmatch(r"[\w.-]{1,128}", kind, re.ASCII)):
        return
    key = (outbox, kind, version)
    expiry, definition = _cache.get(key, (0, ""))
    # The cached definition may be outdated, so only one that was just read may refuse.
    if time.monotonic() < expiry and not faults(definition, kind, version, payload):
        return
    await query_in_savepoint(driver, _READ.format(outbox, kind))
    [definition] = await query(driver, "SELECT current_setting('inorder.definition')")
    if not definition:
        return
    if definition == "denied":
        raise InorderError(_UNCHECKED % outbox)
    if len(_cache) >= _CACHE_SIZE:
        _cache.clear()
    _cache[key] = (time.monotonic() + _CACHE_SECONDS, definition)
    if found := faults(definition, kind, version, payload):
        raise InvalidRequest(f"the payload violates version {version} of the schema of {kind}: {'; '.join(found)}")
