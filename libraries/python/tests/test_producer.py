import os
import socket
import time

import httpx
import pytest

import inorder


@pytest.fixture
def producer():
    return inorder.Producer(os.environ["PRODUCER_URL"] + "/")


def test_reads_over_http_equal_those_in_sql(producer, db, name):
    flow = f"{name}/订单 +&?#%"
    for seq, kind in enumerate(["order.placed", "order.paid"]):
        assert producer.read_flow(flow, "order") == inorder.read_flow(db, flow, "order")
        assert producer.advance(flow, kind, {"a": "é\0"}, expected_seq=seq) == seq + 1
    assert producer.read_flow(flow, "order") == inorder.Flow(2, "paid", [])

    assert producer.read_flow(name, "job") == inorder.Flow(0, "open", None)
    db.execute("SELECT outbox.append(%s, 'job.a') FROM generate_series(1, 250)", [name])
    for each, count in [(flow, 1), (name, 249)]:
        assert producer.read_events(each, 1) == inorder.read_events(db, each, 1)
        assert len(producer.read_events(each, 1)) == count


def test_refusals_have_the_types_of_those_in_sql(producer, name):
    producer.advance(name, "order.placed", event_id=name)
    for error, call in [
        (inorder.Conflict, lambda: producer.advance(name, "order.placed", {"a": 1}, event_id=name)),
        (inorder.Stale, lambda: producer.advance(name, "order.paid", expected_seq=0)),
        (inorder.InvalidTransition, lambda: producer.advance(name, "order.placed")),
        (inorder.InvalidTransition, lambda: producer.read_flow(name, "job")),
        (inorder.InvalidRequest, lambda: producer.read_flow(name, "typo")),
        (inorder.InvalidRequest, lambda: producer.advance(".", "order.placed")),
        (inorder.InvalidRequest, lambda: producer.advance(name, "order.paid", '{},"schema":2')),
        (inorder.InvalidRequest, lambda: producer.advance(name, "order.paid", '{"a":"\ud800"}')),
    ]:
        with pytest.raises(error):
            call()


def test_lost_response_is_retried_with_the_same_body_and_after_retry_after(producer, serve, name):
    bodies, times = [], []

    def respond(body, headers):
        bodies.append(body)
        times.append(time.monotonic())
        target = f"{os.environ['PRODUCER_URL']}/flows/{name}/advance"
        real = httpx.post(target, content=body, headers={"content-type": headers["content-type"]})
        return [None, (503, b"", {"Retry-After": "1"}), (real.status_code, real.content, {})][len(bodies) - 1]

    assert inorder.Producer(serve(respond)).advance(name, "job.a") == 1
    assert bodies == bodies[:1] * 3
    assert times[2] - times[1] >= 1
    assert len(producer.read_events(name)) == 1


@pytest.mark.parametrize(
    ("responses", "error"),
    [
        ([(401, b'{"code":"unauthorized"}', {})], inorder.Refused),
        ([(302, b"", {"Location": "/"})], inorder.Refused),
        ([(429, b"", {"Retry-After": "3600"})], inorder.Unavailable),
        ([None, (412, b'{"code":"stale"}', {})], inorder.Stale),
        ([None, (401, b'{"code":"unauthorized"}', {})], inorder.OutcomeUnknown),
        ([(503, b"", {"Retry-After": "Fri, 01 Jan 2100 00:00:00 GMT"})], inorder.OutcomeUnknown),
        ([None, (412, b'{"code":"stale","base_seq":1}', {})], inorder.OutcomeUnknown),
        ([(503, b'{"code":"restored"}', {"Retry-After": "3600"})], inorder.Unavailable),
        ([(200, b"<html>", {})], inorder.OutcomeUnknown),
    ],
)
def test_refusal_is_reported_only_if_no_attempt_can_have_committed(serve, responses, error):
    left = list(responses)
    with pytest.raises(inorder.InorderError) as raised:
        inorder.Producer(serve(lambda *_: left.pop(0))).advance("A", "job.a")
    assert (raised.type, left) == (error, [])


def test_wrong_address_is_not_taken_for_a_new_flow(serve):
    with pytest.raises(inorder.Refused, match="not from an Inorder producer"):
        inorder.Producer(serve(lambda *_: (404, b"", {}))).read_flow("A", "order")
    consumer = inorder.Producer(os.environ["CONSUMER_URL"])
    for call in (lambda: consumer.read_flow("A", "order"), lambda: consumer.advance("A", "order.placed")):
        with pytest.raises(inorder.Refused) as raised:
            call()
        assert raised.type is inorder.Refused
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        with pytest.raises(inorder.Unavailable):
            inorder.Producer(f"http://127.0.0.1:{closed.getsockname()[1]}", timeout=0.2).advance("A", "job.a")
