const { TestNetwork } = require('@syndic/sdk/testing');

let network;
beforeAll(async () => {
  network = await TestNetwork.start();
}, 90_000);
afterAll(() => network?.close(), 90_000);

test('an invoice is paid once, although an answer is lost', async () => {
  const [payer, payee] = [await network.newAccount(), await network.newAccount({ balances: {} })];
  const client = network.client();
  const invoice = { payer: payer.account, payee: payee.account, asset: 'DEM', amount: '12.50' };
  const pay = () => client.pay({ ...invoice, signers: payer.signer, idempotencyKey: 'invoice-117' });
  await network.loseAnswers();
  expect((await pay()).outcome).toBe('done');
  expect((await pay()).outcome).toBe('already_done');
  expect((await client.balance(payee.account, 'DEM')).available).toBe(1250n);
}, 90_000);
