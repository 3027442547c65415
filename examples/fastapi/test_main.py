import inorder.testing
from fastapi.testclient import TestClient
from main import DATABASE_URL, app, billing

tester = inorder.testing.fixture(DATABASE_URL)


def test_placed_order_is_billed(tester):
    with TestClient(app) as client:
        order_id = client.post("/orders", json={"total": 12.5}).json()["id"]
        assert [event.kind for event in tester.appended()] == ["order.placed"]

        tester.handle(billing)

        assert client.get("/invoices").json()[-1] == {"flow_id": f"order:{order_id}", "total": "12.50"}
