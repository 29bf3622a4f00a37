// What happens at the shop. A scene with an order returns its number.
import assert from 'node:assert/strict';
import { eventually, saveScreenshot } from '../harness/screen.ts';
import type { Customer } from './customer.ts';
import { SHOP, type Stage, transactionOf } from './stage.ts';

export const say = (text: string): void => console.error(text);

const hasStatus = (stage: Stage, order: string, expected: string): Promise<void> =>
  eventually(async () => assert.equal((await stage.checkouts(order)).map(({ status }) => status).join(), expected));

const isShipped = (stage: Stage, order: string): Promise<void> =>
  eventually(async () => assert.ok((await stage.shipments()).some(({ order_id }) => order_id === order)));

/** The node applies the next transaction after `skip` others, but keeps its answer back. */
const withholdAnswer = ({ node }: Stage, skip = 0) =>
  node.control('faults', { kind: 'delay', milliseconds: 20_000, skip });

export async function buy(stage: Stage, customer: Customer): Promise<string> {
  say('A customer buys tea. The webhook gets it shipped before she is back at the shop.');
  const order = await customer.order("Aged pu'er");
  await customer.sees('89.90');
  await customer.review('Pay');
  await customer.press('Pay now');
  await isShipped(stage, order);
  await customer.follow('Back to');
  await customer.sees('Thank you');
  return order;
}

export async function abandon(stage: Stage, customer: Customer): Promise<string> {
  say('A customer leaves the checkout, and transfers 0.05 DEM with the order number. Nothing ships.');
  const order = await customer.order('Sencha');
  const transfer = `transfer 0.05 DEM --from ${customer.account} --to ${SHOP} --end-to-end-id ${order} --key`;
  await stage.syndic(transfer, customer.keyFile);
  await customer.follow('Back to');
  await customer.sees('Waiting for your payment');
  assert.equal((await fetch(customer.page.url())).status, 404, 'a stranger can see the order');
  return order;
}

export async function buyThroughCrash(stage: Stage, customer: Customer): Promise<string> {
  say('The shop is killed after it has created a payment, but before it has the link. It finds the same one again.');
  const { order, button } = await customer.choose('Sencha');
  await saveScreenshot(customer.page, 'shop');
  await withholdAnswer(stage);
  await Promise.all([button.click(), hasStatus(stage, order, 'open').then(() => stage.killShop())]);
  await stage.startShop();
  await customer.visit(order, 'Waiting for your payment');
  await customer.follow('Go to the payment');
  await customer.review('Pay');
  await customer.press('Pay now');
  await hasStatus(stage, order, 'done');
  await customer.follow('Back to');
  await customer.sees('Thank you');
  return order;
}

export async function payAtDeadline(stage: Stage, customer: Customer, isLate: boolean): Promise<string> {
  const when = isLate ? 'just after its deadline, and is refused' : 'seconds before its deadline';
  say(`A payment reaches the ledger ${when}. The shop is down until afterwards.`);
  const order = await customer.order('Sencha');
  const deadline = Number((await stage.checkouts(order))[0]?.until);
  await stage.killShop();
  // A wallet's transaction is valid for 90 seconds, so it outlasts the deadline.
  await stage.advanceTo(deadline - 80_000);
  await customer.review('Pay');
  await stage.node.control('blocks/pause', {});
  await Promise.all([customer.page.waitForRequest(/v1\/transactions(\?|$)/), customer.press('Pay now')]);
  await stage.advanceTo(deadline + (isLate ? 1 : -10_000));
  await stage.node.control('blocks/resume', {});
  if (isLate) await customer.sees('The payment request has expired or was cancelled.');
  await hasStatus(stage, order, isLate ? 'expired' : 'done');
  await stage.advanceTo(deadline + 60_000);
  await stage.startShop();
  await customer.visit(order, isLate ? 'expired unpaid' : 'Thank you');
  return order;
}

export async function subscribe(stage: Stage, customer: Customer): Promise<string> {
  say('A customer subscribes. The shop is killed after its first collection, but before it has the answer.');
  const order = await customer.order('Tasting box');
  await customer.review('Subscribe');
  // The first transaction is the wallet's, and the webhook prompts the second.
  await withholdAnswer(stage, 1);
  await customer.press('Subscribe now');
  await eventually(async () => assert.ok((await stage.bookings()).some(({ kind }) => kind === 'direct-debit')));
  await stage.killShop();
  await stage.startShop();
  await customer.follow('Back to');
  await customer.sees('You are subscribed');
  return order;
}

export async function refund(stage: Stage, customer: Customer, order: string): Promise<void> {
  say('The shop refunds 30.00 DEM of the first order, and repeats the command.');
  const shipment = (await stage.shipments()).find(({ order_id }) => order_id === order);
  const command = `refund ${shipment?.id} 30.00 --credit-note 1`;
  await stage.shopCommand(command);
  await stage.shopCommand(command);
  await customer.visit(order, '30.00 DEM');
  await saveScreenshot(customer.page, 'shop-order');
}

/** Returns how many webhooks the shop has accepted more than once. */
export async function repeatWebhooks(stage: Stage): Promise<number> {
  say('The bridge sends every webhook twice more. The shop refuses one without a signature.');
  const last = transactionOf((await stage.bookings()).pop() ?? assert.fail('the shop has no bookings'));
  const timesOfLast = async () => (await stage.deliveries()).filter((id) => id.includes(last)).length;
  for (let round = 0; round < 2; round++) {
    const before = await timesOfLast();
    await stage.repeatWebhooks();
    await eventually(async () => assert.ok((await timesOfLast()) > before));
  }
  assert.equal((await fetch(`${stage.shopUrl}/webhook`, { method: 'POST', body: '{"data":{}}' })).status, 401);
  return new Set((await stage.deliveries()).filter((id, index, all) => all.indexOf(id) < index)).size;
}
