"""A worker whose subscriber thread dies with the first reconnect that fails. The process lives on."""

import logging
import os
import signal
import time

import redis

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
store = redis.Redis(host="redis", socket_connect_timeout=2, retry=None, decode_responses=True)


def confirm(message):
    store.incr("done")
    logging.info("confirmation sent for order %s", message["data"])


def carry_on(error, _subscription, _thread):
    logging.warning("subscription interrupted: %s", error)
    time.sleep(1)


subscription = store.pubsub(ignore_subscribe_messages=True)
subscription.subscribe(orders=confirm)
subscription.run_in_thread(sleep_time=1, daemon=True, exception_handler=carry_on if os.environ["FIXED"] else None)
signal.pause()
