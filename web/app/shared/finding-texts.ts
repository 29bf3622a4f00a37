// The findings of `banking/rules/src/findings.rs` in both languages. The node decides; this file only words its answer.
import type { Api } from '@syndic/sdk';
import { count, money, type Unit } from './format.ts';
import { defineMessages } from './i18n.ts';

/** `unit` is that of the value `amount`. */
export type Finding = Api['Finding'] & { unit?: Unit | undefined };

/** Gives a value of the finding by its name, formatted, or an empty text. */
type Value = (name: string) => string;
type Wording = (value: Value) => [message: string, advice?: string];

const terms = defineMessages<Record<'sources' | 'checks' | 'uses', Record<string, string>>>(
  {
    sources: {
      file: 'Payment file',
      payout: 'Payout',
      approval: 'Approval request',
      hold: 'Hold',
      'standing-order': 'Standing order',
      mandate: 'Direct debit',
      agreement: 'Agreement',
      contract: 'Contract',
      distribution: 'Distribution',
      claim: 'Claim',
      gift: 'Gift',
      offer: 'Offer',
      auction: 'Auction',
      bundle: 'Interbank bundle',
    },
    checks: {
      refund: 'whether this is meant for a customer of that bank',
      pay_out: 'whether this payment is the debit of a pay-out',
      closure: 'everything that depends on this account',
      stakes: 'who would decide proposals',
    },
    uses: { now: 'can be used only in part', later: 'cannot be used at present', never: 'can no longer be used' },
  },
  {
    sources: {
      file: '付款文件',
      payout: '批量付款',
      approval: '审批事项',
      hold: '预留资金',
      'standing-order': '定期转账',
      mandate: '代扣',
      agreement: '协议',
      contract: '合约',
      distribution: '权益分派',
      claim: '待领款项',
      gift: '红包或赠礼',
      offer: '挂单',
      auction: '拍卖',
      bundle: '跨行批次',
    },
    checks: {
      refund: '这笔款项是否本应退给该行的客户',
      pay_out: '这笔款项是否为提现扣款',
      closure: '与该账户相关的全部事项',
      stakes: '今后由谁决定提案',
    },
    uses: { now: '只能使用部分面值', later: '暂时无法使用', never: '已无法使用' },
  },
);

const t = defineMessages(
  { payments: (number: string) => `${number} payments`, more: (number: string) => ` (${number} more like this)` },
  { payments: (number) => `共 ${number} 笔`, more: (number) => `（另有 ${number} 项同类情况）` },
);

/** Such as "Standing order rent · €12.00 · AB11-1001 → AB42-5002". A user chose the name. */
function outstanding(value: Value): string {
  const source = `${terms.sources[value('source')] ?? value('source')} \u2068${value('name')}\u2069`;
  const parties = [value('payer'), value('payee')].filter(Boolean).join(' → ');
  const number = value('count') === '1' ? '' : t.payments(value('count'));
  return [source, value('amount'), number, parties].filter(Boolean).join(' · ');
}

export const WORDINGS = defineMessages<Record<string, Wording>>(
  {
    not_checked: (value) => [`The bank’s service could not check ${terms.checks[value('check')] ?? 'this'}.`],
    key_used: (value) => [`Transaction ${value('transaction')} has already done this, so it is not done again.`],
    stake_shares: (value) => [`Shares of the stake, before and after: ${value('shares')}`],
    passes_proposals_alone: (value) => [
      `With ${value('share')} of the stake, ${value('bank')} could pass any proposal alone, including one that replaces another member’s keys.`,
    ],
    blocks_proposals_alone: (value) => [
      `With ${value('share')} of the stake, ${value('bank')} could block any proposal alone, including its own suspension.`,
    ],
    refund_to_settlement_account: (value) => [
      `${value('account')} is the settlement account of bank ${value('bank')}, whose customers have paid you through it. A payment to it reaches none of them.`,
      'To pay a customer back, refund their payment or ask for their account number.',
    ],
    payment_to_settlement_account: (value) => [
      `${value('account')} is the settlement account of bank ${value('bank')}. The money goes to the bank, not to any of its customers.`,
      'To pay a customer, refund their payment or ask for their account number.',
    ],
    public_words: (value) => [
      `The reason concerns a customer of bank ${value('bank')}, and every member bank can read it.`,
      'Leave names and other personal details out of it.',
    ],
    words_left_out: (value) => [
      `The reason was left out. It concerns a customer of bank ${value('bank')}, and cannot be encrypted.`,
    ],
    condition_on_settlement_account: (value) => [
      `These terms wait for a payment to or from ${value('account')}, the settlement account of bank ${value('bank')}. On this network, a payment of one of that bank’s customers counts too, even if it is returned.`,
      'Ask for terms with another account.',
    ],
    account_out_of_reach: (value) => [
      `${value('account')} is not on this ledger, and this cannot reach an account in its bank’s own books.`,
      'Use an account on this ledger, or pay by a transfer.',
    ],
    mandate_at_payers_bank: (value) => [
      `A mandate of ${value('payer')} is kept by that account’s own bank, so this ledger cannot show or change it.`,
      'The payer can show or end it at that bank. A collection tells whether it is valid.',
    ],
    not_admitted: () => ['Your bank’s ledger does not accept this.'],
    payee_needs_deposit: (value) => [
      `${value('account')} is not on this ledger, so this transfer would be refused. Its bank may keep it in its own books.`,
      'Check the number, and pay it from the wallet or with “syndic transfer”.',
    ],
    bank_not_upgraded: (value) => [
      `${value('account')} is not on this ledger, and bank ${value('bank')} does not support this between banks yet.`,
      'Check the number, or ask for another way to pay.',
    ],
    asset_not_taken: (value) => [
      `${value('account')} is not on this ledger, and bank ${value('bank')} does not take ${value('asset')} from other banks.`,
      'Check the number, or pay in another currency.',
    ],
    payee_unknown: (value) => [
      `${value('payee')} does not name one account of this network.`,
      'Check it, or ask for the account number. A correct IBAN is not found if its bank has not claimed its bank ' +
        'code, if that bank’s gateway is older and cannot tell its branches apart, or while your bank’s gateway is down.',
    ],
    return_of_pay_out: (value) => [
      `This payment is the debit of the pay-out ${value('case')}, which the bank’s staff have begun to handle.`,
      'If it is still owed, give it back under Cases in the console.',
    ],
    earlier_return_failed: (value) => [
      `An earlier return of this payment failed, and its amount came back as the payment ${value('payment')}.`,
      'To send it again, return that payment. If this return replaces it, do not send it again as well.',
    ],
    closure_strands_payment: (value) => [
      `Once ${value('account')} is closed, this can never be paid: ${outstanding(value)}`,
      'Have it paid, or cancelled and set up for another account, before closing the account.',
    ],
    closure_has_payment: (value) => [`Still to be paid: ${outstanding(value)}`],
    closure_ends_mandate: (value) => [
      `Once ${value('account')} is closed, ${value('creditor')} can no longer collect from ${value('payer')} under the mandate \u2068${value('reference')}\u2069.`,
    ],
    closure_has_refundable_debits: (value) => [
      `The payers of ${value('count')} ${value('count') === '1' ? 'mandate' : 'mandates'} can still take back direct debits that ${value('account')} has collected, and a closed account cannot refund them.`,
      'Keep it open until eight weeks after its last collection, or have its bank guarantee the refunds.',
    ],
    closure_has_open_recalls: (value) => [
      `Recalled payments to ${value('account')} have not been returned (${value('count')}), and a closed account cannot return them.`,
      'Return those that are owed first.',
    ],
    closure_ends_keys: (value) => [
      `Once ${value('account')} is closed, its restricted keys stop working, such as those of tills or cards: ${value('count')}`,
      'If they are still in use, grant them for the account that replaces this one.',
    ],
    voucher_has_obstacle: (value) => [
      `Voucher ${value('asset')} ${terms.uses[value('status')] ?? 'has an obstacle'}. It is owed by ${value('owed_by')}.`,
      'Look at its card before you pay for it.',
    ],
    closure_strands_vouchers: (value) => [
      `Once ${value('account')} is closed, these vouchers can no longer be redeemed: ${value('amount')}`,
      'Wait until they are redeemed or have expired.',
    ],
    closure_blocks_obligation: (value) => [
      `Bank ${value('debtor')} owes bank ${value('creditor')} ${value('amount')}. Once ${value('account')} is closed, that waits until the bank joins the clearing with another account.`,
      'Wait until it is settled.',
    ],
    closure_has_pending_payments: (value) => [
      `Payments from ${value('account')} to other banks are still pending (${value('count')}). One that is returned after the closure goes to the bank’s suspense account.`,
    ],
    closure_strands_pay_out: () => [
      'A pay-out is being given back to this account, and a closed account cannot take it.',
      'Finish that under Cases before closing it.',
    ],
    payment_returned: (value) => [
      `The payment was returned with the reason code ${value('reason_code')}.`,
      'The payee was not paid. To pay again, make a new payment.',
    ],
    return_failed: (value) => [
      `The return came back with the reason code ${value('reason_code')}.`,
      'To send it again, return the payment that brought the amount back, and not the first payment.',
    ],
    returned_as_duplicate: () => [
      'The payment was returned, because one with the same details was paid before.',
      'Do not pay again.',
    ],
  },
  {
    not_checked: (value) => [`银行的服务无法核实${terms.checks[value('check')] ?? '此操作'}。`],
    key_used: (value) => [`交易 ${value('transaction')} 已完成此操作，不会重复执行。`],
    stake_shares: (value) => [`各机构权益占比的变化：${value('shares')}`],
    passes_proposals_alone: (value) => [
      `${value('bank')} 将持有 ${value('share')} 的权益，可单独通过任何提案，包括更换其他成员的密钥。`,
    ],
    blocks_proposals_alone: (value) => [
      `${value('bank')} 将持有 ${value('share')} 的权益，可单独否决任何提案，包括暂停其成员资格的提案。`,
    ],
    refund_to_settlement_account: (value) => [
      `${value('account')} 是 ${value('bank')} 银行的结算账户，该行客户曾通过它向你付款。转入该账户的款项不会到达任何客户。`,
      '如需退还客户，请对原付款退款或索取其账号。',
    ],
    payment_to_settlement_account: (value) => [
      `${value('account')} 是 ${value('bank')} 银行的结算账户，款项归该银行所有，不会转给其客户。`,
      '如需付给客户，请对原付款退款或索取其账号。',
    ],
    public_words: (value) => [
      `该原因涉及 ${value('bank')} 银行的客户，所有成员银行都能看到。`,
      '请勿填写姓名等个人信息。',
    ],
    words_left_out: (value) => [`原因未发送：它涉及 ${value('bank')} 银行的客户，且无法加密。`],
    condition_on_settlement_account: (value) => [
      `该条款等待的付款涉及 ${value('bank')} 银行的结算账户 ${value('account')}。在本网络上，该行客户的收付款也会被计入，即使随后被退回。`,
      '请改用其他账户。',
    ],
    account_out_of_reach: (value) => [
      `${value('account')} 不在本账本上，此操作无法用于银行自有账簿中的账户。`,
      '请改用本账本上的账户，或通过转账付款。',
    ],
    mandate_at_payers_bank: (value) => [
      `${value('payer')} 的代扣授权由其开户银行保管，本账本无法查看或更改。`,
      '付款人可在该行查看或终止授权；发起扣款即可得知授权是否有效。',
    ],
    not_admitted: () => ['本行账本不受理此操作。'],
    payee_needs_deposit: (value) => [
      `${value('account')} 不在本账本上，这笔转账将被拒绝。该账户可能在其开户银行的自有账簿中。`,
      '请核对账号，并通过卡包或“syndic transfer”付款。',
    ],
    bank_not_upgraded: (value) => [
      `${value('account')} 不在本账本上，且 ${value('bank')} 银行暂不支持此项跨行业务。`,
      '请核对账号，或改用其他支付方式。',
    ],
    asset_not_taken: (value) => [
      `${value('account')} 不在本账本上，且 ${value('bank')} 银行不接收他行转入的 ${value('asset')}。`,
      '请核对账号，或改用其他币种。',
    ],
    payee_unknown: (value) => [
      `无法通过 ${value('payee')} 确定本网络中的账户。`,
      '请核对，或改用账号。IBAN 无误时，可能是对方银行尚未登记其银行代码、其网关版本较旧而无法区分分行，或本行网关暂无响应。',
    ],
    return_of_pay_out: (value) => [
      `这笔款项是提现 ${value('case')} 的扣款，银行员工已着手处理。`,
      '如仍未付给客户，请在工作台的“工单”中退回。',
    ],
    earlier_return_failed: (value) => [
      `这笔款项此前的一次退回未成功，金额已通过款项 ${value('payment')} 返还。`,
      '如需重新退回，请退回该笔款项。如本次退回已代替上一次，请勿再重复退回。',
    ],
    closure_strands_payment: (value) => [
      `${value('account')} 销户后，以下款项将无法支付：${outstanding(value)}`,
      '请先完成支付，或取消后改用其他账户，再销户。',
    ],
    closure_has_payment: (value) => [`尚未支付：${outstanding(value)}`],
    closure_ends_mandate: (value) => [
      `${value('account')} 销户后，${value('creditor')} 将无法再凭代扣授权 \u2068${value('reference')}\u2069 向 ${value('payer')} 扣款。`,
    ],
    closure_has_refundable_debits: (value) => [
      `${value('count')} 项代扣授权的付款人仍可追回 ${value('account')} 已扣的款项，销户后将无法退款。`,
      '请在最后一次扣款满八周后再销户，或请开户银行为退款提供担保。',
    ],
    closure_has_open_recalls: (value) => [
      `${value('account')} 收到的款项有 ${value('count')} 笔被请求撤回且尚未退回，销户后将无法退回。`,
      '请先退回应退的款项。',
    ],
    closure_ends_keys: (value) => [
      `${value('account')} 销户后，其受限密钥（如收银台或卡片的密钥）将失效：${value('count')} 个`,
      '如仍需使用，请为新账户重新授权。',
    ],
    voucher_has_obstacle: (value) => [
      `卡券 ${value('asset')} ${terms.uses[value('status')] ?? '使用受限'}，其兑付方为 ${value('owed_by')}。`,
      '付款前请先查看卡券详情。',
    ],
    closure_strands_vouchers: (value) => [
      `${value('account')} 销户后，以下卡券将无法核销：${value('amount')}`,
      '请等待这些卡券核销或过期。',
    ],
    closure_blocks_obligation: (value) => [
      `${value('debtor')} 银行应付 ${value('creditor')} 银行 ${value('amount')}。${value('account')} 销户后，须待该行以其他账户加入清算才能结清。`,
      '请等待结清。',
    ],
    closure_has_pending_payments: (value) => [
      `${value('account')} 有 ${value('count')} 笔跨行付款仍在处理中。销户后被退回的款项将转入本行挂账账户。`,
    ],
    closure_strands_pay_out: () => ['有一笔提现正在退回该账户，销户后将无法入账。', '请先在“工单”中办结，再销户。'],
    payment_returned: (value) => [
      `付款已退回，原因代码：${value('reason_code')}。`,
      '对方未收到款项。如需再次支付，请重新发起付款。',
    ],
    return_failed: (value) => [
      `退回未成功，原因代码：${value('reason_code')}。`,
      '如需重新退回，请退回返还该金额的那笔款项，而不是最初的款项。',
    ],
    returned_as_duplicate: () => ['相同的款项此前已支付，本笔付款已退回。', '请勿重复付款。'],
  },
);

/** Findings whose cause is only in the node's message. */
const EXPLAINED_BY_NODE = ['not_checked', 'not_admitted'];

export interface FindingText {
  translated: string[];
  /** The node's own words, which are English. */
  original: string[];
}

export function findingText({ code, values, unit, message, advice }: Finding): FindingText {
  const original = advice ? [message, advice] : [message];
  const wording = WORDINGS[code];
  if (!wording || (values.amount !== undefined && !unit)) return { translated: [], original };
  const value: Value = (name) => {
    const text = values[name];
    if (text === undefined) return '';
    if (name === 'amount' && unit) return money(text, unit);
    return name === 'count' || name === 'more' ? count(text) : text;
  };
  const [first, second] = wording(value);
  const translated = [values.more ? first + t.more(value('more')) : first, ...(second ? [second] : [])];
  return { translated, original: EXPLAINED_BY_NODE.includes(code) ? original : [] };
}
