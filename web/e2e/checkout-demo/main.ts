// Drives `scripts/demo checkout`. It knows the example shop only by its pages and commands.
import { parseArgs } from 'node:util';
import type { Browser } from 'playwright-core';
import { launchChromium } from '../harness/chromium.ts';
import { startDevNode } from '../harness/dev-node.ts';
import { checkFees, checkShipments, TARIFF } from './checks.ts';
import { newCustomer } from './customer.ts';
import { abandon, buy, buyThroughCrash, payAtDeadline, refund, repeatWebhooks, say, subscribe } from './scenes.ts';
import { PROGRAMS, SHOP, Stage } from './stage.ts';

const DAY = 86_400_000;

async function play(stage: Stage, browser: Browser) {
  // The scenes must not cross midnight.
  const morning = Math.ceil((await stage.now()) / DAY) * DAY + DAY / 3;
  await stage.advanceTo(morning);
  await stage.setUp(TARIFF);
  const [ann, ben] = [await newCustomer(stage, browser), await newCustomer(stage, browser)];

  const first = await buy(stage, ann);
  const subscription = await subscribe(stage, ben);
  const abandoned = await abandon(stage, ben);
  const paid = [first, subscription, await buyThroughCrash(stage, ann), await payAtDeadline(stage, ben, false)];
  const unpaid = [abandoned, await payAtDeadline(stage, ann, true)];
  await ben.visit(abandoned, 'expired unpaid');
  await refund(stage, ann, first);
  const repeated = await repeatWebhooks(stage);

  say('The next day, the bank collects its fees, and repeats the command.\n');
  await stage.advanceTo(morning + DAY);
  const fees = await checkFees(stage, new Date(morning).toISOString().slice(0, 10));

  say('A week later the subscription renews. The customer then revokes it, and gets no third box.');
  await stage.advanceTo(morning + 8 * DAY);
  await ben.visit(subscription, 'You are subscribed');
  await stage.syndic(`mandate revoke ${subscription} --payer ${ben.account} --creditor ${SHOP} --key`, ben.keyFile);
  await stage.advanceTo(morning + 16 * DAY);
  await ben.visit(subscription, 'was cancelled');

  say('Another subscriber takes the first payment back, and gets no second box.');
  const reclaimed = await ann.order('Tasting box');
  await ann.follow('Open my wallet');
  // She left the refusal of her late payment on the screen.
  await ann.sees('From your earlier visit');
  await ann.press('Next');
  await ann.press('Subscribe');
  await ann.press('Subscribe now');
  await ann.follow('Back to');
  await ann.sees('You are subscribed');
  const box = (await stage.shipments()).find(({ order_id }) => order_id === reclaimed);
  const parties = `--payer ${ann.account} --creditor ${SHOP}`;
  await stage.syndic(`mandate refund ${reclaimed} ${box?.payment} ${parties} --key`, ann.keyFile);
  await stage.advanceTo(morning + 24 * DAY);
  await ann.visit(reclaimed, 'was cancelled');

  const counts = await checkShipments(stage, [...paid, subscription, reclaimed], unpaid);
  // It fails unless the ledger is sound.
  await stage.syndic('audit');
  say(`\n${counts.paid} payments were each fulfilled once, and ${counts.unpaid} unpaid orders were not.`);
  say(`The shop was killed ${stage.kills} times, and got ${repeated} webhooks more than once.`);
  say(`The fees of ${fees.collected} DEM are as calculated, and the ledger is sound.`);
  const events = { subscriptions: 2, refunds: 1, shop_kills: stage.kills, webhooks_repeated: repeated };
  return { ...counts, ...events, fees, is_sound: true };
}

const text = { type: 'string', default: '' } as const;
const { values } = parseArgs({ options: { dir: text, port: text, shop: text, json: { type: 'boolean' } } });
process.chdir(values.dir);
const node = await startDevNode(PROGRAMS, '--port', values.port, '--dir', 'network');
const stage = new Stage(node, values.shop, Number(values.port) + 1);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.once(signal, () => void stage.stop().finally(() => process.exit(130)));
}
let browser: Browser | undefined;
try {
  browser = await launchChromium();
  const report = await play(stage, browser);
  if (values.json) console.log(JSON.stringify(report));
} catch (error) {
  console.error(error);
  process.exitCode = 1;
  for (const page of browser?.contexts().flatMap((context) => context.pages()) ?? []) {
    say(`${page.url()} shows: ${(await page.innerText('body')).replace(/\s+/g, ' ')}`);
  }
} finally {
  await Promise.all([browser?.close(), stage.stop()]);
}
