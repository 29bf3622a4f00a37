// The statuses of payments to other banks. A booking or a `paid` line only says that the payer was debited.
import { type Client, ProblemError } from '@syndic/sdk';
import { proxiesAmong } from '../../shared/other-banks.ts';

/** A debit: its instruction, and its payee. */
type Debit = [payment: string | undefined, payee: string | undefined];

/**
 * Pairs each item with its status if it is a payment to another bank. That status is `debited` if the node does not
 * tell the reader more.
 */
export async function withOutboundStatus<Item>(
  client: Client,
  payer: string,
  items: Item[],
  debitOf: (item: Item) => Debit,
): Promise<[Item, string | undefined][]> {
  const payees = items.flatMap((item) => debitOf(item)[1] ?? []);
  const proxies = await proxiesAmong(
    client,
    payees.filter((payee) => payee !== payer),
  );
  const outboundId = ([payment, payee]: Debit) => (payee !== undefined && proxies.has(payee) ? payment : undefined);
  const payments = items.flatMap((item) => outboundId(debitOf(item)) ?? []);
  const page =
    payments.length === 0
      ? undefined
      : await client.post('/v1/payment-statuses', { payments }).catch((error: unknown) => {
          if (error instanceof ProblemError) return undefined;
          throw error;
        });
  return items.map((item): [Item, string | undefined] => {
    const debit = debitOf(item);
    const id = outboundId(debit);
    if (id === undefined) return [item, undefined];
    const found = page?.payments.find((each) => each.id?.split('.')[0] === id && each.beneficiary === debit[1]);
    return [item, found?.status ?? 'debited'];
  });
}
