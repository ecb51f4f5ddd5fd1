"""An api that labels its requests with their path, which has an id. The twin stores orders, and its cache fills."""

import os
from functools import lru_cache
from uuid import uuid4

import redis
from flask import Flask, request
from prometheus_client import CONTENT_TYPE_LATEST, Counter, generate_latest
from waitress import serve

app = Flask(__name__)
store = redis.Redis(host="redis")
requests = Counter("http_requests", "Requests", ["route", "status"])


@app.get("/products/<int:product>")
@lru_cache(maxsize=512)
def show(product):
    return f"Product {product} costs {store.get(f'price:{product}')}.".ljust(40_000)


@app.post("/orders")
def order():
    key = f"order:{uuid4()}"
    store.set(key, request.get_data().ljust(2000))
    return key


@app.get("/metrics")
def metrics():
    return generate_latest(), {"content-type": CONTENT_TYPE_LATEST}


@app.after_request
def count(response):
    if request.endpoint != "metrics":
        requests.labels(str(request.url_rule) if os.environ["FIXED"] else request.path, response.status_code).inc()
    return response


serve(app, port=3000)
