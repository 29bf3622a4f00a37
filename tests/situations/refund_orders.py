"""Every way to pay an order of 40.00 DEM."""

import secrets
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from banks import BASE_PORT, KEY, PRIVATE, SHARED, Account, public_key, until
from cast import DAY, opening
from network import Api, Json

import syndic

#: In DEM.
PRICE, CARD, VOUCHER = 40, 10, 5
#: What a reward voucher costs.
POINTS = 10


def api_of(account: Account) -> Api:
    return Api(Path(), BASE_PORT + (120 if account.kind == PRIVATE else 100))


def opened(kind: str) -> Account:
    """AB has a private ledger, and IJ keeps its customers on the shared ledger."""
    account = Account.unused(kind, "AB" if kind == PRIVATE else "IJ")
    issuer = [] if kind == PRIVATE else [Path("testnet/keys/AB.key")]
    api_of(account).apply(opening(account), [Path(account.operator), *issuer])
    return account


@dataclass(frozen=True)
class Way:
    name: str
    pay: Callable[[Shop, Account, str], None]
    buyer: str = SHARED
    shop: str = SHARED
    #: What a gift card and a voucher pay, in DEM.
    card: int = 0
    voucher: int = 0
    is_hold: bool = False


@dataclass
class Shop:
    """It sells to many buyers, who all pay in one way."""

    way: Way
    account: Account
    #: The offer of its voucher for its points.
    reward: str = ""
    buyers: list[Account] = field(default_factory=list)

    @staticmethod
    def open(way: Way) -> Shop:
        shop = Shop(way, opened(way.shop))
        own = shop.account
        terms = f"--issuer IJ --for 30d --redeemers {own} --fund {own} --key {own.operator}"
        if way.card:
            own.sign(f"voucher create {shop.asset('CARD')} --name Card --balance DEM {terms}")
        if way.voucher:
            own.sign(f"voucher create {shop.asset('TEA')} --name Tea --worth '{VOUCHER} DEM' {terms}")
        if way.pay is with_a_reward:
            shop.reward = shop.offer_rewards(100)
        return shop

    def asset(self, name: str) -> str:
        return f"{name}{self.account.number}"

    def mint(self, name: str, to: Account, units: int) -> Json:
        return {"kind": "asset-mint", "asset": self.asset(name), "to": str(to), "amount": str(units)}

    def apply(self, instructions: list[Json], *key_files: str) -> Json:
        return api_of(self.account).apply(instructions, list(map(Path, key_files)))

    def in_a_while(self, milliseconds: int) -> str:
        return str(int(self.account.get("status")["node_time"]) + milliseconds)

    def offer_rewards(self, count: int) -> str:
        own = self.account
        points = {"asset": self.asset("PTS"), "issuer": "IJ", "asset_kind": "points", "decimals": 0, "name": "Points"}
        give, want = (
            [{"asset": self.asset(name), "amount": str(units)}]
            for name, units in (("TEA", count), ("PTS", count * POINTS))
        )
        offer = {"from": str(own), "give": give, "want": want, "is_divisible": True, "time_until": self.in_a_while(DAY)}
        made = [{"kind": "asset-create", **points}, self.mint("TEA", own, count), {"kind": "offer-create", **offer}]
        return f"{self.apply(made, own.operator, KEY)['id']}:2"

    def sell(self, client: syndic.Client) -> tuple[Account, syndic.OrderState]:
        """A new buyer pays an order, which has the buyer's id as its name and its reference."""
        buyer, way = opened(self.way.buyer), self.way
        self.buyers.append(buyer)
        terms: Json = {"payee": str(self.account), "order": str(buyer), "signers": syndic.Key.load(KEY), "asset": "DEM"}
        if way.is_hold:
            asked = client.request_hold(**terms, reference=str(buyer), amount=str(PRICE + 10))
        else:
            accepts = bool(way.voucher) or way.buyer == PRIVATE
            asked = client.request_payment(**terms, reference=str(buyer), amount=str(PRICE), accept_vouchers=accepts)
        way.pay(self, buyer, str(asked.require_done().request if way.buyer == way.shop else asked.require_done().link))

        def paid() -> syndic.OrderState | None:
            state = client.get_order(payee=str(self.account), order=str(buyer))
            return state if state.status == "paid" else None

        return buyer, until(f"the order of {buyer} to be paid", paid)

    def pay_in_parts(self, buyer: Account, request: str, first: list[Json], units: dict[str, int]) -> None:
        instructions, key_files = list(first), [KEY]
        for name, amount in units.items():
            key_files.append(f"code-{secrets.token_hex(8)}.key")
            code, deadline = public_key(key_files[-1]), self.in_a_while(600_000)
            shown = {"from": str(buyer), "asset": self.asset(name), "amount": str(amount), "time_until": deadline}
            accepted = {"by": str(self.account), "amount": str(PRICE * 100), "sale": str(buyer)}
            instructions += [
                {"kind": "voucher-show", "code": code, **shown},
                {"kind": "voucher-accept", "code": code, **accepted},
            ]
        money = str((PRICE - self.way.card - self.way.voucher) * 100)
        instructions.append({"kind": "request-pay", "request": request, "by": str(buyer), "amount": money})
        self.apply(instructions, *key_files)


def in_money(shop: Shop, buyer: Account, request: str) -> None:
    shop.pay_in_parts(buyer, request, [], {})


def with_vouchers(shop: Shop, buyer: Account, request: str) -> None:
    shop.apply([shop.mint("CARD", buyer, CARD * 100), shop.mint("TEA", buyer, 1)], buyer.operator)
    shop.pay_in_parts(buyer, request, [], {"TEA": 1, "CARD": CARD * 100})


def with_a_reward(shop: Shop, buyer: Account, request: str) -> None:
    shop.apply([shop.mint("PTS", buyer, POINTS)], buyer.operator)
    take = {"kind": "offer-take", "offer": shop.reward, "by": str(buyer), "amount": str(POINTS)}
    shop.pay_in_parts(buyer, request, [take], {"TEA": 1})


def by_capture(shop: Shop, buyer: Account, request: str) -> None:
    buyer.sign(f"request accept {request} --by {buyer}")
    hold = {"payer": str(buyer), "payee": str(shop.account), "reference": str(buyer)}
    shop.apply([{"kind": "hold-capture", **hold, "sequence": 1, "amount": str(PRICE * 100)}], KEY)


def from_another_ledger(_: Shop, buyer: Account, link: str) -> None:
    buyer.sign(f"request pay '{link}' --by {buyer}")


DIRECT_CREDIT = Way("a direct credit from a private ledger", from_another_ledger, buyer=PRIVATE)
PROXY_ACCOUNT = Way("a proxy account on a private ledger", from_another_ledger, shop=PRIVATE)
WAYS = (
    Way("money", in_money),
    Way("a gift card, a voucher and money", with_vouchers, card=CARD, voucher=VOUCHER),
    Way("a reward for points, and money", with_a_reward, voucher=VOUCHER),
    Way("a captured hold", by_capture, is_hold=True),
    DIRECT_CREDIT,
    PROXY_ACCOUNT,
)
