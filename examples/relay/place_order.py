"""Places an order. Usage: python3 place_order.py DATABASE_URL ORDER PRODUCT QUANTITY"""

import sys

import psycopg
from psycopg.types.json import Json

if len(sys.argv) != 5:
    sys.exit(__doc__)
url, order, product, quantity = sys.argv[1:]
line = {"order": int(order), "product": product, "quantity": int(quantity)}

with psycopg.connect(url) as db:  # One transaction: it commits at the end, or rolls back on an error.
    db.execute("INSERT INTO orders VALUES (%(order)s, %(product)s, %(quantity)s, 'PLACED')", line)
    db.execute("SELECT outbox.append(%s, 'order.placed', %s)", [f"order:{order}", Json(line)])
