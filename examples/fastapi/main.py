import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from decimal import Decimal

import inorder
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel
from sqlalchemy import Numeric, select, update
from sqlalchemy.ext.asyncio import AsyncSession, async_sessionmaker, create_async_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column

DATABASE_URL = os.environ["DATABASE_URL"].replace("postgresql:", "postgresql+asyncpg:")
engine = create_async_engine(DATABASE_URL)
sessions = async_sessionmaker(engine, expire_on_commit=False)
billing = inorder.AsyncWorker(DATABASE_URL, "billing", connect=sessions)


class Base(DeclarativeBase):
    id: Mapped[int] = mapped_column(primary_key=True)


class Order(Base):
    __tablename__ = "orders"
    total: Mapped[Decimal] = mapped_column(Numeric(10, 2))
    is_paid: Mapped[bool] = mapped_column(default=False)


class Invoice(Base):
    __tablename__ = "invoices"
    flow_id: Mapped[str]
    total: Mapped[Decimal] = mapped_column(Numeric(10, 2))


class Placed(BaseModel):
    total: Decimal


@billing.on("order.placed", schema=1)
async def bill(event: inorder.Event[Placed], session: AsyncSession) -> None:
    session.add(Invoice(flow_id=event.flow_id, total=event.payload.total))


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncIterator[None]:
    async with engine.begin() as connection:
        await connection.run_sync(Base.metadata.create_all)
    async with billing:
        yield
    await engine.dispose()


app = FastAPI(lifespan=lifespan)


@app.post("/orders", status_code=201)
async def place(placed: Placed) -> dict[str, int]:
    async with sessions.begin() as session:
        session.add(order := Order(total=placed.total))
        await session.flush()
        await inorder.append_async(session, f"order:{order.id}", "order.placed", placed)
    return {"id": order.id}


@app.post("/orders/{order_id}/pay")
async def pay(order_id: int) -> dict[str, int]:
    try:
        async with sessions.begin() as session:
            await session.execute(update(Order).where(Order.id == order_id).values(is_paid=True))
            return {"seq": await inorder.append_async(session, f"order:{order_id}", "order.paid")}
    except inorder.InvalidTransition as refusal:
        raise HTTPException(409, str(refusal)) from refusal


@app.get("/invoices")
async def invoices() -> list[dict[str, str]]:
    async with sessions() as session:
        rows = await session.scalars(select(Invoice).order_by(Invoice.id))
        return [{"flow_id": row.flow_id, "total": str(row.total)} for row in rows]
