// The sentences for instructions about gifts, vouchers, the market, agreements and contracts.
import type { Templates } from './vocabulary.ts';

export const COMMERCE: Templates = {
  'gift-create': [
    '{@from} gives {money amount} through a link[ (shares: {count shares})] until ' +
      '{time time_until}[{if is_random}, in random amounts][: {text note}]',
    '{@from} 通过链接送出 {money amount}[，共 {count shares} 份][{if is_random}，拼手气]，{time time_until} ' +
      '前可领[，留言{text note}]',
  ],
  'gift-claim to=': [
    'Claim a share of gift {id gift} into a new account[ at {institution}]',
    '领取红包或赠礼 {id gift}，存入[在 {institution} ]新开的账户',
  ],
  'gift-claim': ['Claim a share of gift {id gift} into {@to}', '领取红包或赠礼 {id gift}，存入 {@to}'],
  'gift-return': ['Return the unclaimed rest of gift {id gift}', '退回红包或赠礼 {id gift} 中未领取的部分'],
  sponsor: [
    '{by} lets gift claims open new accounts (limit: {count count})',
    '{by} 将领取红包时可新开的账户数设为 {count count}',
  ],
  'campaign-pause': ['{@by} pauses the claims of its {asset} gifts', '{@by} 暂停 {asset} 的领取'],
  'campaign-resume': ['{@by} resumes the claims of its {asset} gifts', '{@by} 恢复 {asset} 的领取'],
  'voucher-terms terms.basis_points= terms.worth=': [
    'Each {asset} pays its stored balance in {terms.currency} until {time terms.until}, funded by {@terms.fund}',
    '{asset} 按卡内余额抵扣 {terms.currency}，{time terms.until} 前有效，由 {@terms.fund} 出资',
  ],
  'voucher-terms terms.basis_points=': [
    'Each {asset} is worth {money terms.worth terms.currency}[ on a bill of at least ' +
      '{positive terms.spend_min terms.currency}] until {time terms.until}, funded by {@terms.fund}',
    '每张 {asset} [满 {positive terms.spend_min terms.currency} ]可抵 {money terms.worth terms.currency}，' +
      '{time terms.until} 前有效，由 {@terms.fund} 出资',
  ],
  'voucher-terms': [
    'Each {asset} takes {percent terms.basis_points} off a bill[, at most {money terms.worth terms.currency}], ' +
      'until {time terms.until}, funded by {@terms.fund}',
    '每张 {asset} 可减免消费金额的 {percent terms.basis_points}[，至多 {money terms.worth terms.currency}]，' +
      '{time terms.until} 前有效，由 {@terms.fund} 出资',
  ],
  'voucher-show': [
    '{@from} presents a {asset} voucher[ for {money amount}] until {time time_until}',
    '{@from} 出示 {asset} 的券码[（{money amount}）]，{time time_until} 前有效',
  ],
  'voucher-accept': [
    '{@by} redeems voucher code {id code} on a bill of {money amount unit}[, sale {text sale}]',
    '{@by} 核销券码 {id code}，消费金额 {money amount unit}[，销售单号{text sale}]',
  ],
  'voucher-reverse': ['Reverse the redemption of voucher code {id code}', '撤销券码 {id code} 的核销'],
  'voucher-withdraw': ['Withdraw voucher code {id code}', '收回券码 {id code}'],
  'card-issue': [
    '{@from} issues gift card {id card} with {money amount}[, sale {text sale}]',
    '{@from} 发行礼品卡 {id card}，面值 {money amount}[，销售单号{text sale}]',
  ],
  'card-pay': [
    'Gift card {id card} pays {money amount unit} to {@by}[, sale {text sale}]',
    '礼品卡 {id card} 向 {@by} 支付 {money amount unit}[，销售单号{text sale}]',
  ],
  'card-refund': [
    'Refund {money amount unit} of gift card payment {id code}',
    '退还礼品卡消费 {id code} 中的 {money amount unit}',
  ],
  'card-cancel': [
    'Cancel gift card {id card}, which has {money left unit} left',
    '作废礼品卡 {id card}，余额 {money left unit}',
  ],
  'card-reissue': [
    'Move {money left unit} from gift card {id card} to its replacement {id replacement}',
    '将礼品卡 {id card} 的余额 {money left unit} 转入新卡 {id replacement}',
  ],
  'card-convert': [
    'Turn gift {id card} of {money amount} from {@from} into a gift card',
    '将 {@from} 的赠礼 {id card}（{money amount}）转为礼品卡',
  ],
  'offer-create': [
    '{@from} offers {legs give} for {legs want}[ to {@to}] until {time time_until}[: {text note}]',
    '{@from} 挂单以 {legs give} 换取 {legs want}[，仅限 {@to}]，{time time_until} 截止[，备注{text note}]',
  ],
  'offer-take amount=': ['{@by} takes offer {id offer}', '{@by} 接受挂单 {id offer}'],
  'offer-take': [
    '{@by} pays up to {money amount unit} for part of offer {id offer}',
    '{@by} 以至多 {money amount unit} 接受挂单 {id offer} 的一部分',
  ],
  'offer-return': ['Return the untaken rest of offer {id offer}', '撤回挂单 {id offer} 中未成交的部分'],
  'auction-create': [
    '{@from} auctions {legs give} for at least {legs want} until {time time_until}[{if reveal_until}, with ' +
      'sealed bids][{if start}, at a falling price]',
    '{@from} 拍卖 {legs give}，底价 {legs want}，{time time_until} 截止[{if reveal_until}，' +
      '密封竞价][{if start}，降价拍]',
  ],
  'auction-bid': [
    '{@by} bids {money amount unit} in auction {id auction}',
    '{@by} 在拍卖 {id auction} 中出价 {money amount unit}',
  ],
  'auction-seal': ['{@by} places a sealed bid in auction {id auction}', '{@by} 在拍卖 {id auction} 中密封出价'],
  'auction-reveal': [
    '{@by} reveals a bid of {money amount unit} in auction {id auction}',
    '{@by} 在拍卖 {id auction} 中揭示出价 {money amount unit}',
  ],
  'auction-settle': ['Settle auction {id auction}', '结算拍卖 {id auction}'],
  'agreement-sign': [
    '{@party} signs the agreement[ {text terms.title}] between {accounts terms.parties}',
    '{@party} 签署协议[{text terms.title}]，签约方为 {accounts terms.parties}',
  ],
  'agreement-withdraw': [
    '{@party} withdraws the draft of agreement {id agreement}, or its consent to end it',
    '{@party} 撤销协议 {id agreement} 的草案，或撤回终止协议的同意',
  ],
  'agreement-approve': [
    '{@by} approves clause {count clause} of agreement {id agreement}',
    '{@by} 确认协议 {id agreement} 的第 {count clause} 条',
  ],
  'agreement-reveal': ['Reveal a secret of agreement {id agreement}', '公开协议 {id agreement} 的口令'],
  'agreement-divide': [
    'The arbiter {@by} awards {percent basis_points} of clause {count clause} of agreement {id agreement}',
    '仲裁方 {@by} 裁定协议 {id agreement} 第 {count clause} 条按 {percent basis_points} 履行',
  ],
  'agreement-cancel': ['{@by} agrees to end agreement {id agreement}', '{@by} 同意终止协议 {id agreement}'],
  'agreement-run': [
    'Decide the clauses of agreement {id agreement} that are due',
    '执行协议 {id agreement} 中已到期的条款',
  ],
  'agreement-refund': [
    '{@by} gives up the open payments of agreement {id agreement}, which return to their payers',
    '{@by} 放弃协议 {id agreement} 中尚未支付的款项，资金原路退回',
  ],
  'attestation-publish': [
    '{by} attests the value {count value} for {text topic}',
    '{by} 证明{text topic}的值为 {count value}',
  ],
  'contract-upload': ['{by} uploads contract code of {bytes code} bytes', '{by} 上传合约代码，共 {bytes code} 字节'],
  'contract-sign': [
    '{@party} signs the contract[ {text terms.title}] between {accounts terms.parties}, which runs until ' +
      '{time terms.until}',
    '{@party} 签署合约[{text terms.title}]，签约方为 {accounts terms.parties}，{time terms.until} 到期',
  ],
  'contract-withdraw': [
    '{@party} withdraws the draft of contract {id contract}, or its consent to end it',
    '{@party} 撤销合约 {id contract} 的草案，或撤回终止合约的同意',
  ],
  'contract-call': [
    '{@call.by} calls {text call.method} of contract {id contract}[ for {@call.subject}][, and deposits ' +
      '{money call.deposit.amount call.deposit.asset}, which the contract can pay to any of its parties]',
    '{@call.by} [为 {@call.subject} ]调用合约 {id contract} 的{text call.method}[，并存入 ' +
      '{money call.deposit.amount call.deposit.asset}，合约可将其付给任一签约方]',
  ],
  'contract-cancel': ['{@party} agrees to end contract {id contract}', '{@party} 同意终止合约 {id contract}'],
  'contract-stop': ['{by} stops contract {id contract}', '{by} 停止合约 {id contract}'],
  'contract-run': ['Run contract {id contract}', '运行合约 {id contract}'],
  'record-put': [
    '{@by} notarizes document {id document}[ under {text topic}][, in place of {id supersedes}]',
    '{@by} 为文件 {id document} 存证[，主题{text topic}][，取代 {id supersedes}]',
  ],
  'record-batch': [
    '{@by} notarizes a batch of documents with the root {id document} (documents: {count count})[ under ' +
      '{text topic}]',
    '{@by} 为 {count count} 份文件批量存证，根哈希 {id document}[，主题{text topic}]',
  ],
};
