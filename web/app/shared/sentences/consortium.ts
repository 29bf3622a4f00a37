// The sentences for instructions about governance, validators and settlement between institutions.
import type { Templates } from './vocabulary.ts';

export const CONSORTIUM: Templates = {
  propose: [
    '{by} proposes: {changes changes}[. Reason: {text reason}]',
    '{by} 发起提案：{changes changes}[。理由{text reason}]',
  ],
  'vote approves=true': ['{by} votes for proposal {proposal}', '{by} 对第 {proposal} 号提案投赞成票'],
  vote: ['{by} votes against proposal {proposal}', '{by} 对第 {proposal} 号提案投反对票'],
  'delegate approvals=': [
    '{by} delegates its stake to no candidate from the next epoch',
    '{by} 自下一纪元起不再委托权益',
  ],
  delegate: [
    '{by} delegates its stake to {list approvals} from the next epoch',
    '{by} 自下一纪元起将权益委托给 {list approvals}',
  ],
  'stand candidate=': ['{by} withdraws its candidacy', '{by} 退出验证节点选举'],
  stand: [
    '{by} stands for election with the vote key {id candidate.vote_key}',
    '{by} 参选验证节点，投票公钥 {id candidate.vote_key}',
  ],
  ready: [
    'The node of {by} is ready for the next epoch, with protocol {count protocol}',
    '{by} 的节点已为下一纪元就绪，支持协议版本 {count protocol}',
  ],
  unjail: ['{by} unjails its validator', '{by} 恢复其验证节点的参选资格'],
  accuse: ['Submit evidence that a validator signed conflicting messages', '提交验证节点签署矛盾消息的证据'],
  'standby-set standby=': ['{by} removes its standby node', '{by} 撤销备用节点'],
  'standby-set': ['{by} registers a standby node', '{by} 登记备用节点'],
  'standby-take-over': [
    'The standby node of {by} takes over in epoch {count epoch}',
    '{by} 的备用节点在第 {count epoch} 纪元接管',
  ],
  'settlement-open': [
    'Close a settlement cycle of {currency} every {duration interval}[, counted from {time anchor}]',
    '{currency} 每 {duration interval}清算一场[，自 {time anchor} 起算]',
  ],
  'settlement-join': ['Settle {currency} through {@account}', '以 {@account} 作为清算账户加入 {currency} 清算'],
  'settlement-leave': ['{institution} leaves the clearing of {currency}', '{institution} 退出 {currency} 清算'],
  'settlement-owe': [
    '{debtor} owes {debts obligations currency}',
    '{debtor} 提交待清算款项：{debts obligations currency}',
  ],
  'settlement-reprioritise': [
    'Give {currency} obligation {number} of {debtor} the priority {count priority}',
    '将 {debtor} 第 {number} 号 {currency} 待清算款项的优先级设为 {count priority}',
  ],
  'settlement-waive': [
    '{creditor} waives {currency} obligation {number} of {debtor}',
    '{creditor} 豁免 {debtor} 第 {number} 号 {currency} 待清算款项',
  ],
  'settlement-limit': [
    '{by} grants {counterparty} a credit line of {money credit_line currency}[, and pays it at most ' +
      '{money net_debit currency} net in a cycle]. This replaces both its credit line and its net debit limit',
    '{by} 给予 {counterparty} 授信额度 {money credit_line currency}[，每场对其净付款不超过 ' +
      '{money net_debit currency}]。原有的授信额度和净借记限额同时失效',
  ],
  'settlement-credit-line': [
    '{by} grants {counterparty} a credit line of {money amount currency}',
    '{by} 给予 {counterparty} 授信额度 {money amount currency}',
  ],
  'settlement-close': ['Close settlement cycle {cycle} of {currency}', '完成 {currency} 第 {cycle} 场清算'],
  'settlement-close-out': [
    '{by} closes out its {currency} obligations with the defaulter {defaulter}',
    '{by} 对违约方 {defaulter} 的 {currency} 待清算款项进行终止净额结算',
  ],
  'settlement-voucher is_cleared=true': [
    '{by} pays for redemptions of {voucher} at other institutions through the clearing of {currency}',
    '{by} 通过 {currency} 清算支付 {voucher} 的跨行核销款',
  ],
  'settlement-voucher': [
    '{by} stops paying for redemptions of {voucher} through the clearing of {currency}',
    '{by} 不再通过 {currency} 清算支付 {voucher} 的跨行核销款',
  ],
  'settlement-tariff': [
    '{money tariff.takes from_asset} convert to {money tariff.gives to_asset}, for which the first issuer owes ' +
      'the second {money tariff.price currency}',
    '每 {money tariff.takes from_asset} 可兑换 {money tariff.gives to_asset}，前者的发行机构应付后者 ' +
      '{money tariff.price currency}',
  ],
  'settlement-propose-tariff tariff=': [
    '{by} withdraws or declines the proposed tariff from {from_asset} to {to_asset}',
    '{by} 撤回或拒绝 {from_asset} 到 {to_asset} 的兑换提议',
  ],
  'settlement-propose-tariff': [
    '{by} proposes that {money tariff.takes from_asset} convert to {money tariff.gives to_asset}, for which the ' +
      'first issuer owes the second {money tariff.price currency}',
    '{by} 提议：每 {money tariff.takes from_asset} 可兑换 {money tariff.gives to_asset}，前者的发行机构应付后者 ' +
      '{money tariff.price currency}',
  ],
  'settlement-accept-tariff': [
    '{by} accepts that {money tariff.takes from_asset} convert to {money tariff.gives to_asset}, for which the ' +
      'first issuer owes the second {money tariff.price currency}',
    '{by} 接受：每 {money tariff.takes from_asset} 可兑换 {money tariff.gives to_asset}，前者的发行机构应付后者 ' +
      '{money tariff.price currency}',
  ],
  'settlement-end-tariff': [
    '{by} ends the tariff from {from_asset} to {to_asset}',
    '{by} 终止 {from_asset} 到 {to_asset} 的兑换',
  ],
  'settlement-convert': [
    '{@account} converts {money amount from_asset} to at least {money receive to_asset}',
    '{@account} 将 {money amount from_asset} 兑换为至少 {money receive to_asset}',
  ],
  'directory-publish': [
    '{institution} publishes its entry in the bank directory',
    '{institution} 发布其在银行目录中的信息',
  ],
  'directory-announce': [
    'The gateway of {institution} announces line version {line_version}',
    '{institution} 的网关登记支付明细格式版本 {line_version}',
  ],
  'directory-adopt': ['This ledger becomes the private ledger of {institution}', '本账本设为 {institution} 的私有账本'],
  'directory-open-proxy': ['Open the proxy account {@account}', '开立代理账户 {@account}'],
  'direct-credit subject=recall': [
    '{@payer} asks {@payee} to give a customer’s payment back',
    '{@payer} 请求 {@payee} 退回客户的付款',
  ],
  'direct-credit subject=refusal': [
    '{@payer} declines a request of {@payee} for a customer[ with the reason code {code}]',
    '{@payer} 代客户拒绝 {@payee} 的请求[，原因代码 {code}]',
  ],
  'direct-credit': [
    '{@payer} sends {money amount currency} to {@payee} for a customer',
    '{@payer} 代客户向 {@payee} 转出 {money amount currency}',
  ],
  'direct-deposit': [
    'The payment from {@payer} to {@payee} is for a customer whose account is sealed',
    '{@payer} 付给 {@payee} 的款项转交其客户，账号已加密',
  ],
  'direct-message': [
    '{@payer} sends a sealed enquiry or collection to {@payee}',
    '{@payer} 向 {@payee} 发送加密的查询或扣款请求',
  ],
  'direct-claim': ['A share of a gift goes to {@payee} for a customer', '一份红包经 {@payee} 转交其客户'],
  'direct-accept': ['The bank accepts deposit {id deposit}', '银行接收转入款 {id deposit}'],
  'direct-reject': [
    'The bank closes deposit {id deposit} with the code {code}',
    '银行关闭转入款 {id deposit}，代码 {code}',
  ],
  'direct-expire': ['Send the expired deposit {id deposit} back', '退回到期的转入款 {id deposit}'],
  'direct-refuse': [
    '{@by} declines the recall of payment {id credit} with the reason code {code}',
    '{@by} 拒绝退回付款 {id credit}，原因代码 {code}',
  ],
  'notice-pull-code': [
    '{@from} asks for {money amount} with the payment code of {@to}',
    '{@from} 凭 {@to} 的付款码请求扣款 {money amount}',
  ],
  'notice-pull-mandate': [
    '{@from} asks for {money amount} under a mandate of {@to}',
    '{@from} 凭 {@to} 的授权请求扣款 {money amount}',
  ],
  'notice-refuse': [
    '{@from} declines a request of {@to} with the reason code {code}',
    '{@from} 拒绝 {@to} 的请求，原因代码 {code}',
  ],
  'interbank-send': [
    '{channel.from} sends bundle {sequence} of {money total channel.currency} to {channel.to}, settled {word mode}',
    '{channel.from} 向 {channel.to} 发送第 {sequence} 号支付包，合计 {money total channel.currency}，' +
      '{word mode}结算',
  ],
  'interbank-accept': [
    '{channel.to} accepts {channel.currency} bundle {sequence} from {channel.from}[ (rejected lines: ' +
      '{length rejected})]',
    '{channel.to} 接受 {channel.from} 的第 {sequence} 号 {channel.currency} 支付包[，其中 {length rejected} 笔被拒]',
  ],
  'interbank-reject': [
    '{channel.to} rejects {channel.currency} bundle {sequence} from {channel.from} with the reason code {code}',
    '{channel.to} 拒绝 {channel.from} 的第 {sequence} 号 {channel.currency} 支付包，原因代码 {code}',
  ],
  'interbank-expire': [
    'Close the expired {channel.currency} bundle {sequence} from {channel.from} to {channel.to}',
    '关闭 {channel.from} 发往 {channel.to} 的第 {sequence} 号 {channel.currency} 到期支付包',
  ],
};
