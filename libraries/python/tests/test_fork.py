"""gunicorn --preload and Celery's prefork pool fork after the application has used its connections."""

import multiprocessing
import os

import httpx
import pytest
from test_webhooks import SECRET, signed

import inorder


def exit_codes_of_forks(job):
    children = [multiprocessing.get_context("fork").Process(target=job, args=[n], daemon=True) for n in range(1, 5)]
    for child in children:
        child.start()
    for child in children:
        child.join(120)
    return [child.exitcode for child in children]


class Wrapping(httpx.BaseTransport):
    def __init__(self):
        self.handle_request = httpx.HTTPTransport().handle_request


@pytest.mark.parametrize("client", [lambda: None, httpx.Client, lambda: httpx.Client(transport=Wrapping())])
def test_each_process_reads_its_own_flow(name, client):
    producer = inorder.Producer(os.environ["PRODUCER_URL"], client=client())
    for number in range(5):
        producer.advance(f"{name}-{number}", "job.a", {"number": number})

    def read(number):
        for _ in range(20):
            assert [event.payload for event in producer.read_events(f"{name}-{number}")] == [{"number": number}]

    assert exit_codes_of_forks(read) == [0] * 4
    read(0)


def test_each_process_receives_webhooks_in_its_own_session(url, name, rows):
    webhooks = inorder.Webhooks(url, name, secrets=SECRET)
    webhooks.on("*")(lambda event, db: db.execute(f"INSERT INTO {name} SELECT pg_backend_pid()"))
    webhooks.receive(*signed(10))

    assert exit_codes_of_forks(lambda number: webhooks.receive(*signed(number, flow=str(number)))) == [0] * 4
    webhooks.receive(*signed(11))
    assert (len(rows()), len(set(rows()))) == (6, 5)
