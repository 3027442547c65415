import base64
import hmac
import json
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

import inorder

SECRET = "whsec_" + "A" * 32
OTHER_SECRET = "whsec_" + "B" * 32


def signed(seq, *, at="2030-01-01T00:00:00.000Z", age=0, **members):
    event = {"event_id": f"e{seq}", "flow_id": "A", "kind": "job.a", "payload": {}, "schema": 1, "seq": seq}
    body = json.dumps({"source": "app", "event": event, "committed_at": at, **members}, separators=",:").encode()
    message_id, second = f"msg_{seq}{members.get('replayed_at')}", str(int(time.time()) - age)
    signature = hmac.digest(base64.b64decode(SECRET[6:]), f"{message_id}.{second}.".encode() + body, "sha256")
    return body, {
        "Webhook-Id": message_id,
        "Webhook-Timestamp": second,
        "Webhook-Signature": "v1," + base64.b64encode(signature).decode(),
    }


@pytest.fixture(params=["sqlite", "postgresql"])
def receiver(request, url, tmp_path, name):
    """Starts a receiver, as a restarted process would."""

    def start(handler):
        database = url if request.param == "postgresql" else tmp_path / "receiver.db"
        webhooks = inorder.Webhooks(database, name, secrets=[OTHER_SECRET, SECRET])
        webhooks.on("job.*")(handler)
        return webhooks

    return start


def test_webhook_of_a_node_is_handled_and_its_repeat_is_not(receiver, serve, consumer, db, name, eventually):
    events, results = [], []
    webhooks = receiver(lambda event: events.append(event))

    def respond(body, headers):
        results.append(webhooks.receive(body, headers))
        return (500 if len(results) == 1 else 204), b"", {}

    definition = {"kinds": [f"job.{name}"], "webhook": {"url": serve(respond), "secrets": [SECRET]}}
    consumer.put(f"/subscriptions/{name}", json=definition).raise_for_status()
    payload = '{"a":1.50,"payload":"é","schema":2}'
    with db.transaction():
        inorder.append(db, name, f"job.{name}", payload, event_id=f'{name},"payload":')

    eventually(lambda: len(results) == 2)
    assert results == [True, False]
    assert [(event.source, event.flow_id, event.seq, event.json) for event in events] == [("app", name, 1, payload)]


def test_only_new_and_replayed_events_are_handled_after_a_restart(receiver):
    later = "2031-01-01T00:00:00.000Z"
    for request, is_new in [
        (signed(1), True),
        (signed(3), True),
        (signed(3), False),
        (signed(1), False),
        (signed(1, source="other"), True),
        (signed(2, replayed_at=later), True),
        (signed(2, replayed_at=later), False),
        (signed(3), False),
        (signed(1, at=later), True),
        (signed(1, at=later), False),
        (signed(2), True),
        (signed(1, at=later), False),
    ]:
        assert receiver(lambda event: None).receive(*request) == is_new


def test_failed_handler_rolls_back_its_writes_and_gets_the_retry(receiver, name):
    def handle(event, db):
        db.execute(f"INSERT INTO {name} VALUES ({event.attempt})")
        assert db.execute(f"SELECT * FROM {name}").fetchall() == [(2,)]

    receiver(lambda event, db: db.execute(f"CREATE TABLE {name} (attempt integer)")).receive(*signed(1))
    with pytest.raises(AssertionError):
        receiver(handle).receive(*signed(2, attempt=1))
    assert receiver(handle).receive(*signed(2, attempt=2))


def test_concurrent_repeats_are_handled_once(receiver):
    calls = []
    webhooks = receiver(lambda event: (calls.append(event.seq), time.sleep(0.05)))
    with ThreadPoolExecutor(4) as threads:
        assert sum(threads.map(lambda _: webhooks.receive(*signed(1)), range(4))) == 1
    assert calls == [1]


def test_unsigned_changed_or_old_request_is_refused(receiver):
    body, headers = signed(1)
    webhooks = receiver(lambda event: pytest.fail("handled"))
    for request in [(body, {}), (body + b" ", headers), (body, headers | {"Webhook-Signature": "x"}), signed(1, age=400)]:
        with pytest.raises(inorder.InvalidWebhook):
            webhooks.receive(*request)
