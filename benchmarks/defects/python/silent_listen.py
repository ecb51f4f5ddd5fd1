"""A worker that waits for notifications of PostgreSQL. Without keepalives it never learns that the server has moved."""

import logging
import os
import select
import time
from contextlib import closing

import psycopg2
from prometheus_client import Counter, start_http_server

KEEPALIVES = {"keepalives_idle": 2, "keepalives_interval": 1, "keepalives_count": 3, "tcp_user_timeout": 5000}
shipped = Counter("orders_shipped", "Orders shipped")


def listen():
    options = KEEPALIVES if os.environ["FIXED"] else {}
    with closing(psycopg2.connect(host="postgres", user="postgres", connect_timeout=2, **options)) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute("LISTEN orders")
        while True:
            connection.notifies.clear()
            cursor.execute("UPDATE orders SET shipped = true WHERE NOT shipped")
            shipped.inc(cursor.rowcount)
            while not connection.notifies:
                select.select([connection], [], [], 5)
                connection.poll()


start_http_server(3000)
while True:
    try:
        listen()
    except psycopg2.Error as error:
        logging.warning("lost the database: %s", error)
        time.sleep(1)
