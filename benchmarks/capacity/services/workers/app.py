"""Quotes the price of shipping a parcel."""

import time

from flask import Flask, abort, request

app = Flask(__name__)

CENTS_PER_KILOGRAM = {"DE": 120, "FR": 180, "US": 640}


def carrier_price(country: str, kilograms: float) -> int:
    time.sleep(0.245)  # Stands in for the carrier's blocking SDK.
    return 350 + round(CENTS_PER_KILOGRAM[country] * kilograms)


@app.get("/health")
def health():
    return {"status": "ok"}


@app.get("/quotes/<country>")
def quote(country: str):
    if country not in CENTS_PER_KILOGRAM:
        abort(404)
    kilograms = request.args.get("kg", default=1.0, type=float)
    return {"country": country, "cents": carrier_price(country, kilograms)}
