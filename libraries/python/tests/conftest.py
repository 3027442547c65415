"""The tests need the node that PackagesIT starts, in DATABASE_URL, PRODUCER_URL and CONSUMER_URL."""

import os
import sys
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import httpx
import psycopg
import pytest

import inorder

sys.path.append(os.path.join(os.path.dirname(__file__), "stand_in"))  # An installed library comes first.


@pytest.fixture
def url():
    return os.environ["DATABASE_URL"]


@pytest.fixture
def db(url):
    with psycopg.connect(url, autocommit=True) as connection:
        yield connection


@pytest.fixture
def consumer():
    with httpx.Client(base_url=os.environ["CONSUMER_URL"]) as client:
        yield client


@pytest.fixture
def name(consumer):
    """Names the test's flow, table and subscription."""
    name = f"t{uuid.uuid4().hex}"
    yield name
    consumer.request("DELETE", f"/subscriptions/{name}", json={"force": True})


@pytest.fixture
def eventually():
    def wait(condition, timeout=120):
        deadline = time.monotonic() + timeout
        while not (result := condition()):
            assert time.monotonic() < deadline
            time.sleep(0.02)
        return result

    return wait


@pytest.fixture
def append(db, name):
    """Commits an event of the kind job.NAME.KIND to the test's flow."""

    def append(kind, payload="{}", **options):
        with db.transaction():
            inorder.append(db, name, f"job.{name}.{kind}", payload, **options)

    return append


@pytest.fixture
def fails_with(consumer, name, eventually):
    """Waits until the test's flow has failed with a message."""
    return lambda message: eventually(lambda: message in consumer.get(f"/projection/{name}?source=app").text)


@pytest.fixture
def rows(db, name):
    """Creates the test's table, and returns a function that reads its committed values."""
    db.execute(f"CREATE TABLE {name} (value integer)")
    return lambda: [value for [value] in db.execute(f"SELECT value FROM {name} ORDER BY value")]


@pytest.fixture
def warnings(caplog):
    """Returns a function that lists the package's warnings so far."""
    return lambda: [
        each.getMessage() for each in caplog.records if (each.name, each.levelname) == ("inorder", "WARNING")
    ]


@pytest.fixture
def serve():
    """Serves `respond(body, headers)`, which returns a status, a body and headers, or None to hang up."""
    servers = []

    def start(respond):
        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):
                if response := respond(self.rfile.read(int(self.headers.get("content-length", 0))), self.headers):
                    status, body, headers = response
                    self.send_response_only(status)
                    for header in headers.items():
                        self.send_header(*header)
                    self.end_headers()
                    self.wfile.write(body)

            do_GET = do_POST

        servers.append(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=servers[-1].serve_forever, args=[0.02]).start()
        return f"http://127.0.0.1:{servers[-1].server_port}"

    yield start
    for server in servers:
        server.shutdown()
        server.server_close()
