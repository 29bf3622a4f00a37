// The sentences for events: what an applied transaction did.
import type { Templates } from './vocabulary.ts';

export const EVENTS: Templates = {
  'hold change=reserved': [
    '{money amount} of {@payer} was reserved for {@payee} as hold {text reference}',
    '{@payer} 已向 {@payee} 预授权 {money amount}，参考号{text reference}',
  ],
  'hold change=increased': [
    '{money amount} was added to hold {text reference} of {@payer}',
    '{@payer} 的预授权{text reference}已追加 {money amount}',
  ],
  'hold change=captured': [
    '{@payee} captured {money amount} of hold {text reference} from {@payer}',
    '{@payee} 已从 {@payer} 的预授权{text reference}中扣款 {money amount}',
  ],
  'hold change=released': [
    'Hold {text reference} of {@payer} was released[, which freed {money amount}]',
    '{@payer} 的预授权{text reference}已撤销[，释放 {money amount}]',
  ],
  'hold change=expired': [
    'Hold {text reference} of {@payer} expired[, which freed {money amount}]',
    '{@payer} 的预授权{text reference}已到期[，释放 {money amount}]',
  ],
  'hold change=fenced': [
    'Hold {text reference} of {@payer} was released before it was reserved, and can no longer be reserved',
    '{@payer} 的预授权{text reference}在发起前已被撤销，不能再发起',
  ],
  payout: ['Payout {id payout} of {@payer}: {state status}', '{@payer} 的批次 {id payout}：{state status}'],
  'payout-line-refused': [
    'A line of payout {id payout} of {@payer} was not paid. {failure failure}',
    '{@payer} 的批次 {id payout} 中有一笔未支付。{failure failure}',
  ],
  'payout-chunk-discarded': [
    'A group of lines of payout {id payout} from {@payer} was discarded without payment',
    '{@payer} 的批量代付 {id payout} 中有一组明细已作废，未支付',
  ],
  'payment-returned': [
    '{@payee} returned {money amount unit} of payment {id payment} to {@payer}',
    '{@payee} 已将交易 {id payment} 中的 {money amount unit} 退回 {@payer}',
  ],
  'payment-recalled': [
    '{@payer} asked {@payee} to return payment {id payment}',
    '{@payer} 已请求 {@payee} 退回交易 {id payment}',
  ],
  'mandate action=granted': [
    '{@payer} granted mandate {text reference} to {@creditor}',
    '{@payer} 已与 {@creditor} 签约代扣协议{text reference}',
  ],
  'mandate action=amended': [
    'The limits of mandate {text reference} of {@payer} were changed',
    '{@payer} 的代扣协议{text reference}已修改限额',
  ],
  'mandate action=announced': [
    '{@creditor} announced a collection[ of {money amount}] from {@payer}[ on {time due}] under mandate ' +
      '{text reference}',
    '{@creditor} 已通知 {@payer}，将[于 {time due} ]按代扣协议{text reference}扣款[ {money amount}]',
  ],
  'mandate action=refused': [
    '{@payer} refused a collection under mandate {text reference}',
    '{@payer} 已拒绝代扣协议{text reference}下的一笔扣款',
  ],
  'mandate action=collected': [
    '{@creditor} collected[ {money amount}] from {@payer} under mandate {text reference}',
    '{@creditor} 已按代扣协议{text reference}向 {@payer} 扣款[ {money amount}]',
  ],
  'mandate action=paused': [
    'Mandate {text reference} of {@payer} was paused',
    '{@payer} 的代扣协议{text reference}已暂停',
  ],
  'mandate action=resumed': [
    'Mandate {text reference} of {@payer} was resumed',
    '{@payer} 的代扣协议{text reference}已恢复',
  ],
  'mandate action=revoked': [
    'Mandate {text reference} of {@payer} was revoked',
    '{@payer} 的代扣协议{text reference}已解约',
  ],
  'mandate action=refunded': [
    '{@payer} was refunded[ {money amount}] under mandate {text reference}',
    '{@payer} 已收到代扣协议{text reference}的退款[ {money amount}]',
  ],
  'mandate action=guaranteed': [
    'The guarantor[ {@payee}] refunded[ {money amount}] to {@payer}, which {@creditor} now owes it',
    '担保方[ {@payee} ]已向 {@payer} 垫付退款[ {money amount}]，应由 {@creditor} 偿还',
  ],
  'standing-order outcome=created': [
    'Standing order {text reference} of {@payer} was set up',
    '{@payer} 的定期转账{text reference}已设置',
  ],
  'standing-order outcome=paid': [
    'Payment[ {count sequence}] of standing order {text reference} of {@payer} was made',
    '{@payer} 的定期转账{text reference}[第 {count sequence} 期]已支付',
  ],
  'standing-order outcome=failed': [
    'Payment[ {count sequence}] of standing order {text reference} of {@payer} was not made[. {failure failure}]',
    '{@payer} 的定期转账{text reference}[第 {count sequence} 期]未支付[。{failure failure}]',
  ],
  'standing-order outcome=ended': [
    'Standing order {text reference} of {@payer} ended',
    '{@payer} 的定期转账{text reference}已结束',
  ],
  'attestation-published': [
    'The value {count value} was attested for {text topic}[ by {by}]',
    '[{by} ]已证明{text topic}的值为 {count value}',
  ],
  'agreement-changed': [
    'Agreement {id agreement}: {state change}[ ({@account})][, clause {count clause}]',
    '协议 {id agreement}[ 第 {count clause} 条]：{state change}[（{@account}）]',
  ],
  'agreement-decided': [
    'Clause {count clause} of agreement {id agreement}: {state decision}[. {failure failure}]',
    '协议 {id agreement} 第 {count clause} 条：{state decision}[。{failure failure}]',
  ],
  'contract-uploaded': ['{by} uploaded the contract code {id module}', '{by} 已上传合约代码 {id module}'],
  'contract-changed': [
    'Contract {id contract}: {state stage}[ ({@account})]',
    '合约 {id contract}：{state stage}[（{@account}）]',
  ],
  'contract-ran error=': [
    'Contract {id contract} ran[ for {@account}][ and reported {logs logs}]',
    '合约 {id contract} 已运行[，调用方 {@account}][，输出 {logs logs}]',
  ],
  'contract-ran': [
    'A run of contract {id contract} failed and changed nothing: {text error}',
    '合约 {id contract} 运行失败，未作任何更改，原始错误{text error}',
  ],
  'settlement-membership is_member=true': [
    '{institution} joined the clearing of {currency}',
    '{institution} 已加入 {currency} 清算',
  ],
  'settlement-membership': ['{institution} left the clearing of {currency}', '{institution} 已退出 {currency} 清算'],
  'settlement-queued': [
    '{debtor} queued {money amount currency} for settlement (obligations: {count count})',
    '{debtor} 的 {count count} 笔款项已排队待清算，合计 {money amount currency}',
  ],
  'settlement-amended priority=': [
    '{creditor} waived {currency} obligation {number} of {debtor}',
    '{creditor} 已豁免 {debtor} 第 {number} 号 {currency} 待清算款项',
  ],
  'settlement-amended': [
    '{currency} obligation {number} of {debtor} now has the priority {count priority}',
    '{debtor} 第 {number} 号 {currency} 待清算款项的优先级已改为 {count priority}',
  ],
  'settlement-closed': ['Settlement cycle {cycle} of {currency} closed', '{currency} 第 {cycle} 场清算已完成'],
  'fx-quoted expires=': [
    '{@provider} withdrew its quote from {from_asset} to {to_asset}',
    '{@provider} 已撤回 {from_asset} 兑 {to_asset} 的报价',
  ],
  'fx-quoted': [
    '{@provider} quoted {from_asset} to {to_asset} until {time expires}',
    '{@provider} 已发布 {from_asset} 兑 {to_asset} 的报价，{time expires} 前有效',
  ],
  'fx-paid': [
    '{@payer} paid {money paid from_asset}, and {@payee} received {money received to_asset}',
    '{@payer} 已支付 {money paid from_asset}，{@payee} 收到 {money received to_asset}',
  ],
  'policy-set': ['{issuer} set the policy of {asset}', '{issuer} 已设置 {asset} 的资产规则'],
  'policy-allowed is_allowed=true': ['{@account} may now receive {asset}', '{@account} 已加入 {asset} 的白名单'],
  'policy-allowed': ['{@account} was removed from the allow-list of {asset}', '{@account} 已移出 {asset} 的白名单'],
  'policy-paused is_paused=true': ['{issuer} paused all transfers of {asset}', '{issuer} 已暂停 {asset} 的所有转账'],
  'policy-paused': ['{issuer} resumed the transfers of {asset}', '{issuer} 已恢复 {asset} 的转账'],
  'policy-clawed-back': [
    'The issuer clawed back {money amount} from {@account}',
    '发行机构已从 {@account} 强制收回 {money amount}',
  ],
  'policy-expired': ['{money amount} of {@account} expired', '{@account} 的 {money amount} 已过期'],
  'distribution-announced': [
    '{@payer} announced a distribution for {asset} with the record date {time record_date}',
    '{@payer} 已公告 {asset} 的派付，登记日 {time record_date}',
  ],
  'distribution-unfunded': [
    '{@payer} lacked the funds for the distribution of {asset} on {time record_date}',
    '{@payer} 资金不足，未能派付 {asset} 登记日为 {time record_date} 的款项',
  ],
  'distribution-unpaid': [
    '{@account} could not be paid {money amount currency} for its {asset}. {failure failure}',
    '未能向 {@account} 派付 {asset} 的 {money amount currency}。{failure failure}',
  ],
  'distribution-paid': [
    '{@payer} paid {money amount currency} to the holders of {asset} (holders: {count holders})[; ' +
      '{positive unpaid currency} could not be paid]',
    '{@payer} 已向 {asset} 的 {count holders} 个持有人派付 {money amount currency}[，另有 ' +
      '{positive unpaid currency} 未能派付]',
  ],
  'distribution-cancelled': ['The remaining distributions of {asset} were cancelled', '{asset} 剩余各期的派付已取消'],
  'kyc-checked': [
    '{@account} has a customer check at level {count level} until {time expires}[, adopted from {@relies_on}]',
    '{@account} 已通过等级 {count level} 的身份核验，{time expires} 前有效[，采信自 {@relies_on}]',
  ],
  'kyc-revoked': ['The customer check of {@account} was revoked', '{@account} 的身份核验已撤销'],
  'kyc-consented expires=': ['{@account} withdrew its consent for {@to}', '{@account} 已撤回对 {@to} 的授权'],
  'kyc-consented': [
    '{@account} consented to share its customer check with {@to} until {time expires}',
    '{@account} 已授权 {@to} 在 {time expires} 前使用其身份核验结果',
  ],
  'sealed-registered': ['{institution} published a sealing key', '{institution} 已发布加密公钥'],
  'campaign-paused': ['{@by} paused the claims of its {asset} gifts', '{@by} 已暂停 {asset} 的领取'],
  'campaign-resumed': ['{@by} resumed the claims of its {asset} gifts', '{@by} 已恢复 {asset} 的领取'],
  'direct-credited code=': ['The line from {@payer} reached {@payee}', '{@payer} 的明细已送达 {@payee}'],
  'direct-credited': [
    'The line from {@payer} to {@payee} failed with the reason code {code}',
    '{@payer} 发往 {@payee} 的明细未成功，原因代码 {code}',
  ],
  'direct-opened': [
    'Deposit {id deposit} of {money amount currency} waits for {@payee} until {time expires}',
    '转入款 {id deposit}（{money amount currency}）等待 {@payee} 在 {time expires} 前处理',
  ],
  'direct-closed code=': ['Deposit {id deposit} was accepted', '转入款 {id deposit} 已接收'],
  'direct-closed': ['Deposit {id deposit} was closed with the code {code}', '转入款 {id deposit} 已关闭，代码 {code}'],
  'direct-delivered': [
    'Delivery {delivery} from {@payer} to {@payee}[: {positive amount currency}]',
    '{@payer} 发往 {@payee} 的第 {delivery} 号来账[：{positive amount currency}]',
  ],
  'interbank-sent': [
    '{channel.from} sent bundle {bundle} of {money total channel.currency} to {channel.to}',
    '{channel.from} 已向 {channel.to} 发送第 {bundle} 号支付包，合计 {money total channel.currency}',
  ],
  'interbank-closed': [
    'Bundle {bundle} from {channel.from} to {channel.to}: {state closing}[, ' +
      '{positive settled channel.currency} accepted][ (rejected lines: {length rejected})][, reason code {code}]',
    '{channel.from} 发往 {channel.to} 的第 {bundle} 号支付包：{state closing}[，接受金额 ' +
      '{positive settled channel.currency}][，{length rejected} 笔被拒][，原因代码 {code}]',
  ],
};
