"""Totals a cart, with the tax that the tax service names."""

import os
from contextlib import asynccontextmanager

import aiohttp
from fastapi import FastAPI, HTTPException
from prometheus_fastapi_instrumentator import Instrumentator
from pydantic import BaseModel


class Cart(BaseModel):
    country: str
    cents: list[int]


@asynccontextmanager
async def lifespan(app: FastAPI):
    async with aiohttp.ClientSession(
        os.environ["TAX_URL"],
        connector=aiohttp.TCPConnector(limit=0, keepalive_timeout=3),
        timeout=aiohttp.ClientTimeout(total=2),
        raise_for_status=True,
    ) as app.state.tax:
        yield


app = FastAPI(lifespan=lifespan)
Instrumentator().instrument(app).expose(app)


@app.post("/totals")
async def total(cart: Cart):
    try:
        async with app.state.tax.get("/rates", params={"country": cart.country}) as response:
            rate = (await response.json())["rate"]
    except (TimeoutError, aiohttp.ClientError) as error:
        raise HTTPException(503, "Try again later") from error
    return {"cents": round(sum(cart.cents) * (1 + rate))}
