"""Stands in for another team's tax service, whose licence allows 12 look-ups at a time."""

import asyncio

from fastapi import FastAPI

RATES = {"DE": 0.19, "FR": 0.20, "SE": 0.25}

app = FastAPI()
seats = asyncio.Semaphore(12)


@app.get("/rates")
async def rate(country: str):
    async with seats:
        await asyncio.sleep(0.1)
    return {"rate": RATES.get(country, 0)}
