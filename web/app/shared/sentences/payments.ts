// The sentences for instructions that pay, reserve or collect money.
import type { Templates } from './vocabulary.ts';

export const PAYMENTS: Templates = {
  'transfer amount= keep=': [
    'Pay all available {asset}[, at least {money amount_min}][, at most {money amount_max}] from {@from} to ' +
      '{@to}[, order {text order}][ of run {text run}][: {text remittance}]',
    '{@from} 向 {@to} 支付全部可用的 {asset}[，至少 {money amount_min}][，至多 {money amount_max}][，' +
      '订单号{text order}][，批次{text run}][，附言{text remittance}]',
  ],
  'transfer amount=': [
    'Pay all available {asset} except {money keep}[, at least {money amount_min}][, at most ' +
      '{money amount_max}] from {@from} to {@to}[, order {text order}][ of run {text run}][: {text remittance}]',
    '{@from} 保留 {money keep}，将其余可用的 {asset} 付给 {@to}[，至少 {money amount_min}][，至多 ' +
      '{money amount_max}][，订单号{text order}][，批次{text run}][，附言{text remittance}]',
  ],
  transfer: [
    'Pay {money amount} from {@from} to {@to}[, order {text order}][ of run {text run}][: {text remittance}]',
    '{@from} 向 {@to} 支付 {money amount}[，订单号{text order}][，批次{text run}][，附言{text remittance}]',
  ],
  split: [
    'Split {money amount} from {@from}: {shares parts asset}',
    '{@from} 分账 {money amount}：{shares parts asset}',
  ],
  refund: [
    'Refund {money amount unit} of payment {id payment}[: {text reason}]',
    '对交易 {id payment} 退款 {money amount unit}[，原因{text reason}]',
  ],
  'require requirement=balance-at-least': [
    'Only if {@account} has at least {money amount} available',
    '前提：{@account} 的可用余额不少于 {money amount}',
  ],
  'require requirement=balance-at-most': [
    'Only if {@account} has at most {money amount} available',
    '前提：{@account} 的可用余额不超过 {money amount}',
  ],
  'require requirement=account-active': [
    'Only if {@account} is open and not frozen',
    '前提：{@account} 未销户且未冻结',
  ],
  'require requirement=supply-is': [
    'Only if the supply is exactly {money amount}',
    '前提：发行量恰好为 {money amount}',
  ],
  require: [
    'Only valid[ from {time time_from}][ until {time time_until}]',
    '仅在指定时间内有效[，自 {time time_from} 起][，至 {time time_until} 止]',
  ],
  'idempotency-key key=<repeated-identity>': [
    '{@by} pays this invoice or period AGAIN, after an earlier payment of it',
    '{@by} 此前已支付过该发票或该期款项，本次【再次支付】',
  ],
  'idempotency-key key=<identity>': [
    '{@by} pays this invoice or period only once',
    '{@by} 对该发票或该期款项只支付一次',
  ],
  'idempotency-key': [
    'Apply at most once under the key {text key} of {@by}',
    '凭 {@by} 的幂等键{text key}至多执行一次',
  ],
  'idempotency-dated-key': [
    'Apply at most once under the key {text key} of {@by}, dated {date}',
    '凭 {@by} 的幂等键{text key}（日期 {date}）至多执行一次',
  ],
  'request-create': [
    '{@to} requests a payment in {asset}[ of {money amount}][ from {@from}] until {time time_until}[: {text note}]',
    '{@to} [向 {@from} ]发起 {asset} 收款[，金额 {money amount}]，{time time_until} 前有效[，备注{text note}]',
  ],
  'request-pay': [
    '{@by} pays {money amount unit} for request {id request}',
    '{@by} 为收款单 {id request} 支付 {money amount unit}',
  ],
  'request-cancel': ['Cancel request {id request}', '取消收款单 {id request}'],
  'checkout-offer': [
    '{@payee} makes that request a checkout[ for a hold of {duration hold_for}]' +
      '[ for a direct debit {word mandate_period}][, leading back to {text return_url}]',
    '{@payee} 将该收款单设为在线收款[，预授权 {duration hold_for}][，{word mandate_period}自动扣款][，完成后返回{text return_url}]',
  ],
  'checkout-subscription': [
    '{@payee} makes that request a checkout for a direct debit {word period}, with periods that begin at midnight ' +
      '{offset utc_offset}[{if arrears}, and late collection of a missed amount (periods: at most {count arrears})]' +
      '[, leading back to {text return_url}]',
    '{@payee} 将该收款单设为订阅，{word period}自动扣款，每期自 {offset utc_offset} 零点起算' +
      '[{if arrears}，未扣的金额可在其后 {count arrears} 期内补扣][，完成后返回{text return_url}]',
  ],
  'checkout-with-vouchers': [
    '{@payee} makes that request a checkout that also accepts vouchers and gift cards[, leading back to {text return_url}]',
    '{@payee} 将该收款单设为在线收款，可用卡券和礼品卡抵扣[，完成后返回{text return_url}]',
  ],
  'checkout-accept': ['{@by} accepts checkout {id request}', '{@by} 接受收款单 {id request}'],
  'payment-return-send': [
    '{@original.payee} returns {money amount original.asset} of payment {id original.payment} to ' +
      '{@original.payer}[: {text reason}]',
    '{@original.payee} 将交易 {id original.payment} 中的 {money amount original.asset} 退回 {@original.payer}[，' +
      '原因{text reason}]',
  ],
  'payment-return-part': [
    '{@original.payee} returns {money amount original.asset} of its part of payment {id original.payment} to ' +
      '{@original.payer}[: {text reason}]',
    '{@original.payee} 从交易 {id original.payment} 的所得中退回 {money amount original.asset} 给 ' +
      '{@original.payer}[，原因{text reason}]',
  ],
  'payment-return-recall': [
    '{@original.payer} asks {@original.payee} to return the payment of ' +
      '{money original.amount original.asset}[: {text reason}]',
    '{@original.payer} 请求 {@original.payee} 退回 {money original.amount original.asset}[，原因{text reason}]',
  ],
  'hold-reserve': [
    'Reserve {money amount} of {@payer} for {@payee} as hold {text reference} until {time expires}[: ' +
      '{text remittance}]',
    '{@payer} 向 {@payee} 预授权 {money amount}，参考号{text reference}，{time expires} 到期[，' +
      '附言{text remittance}]',
  ],
  'hold-increase': [
    'Raise hold {text reference} of {@payer} for {@payee} to {money total unit}',
    '将 {@payer} 给 {@payee} 的预授权{text reference}追加至 {money total unit}',
  ],
  'hold-capture': [
    '{@payee} captures {money amount unit} of hold {text reference} from {@payer}[{if is_final}, and releases ' +
      'the rest]',
    '{@payee} 从 {@payer} 的预授权{text reference}中扣款 {money amount unit}[{if is_final}，并释放余款]',
  ],
  'hold-defer': [
    '{@payee} captures {money amount unit} of hold {text reference} from {@payer} when the asset’s pause ends',
    '资产恢复转账后，{@payee} 从 {@payer} 的预授权{text reference}中扣款 {money amount unit}',
  ],
  'hold-release by=payer': [
    '{@payer} releases its hold {text reference} for {@payee}',
    '{@payer} 撤销给 {@payee} 的预授权{text reference}',
  ],
  'hold-release': [
    '{@payee} releases hold {text reference} back to {@payer}',
    '{@payee} 撤销预授权{text reference}，资金退回 {@payer}',
  ],
  'hold-expire': [
    'End the expired hold {text reference} of {@payer} for {@payee}, and make its deferred capture if it has one',
    '结束 {@payer} 给 {@payee} 的到期预授权{text reference}，如有延后的扣款则一并完成',
  ],
  'mandate-grant': [
    '{@payer} lets {@creditor} collect up to {money limits.each terms.asset} at a time under mandate ' +
      '{text reference}[, until {time terms.until}][, for {text terms.purpose}]',
    '{@payer} 签约代扣协议{text reference}，允许 {@creditor} 每笔至多扣款 {money limits.each terms.asset}[，' +
      '{time terms.until} 到期][，用途：{text terms.purpose}]',
  ],
  'mandate-amend': [
    '{@creditor} may now collect up to {money limits.each unit} at a time from {@payer} under mandate ' +
      '{text reference}',
    '修改代扣协议{text reference}：{@creditor} 每笔至多可向 {@payer} 扣款 {money limits.each unit}',
  ],
  'mandate-announce': [
    '{@creditor} announces that it will collect {money amount unit} from {@payer} on {time due} under mandate ' +
      '{text reference}',
    '{@creditor} 通知 {@payer}：将于 {time due} 按代扣协议{text reference}扣款 {money amount unit}',
  ],
  'mandate-refuse': [
    '{@payer} refuses collection {text order} by {@creditor} under mandate {text reference}',
    '{@payer} 拒绝 {@creditor} 按代扣协议{text reference}发起的扣款{text order}',
  ],
  'mandate-collect': [
    '{@creditor} collects {money amount} from {@payer} into {@payee} under mandate {text reference}',
    '{@creditor} 按代扣协议{text reference}向 {@payer} 扣款 {money amount}，转入 {@payee}',
  ],
  'mandate-pause': [
    '{@payer} pauses mandate {text reference} of {@creditor}',
    '{@payer} 暂停与 {@creditor} 的代扣协议{text reference}',
  ],
  'mandate-resume': [
    '{@payer} resumes mandate {text reference} of {@creditor}',
    '{@payer} 恢复与 {@creditor} 的代扣协议{text reference}',
  ],
  'mandate-revoke': [
    '{@payer} revokes mandate {text reference} of {@creditor}',
    '{@payer} 解除与 {@creditor} 的代扣协议{text reference}',
  ],
  'mandate-surrender': [
    '{@creditor} gives up mandate {text reference} from {@payer}',
    '{@creditor} 放弃与 {@payer} 的代扣协议{text reference}',
  ],
  'mandate-refund': [
    '{@payer} takes back collection {id payment} under mandate {text reference} of {@creditor}',
    '{@payer} 追回 {@creditor} 按代扣协议{text reference}所扣的款项 {id payment}',
  ],
  'mandate-ceiling amount=': [
    'Remove the {asset} ceiling on the direct debits of {@account}',
    '取消 {@account} 的 {asset} 代扣总限额',
  ],
  'mandate-ceiling': [
    'Limit all direct debits of {@account} to {money amount} {word period}',
    '{@account} 的所有代扣{word period}合计不超过 {money amount}',
  ],
  'mandate-guarantee amount=0': [
    '{@account} stops guaranteeing the {asset} direct debit refunds of {@creditor}',
    '{@account} 不再为 {@creditor} 的 {asset} 代扣退款担保',
  ],
  'mandate-guarantee': [
    '{@account} guarantees the direct debit refunds of {@creditor} up to {money amount}',
    '{@account} 为 {@creditor} 的代扣退款担保，上限 {money amount}',
  ],
  'authority-suspend': [
    '{@account} suspends all its mandates, standing orders and ordinary quotes until it confirms each',
    '{@account} 暂停全部代扣协议、定期转账和普通报价，逐一确认后恢复',
  ],
  'standing-order-create': [
    'Pay {money terms.amount terms.asset} from {@payer} to {@terms.payee} {word terms.period} from ' +
      '{time terms.first}[, {count terms.count} times], as standing order {text reference}',
    '设置定期转账{text reference}：自 {time terms.first} 起，{@payer} {word terms.period}向 {@terms.payee} ' +
      '支付 {money terms.amount terms.asset}[，共 {count terms.count} 次]',
  ],
  'standing-order-cancel': [
    'Cancel standing order {text reference} of {@payer}',
    '取消 {@payer} 的定期转账{text reference}',
  ],
  'standing-order-resume': [
    'Resume standing order {text reference} of {@payer}',
    '恢复 {@payer} 的定期转账{text reference}',
  ],
  'standing-order-run': [
    'Pay {money terms.amount terms.asset} from {@payer} to {@terms.payee}, payment {count sequence} of ' +
      'standing order {text reference}',
    '定期转账{text reference}第 {count sequence} 期：{@payer} 向 {@terms.payee} 支付 ' +
      '{money terms.amount terms.asset}',
  ],
  'payment-order-create-dated': [
    'Pay {money terms.amount terms.asset} from {@payer} to {@terms.payee} on each of these dates: {times dates}',
    '{@payer} 预约在以下每个时间向 {@terms.payee} 支付 {money terms.amount terms.asset}：{times dates}',
  ],
  'payout-open': [
    '{@payer} authorises run {text run} with a total of {legs totals} (lines: {count count}) until ' +
      '{time until}[{if all_or_nothing}, all or nothing]',
    '{@payer} 授权批次{text run}：共 {count count} 笔，合计 {legs totals}，{time until} ' +
      '前有效[{if all_or_nothing}，全部成功才付款]',
  ],
  'payout-chunk step=pay': [
    'Run a group of lines of payout {id payout} of {@payer}',
    '执行 {@payer} 的批次 {id payout} 中的一组明细',
  ],
  'payout-chunk step=stage': [
    'Check a group of lines of payout {id payout} from {@payer}, without paying yet',
    '校验 {@payer} 的批量代付 {id payout} 中的一组明细，暂不付款',
  ],
  'payout-chunk': [
    'Pay a checked group of lines of payout {id payout} from {@payer}, or discard it if the payout has ended',
    '支付 {@payer} 的批量代付 {id payout} 中已校验的一组明细；代付已取消或过期则作废',
  ],
  'payout-identified-chunk step=pay': [
    'Run a group of lines of payout {id payout} of {@payer}, each for a named invoice or period',
    '执行 {@payer} 的批次 {id payout} 中的一组明细，每笔均注明发票或期间',
  ],
  'payout-identified-chunk step=stage': [
    'Check a group of lines of payout {id payout} from {@payer}, each for a named invoice or period, without paying yet',
    '校验 {@payer} 的批量代付 {id payout} 中的一组明细，每笔均注明发票或期间，暂不付款',
  ],
  'payout-identified-chunk': [
    'Pay a checked group of lines of payout {id payout} from {@payer}, each for a named invoice or period, or ' +
      'discard it if the payout has ended',
    '支付 {@payer} 的批量代付 {id payout} 中已校验的一组明细，每笔均注明发票或期间；代付已取消或过期则作废',
  ],
  'payout-line': [
    'Pay {money amount} from {@payer} to {@payee}, order {text order} of run {text run}[: {text remittance}]',
    '{@payer} 向 {@payee} 支付 {money amount}，订单号{text order}，批次{text run}[，附言{text remittance}]',
  ],
  'payout-cancel': [
    'Cancel the unpaid lines of payout {id payout} of {@payer}',
    '取消 {@payer} 的批次 {id payout} 中尚未支付的明细',
  ],
  'payout-prepare': [
    'Prepare payment file {text header.run} of {@header.payer} for approval, with a total of ' +
      '{legs header.totals} (lines: {count header.count})',
    '提交 {@header.payer} 的付款文件{text header.run}待审批：共 {count header.count} 笔，合计 {legs header.totals}',
  ],
  'payout-store': [
    'Store lines of payment file {id payout} of {@payer} (lines: {length lines})',
    '保存 {@payer} 的付款文件 {id payout} 中的 {length lines} 笔明细',
  ],
  'payout-identified-store': [
    'Store lines of payment file {id payout} of {@payer}, each for a named invoice or period (lines: {length lines})',
    '保存 {@payer} 的付款文件 {id payout} 中的 {length lines} 笔明细，每笔均注明发票或期间',
  ],
  'payout-release': [
    '{@payer} authorises payment file {text header.run} with a total of {legs header.totals} (lines: ' +
      '{count header.count})[, to be paid from {time header.from}]',
    '{@payer} 批准付款文件{text header.run}：共 {count header.count} 笔，合计 {legs header.totals}[，自 ' +
      '{time header.from} 起支付]',
  ],
  'payout-open-debits': [
    '{@header.payer} authorises run {text header.run} to collect a total of {legs header.totals} (direct debits: ' +
      '{count header.count}) until {time header.until}',
    '{@header.payer} 授权代扣批次{text header.run}：共 {count header.count} 笔，应收 {legs header.totals}，' +
      '{time header.until} 前有效',
  ],
  'payout-prepare-debits': [
    'Prepare direct debit file {text header.run} of {@header.payer} for approval, to collect a total of ' +
      '{legs header.totals} (lines: {count header.count})',
    '提交 {@header.payer} 的代扣文件{text header.run}待审批：共 {count header.count} 笔，应收 {legs header.totals}',
  ],
  'payout-store-debits': [
    'Store lines of direct debit file {id payout} of {@creditor} (lines: {length lines})',
    '保存 {@creditor} 的代扣文件 {id payout} 中的 {length lines} 笔明细',
  ],
  'payout-release-debits': [
    '{@creditor} authorises direct debit file {text header.run} with a total of {legs header.totals} (lines: ' +
      '{count header.count})[, to be collected from {time header.from}]',
    '{@creditor} 批准代扣文件{text header.run}：共 {count header.count} 笔，应收 {legs header.totals}[，自 ' +
      '{time header.from} 起扣款]',
  ],
  'payout-debit': [
    '{@creditor} collects {money amount} from {@payer} into {@payee} under mandate {text reference}',
    '{@creditor} 按代扣协议{text reference}向 {@payer} 扣款 {money amount}，转入 {@payee}',
  ],
  'approvals-submit': [
    'Ask the signers of {@terms.owner} to approve request {text terms.reference} by {time terms.expires}[: ' +
      '{text terms.note}]',
    '提交申请{text terms.reference}，请 {@terms.owner} 的签字人在 {time terms.expires} 前审批[，' +
      '备注{text terms.note}]',
  ],
  'approvals-approve': [
    'Approve request {text terms.reference} of {@terms.owner}[: {text terms.note}]',
    '批准 {@terms.owner} 的申请{text terms.reference}[，备注{text terms.note}]',
  ],
  'approvals-reject': ['Reject request {text reference} of {@owner}', '驳回 {@owner} 的申请{text reference}'],
  'approvals-execute': [
    'Execute the approved request {text reference} of {@owner}',
    '执行 {@owner} 已获批准的申请{text reference}',
  ],
  'fx-pay is_receive_exact=true': [
    '{@from} pays at most {money pay}, and {@to} receives {money receive unit} after conversion',
    '{@from} 至多支付 {money pay}，换汇后 {@to} 收到 {money receive unit}',
  ],
  'fx-pay': [
    '{@from} pays {money pay}, and {@to} receives at least {money receive unit} after conversion',
    '{@from} 支付 {money pay}，换汇后 {@to} 至少收到 {money receive unit}',
  ],
  'fx-quote': [
    '{@provider} quotes {money quote.gives to_asset} for {money quote.takes from_asset} after fees, up to ' +
      '{money quote.limit to_asset}, until {time quote.expires}',
    '{@provider} 报价：扣除手续费后每 {money quote.takes from_asset} 兑 {money quote.gives to_asset}，上限 ' +
      '{money quote.limit to_asset}，{time quote.expires} 前有效',
  ],
  'fx-withdraw': [
    '{@provider} withdraws its quote from {from_asset} to {to_asset}',
    '{@provider} 撤回 {from_asset} 兑 {to_asset} 的报价',
  ],
  'firm-quote-publish': [
    '{@provider} reserves {money quote.limit to_asset} for a firm quote of {money quote.gives to_asset} for ' +
      '{money quote.takes from_asset} after fees, until {time quote.expires}',
    '{@provider} 预留 {money quote.limit to_asset} 作确定报价：扣除手续费后每 {money quote.takes from_asset} ' +
      '兑 {money quote.gives to_asset}，{time quote.expires} 前有效',
  ],
  'firm-quote-expire': [
    'Release the expired firm quote of {@provider} from {from_asset} to {to_asset}',
    '{@provider} 的 {from_asset} 兑 {to_asset} 确定报价到期，释放预留资金',
  ],
  'sealed-attach': [
    'Attach details to the payment from {@payer} to {@payee}',
    '为 {@payer} 付给 {@payee} 的款项附加信息',
  ],
};
