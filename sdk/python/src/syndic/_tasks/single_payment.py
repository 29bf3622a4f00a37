"""Makes one payment by its payee's route: a transfer on this ledger, a proxy account or a deposit."""

from syndic import wire
from syndic._tasks import invoices, other_banks
from syndic._tasks.call import Call
from syndic._tasks.other_banks import Routes
from syndic._tasks.sealing import Names
from syndic.tasks import TaskResult

#: The first protocol in which a payment from a private ledger can carry names.
DETAILS_SINCE = 5
#: The transfer follows the claim of the key.
TRANSFER_INDEX = 1


async def pay(call: Call, transfer: wire.Transfer, invoice: invoices.Invoice, names: Names) -> TaskResult:
    payer, payee = transfer.from_, transfer.to
    routes = await other_banks.routes(call.session, transfer.asset, [payee])
    if address := routes.deposits.get(payee):
        if invoice.is_stated:
            raise ValueError("invoice: the payee is sealed: pay it with `syndic transfer --identity-secret`")
        sealed = (await call.sealer()).deposit(transfer, address, names)
        result = other_banks.sealed_result(await call.perform(payer, *sealed, review_first=True))
        result = await other_banks.delivered(call, result, TRANSFER_INDEX, address.account)
        return other_banks.warned(result, routes.warning)
    is_proxy = payee in routes.proxies
    if isinstance(identity := await invoices.check(call, transfer, invoice, is_proxy=is_proxy), TaskResult):
        return identity
    if is_proxy:
        result = await _pay_proxy(call, transfer, routes, names, identity)
        return await invoices.recheck(call, transfer, invoice, result, is_proxy=True)
    result = await call.perform(payer, wire.InstructionTransfer(transfer), *identity, review_first=True)
    result = await invoices.recheck(call, transfer, invoice, result, is_proxy=False)
    return (await other_banks.explained(call.session, [(payee, result)]))[0] if routes.is_from_older_node else result


async def _pay_proxy(
    call: Call, transfer: wire.Transfer, routes: Routes, names: Names, identity: list[wire.Instruction]
) -> TaskResult:
    payer, payee = transfer.from_, transfer.to
    instructions: list[wire.Instruction] = [wire.InstructionTransfer(transfer)]
    if names:
        takes_details = payee in routes.with_details
        if routes.is_from_older_node:
            takes_details = (await call.session._moment()).protocol >= DETAILS_SINCE
        if not takes_details:
            raise ValueError(f"a payment to {payee} can carry names only once this ledger has protocol {DETAILS_SINCE}")
        instructions.append(names.open_note(payer, payee))
    instructions += identity
    result = await call.perform(payer, *instructions, review_first=True)
    if other_banks.lacks_account(result):
        await other_banks.confirm_payee(call.session, payer, payee, None, call.timeout)
        result = await call.perform(payer, *instructions)
    return await other_banks.delivered(call, result, TRANSFER_INDEX, payee)
