// The sentences for instructions about accounts, keys and assets.
import type { Templates } from './vocabulary.ts';

export const ADMINISTRATION: Templates = {
  'account-open': [
    'Open account {@account}[ named {text label}] for {keys keys}[, threshold {count threshold}]',
    '开立账户 {@account}[，户名{text label}]，公钥 {keys keys}[，签名门限 {count threshold}]',
  ],
  'account-set-keys': [
    'Replace the keys of {@account} with {keys keys}[, threshold {count threshold}]',
    '将 {@account} 的公钥更换为 {keys keys}[，签名门限 {count threshold}]',
  ],
  'account-freeze': [
    'Freeze {@account}, blocking {word grade}[: {text reason}]',
    '冻结 {@account}，禁止{word grade}[，原因{text reason}]',
  ],
  'account-unfreeze': ['Unfreeze {@account}', '解冻 {@account}'],
  'account-close': ['Close {@account}', '注销账户 {@account}'],
  'account-label label=': ['Remove the name of {@account}', '清除 {@account} 的户名'],
  'account-label': ['Rename {@account} to {text label}', '将 {@account} 的户名改为{text label}'],
  'alias-add': ['Register the alias {text alias} for {@owner}', '为 {@owner} 登记别名{text alias}'],
  'alias-remove': ['Remove the alias {text alias} of {@owner}', '删除 {@owner} 的别名{text alias}'],
  'restricted-key-grant terms.permissions.0=payonce': [
    '{@owner} shows a payment code for one payment of at most {legs terms.daily_limits}, until {time terms.until}',
    '{@owner} 出示付款码，限用一次，至多 {legs terms.daily_limits}，{time terms.until} 前有效',
  ],
  'restricted-key-grant': [
    '{@owner} permits key {id key}[ ({text terms.label})] until {time terms.until}: ' +
      '{permissions terms.permissions}[; daily limit {legs terms.daily_limits}][; asset codes that begin with ' +
      '{terms.asset_prefix}]',
    '{@owner} 授权密钥 {id key}[（{text terms.label}）]，{time terms.until} 到期，' +
      '权限：{permissions terms.permissions}[；每日限额 {legs terms.daily_limits}][；资产代码须以 ' +
      '{terms.asset_prefix} 开头]',
  ],
  'restricted-key-revoke': ['{@owner} revokes the restricted key {id key}', '{@owner} 撤销受限密钥 {id key}'],
  'key-recovery-start': [
    'Start to replace the keys of {@account} with {keys keys}; the holder has {duration delay} to object',
    '发起密钥找回，将 {@account} 的公钥更换为 {keys keys}，持有人可在 {duration delay}内提出异议',
  ],
  'key-recovery-object': ['The holder of {@account} objects to the key recovery', '{@account} 的持有人反对密钥找回'],
  'key-recovery-withdraw': ['Withdraw the key recovery of {@account}', '撤回 {@account} 的密钥找回'],
  'key-recovery-complete': ['The new keys take over {@account}', '新密钥接管 {@account}'],
  'rights-grant': [
    '{@account} may issue vouchers and points whose codes begin with {asset_prefix}[, under the public name ' +
      '{text name}], until {time until}',
    '{@account} 可发行代码以 {asset_prefix} 开头的卡券和积分[，公开名称{text name}]，{time until} 到期',
  ],
  'rights-revoke': ['{@account} loses its public name and its right to issue', '撤销 {@account} 的公开名称和发券权限'],
  'rights-consent is_given=true': [
    '{@account} agrees that, while it is frozen, a key recovery prevails 30 days after an objection',
    '{@account} 同意：账户冻结期间，密钥找回可在异议提出 30 天后完成',
  ],
  'rights-consent': [
    '{@account} withdraws its recovery consent, which ends after 90 days',
    '{@account} 撤回找回授权，90 天后失效',
  ],
  'kyc-attest': [
    'Record a customer check of {@account} at level {count level}, valid until {time expires}',
    '登记 {@account} 的身份核验，等级 {count level}，{time expires} 前有效',
  ],
  'kyc-rely': ['Rely for {@account} on the customer check of {@on}', '{@account} 采信 {@on} 的身份核验结果'],
  'kyc-revoke': ['Revoke the customer check of {@account}', '撤销 {@account} 的身份核验'],
  'kyc-consent': [
    'The holder of {@account} also holds {@to}, whose bank may receive the identity documents and rely on the ' +
      'customer check until {time expires}',
    '{@account} 的持有人声明 {@to} 也是本人账户，授权其开户机构在 {time expires} 前获取身份资料并采信核验结果',
  ],
  'kyc-withdraw': [
    'The holder of {@account} withdraws the consent for {@to}',
    '{@account} 的持有人撤回对 {@to} 的授权',
  ],
  'sealed-register': [
    '{institution} publishes its sealing key[{if auditor} and that of its auditor]',
    '{institution} 发布本机构[{if auditor}及其审计方]的加密公钥',
  ],
  'asset-create': [
    '{issuer} creates the {word asset_kind} {asset}[, {text name}][, with a supply of at most {money supply_max}]',
    '{issuer} 创建{word asset_kind} {asset}[，名称{text name}][，发行上限 {money supply_max}]',
  ],
  'asset-mint': ['Issue {money amount} to {@to}', '向 {@to} 发行 {money amount}'],
  'asset-burn': ['Burn {money amount} from {@from}', '销毁 {@from} 的 {money amount}'],
  'asset-freeze-holder grade=': ['Unfreeze the {asset} of {@account}', '解冻 {@account} 持有的 {asset}'],
  'asset-freeze-holder': [
    'Freeze the {asset} of {@account}, blocking {word grade}',
    '冻结 {@account} 持有的 {asset}，禁止{word grade}',
  ],
  'policy-declare': [
    'Set the policy of {asset}[{if terms.is_security}; it is a security][{if terms.has_allow_list}; approved ' +
      'holders only][{if terms.can_pause}; the issuer can pause it][{if terms.can_claw_back}; the issuer can ' +
      'claw it back][{if terms.kyc_level}; customer check level {count terms.kyc_level}][{if terms.validity}; ' +
      'its units expire][; redeemable at {money terms.redemption.price terms.redemption.currency}]',
    '设置 {asset} 的资产规则[{if terms.is_security}；属于证券][{if terms.has_allow_list}；' +
      '仅限白名单持有][{if terms.can_pause}；发行机构可暂停][{if terms.can_claw_back}；' +
      '发行机构可强制收回][{if terms.kyc_level}；身份核验等级 {count terms.kyc_level}][{if terms.validity}；' +
      '设有有效期][；可按 {money terms.redemption.price terms.redemption.currency} 赎回]',
  ],
  'policy-allow is_allowed=true': ['Allow {@account} to receive {asset}', '将 {@account} 加入 {asset} 的白名单'],
  'policy-allow': ['Remove {@account} from the allow-list of {asset}', '将 {@account} 移出 {asset} 的白名单'],
  'policy-pause is_paused=true': ['Pause all transfers of {asset}', '暂停 {asset} 的所有转账'],
  'policy-pause': ['Resume the transfers of {asset}', '恢复 {asset} 的转账'],
  'policy-claw-back': [
    'The issuer claws back {money amount} from {@from} to {@to}[: {text reason}]',
    '发行机构从 {@from} 强制收回 {money amount}，转入 {@to}[，原因{text reason}]',
  ],
  'policy-renounce': [
    'The issuer of {asset} permanently gives up its {word power} power',
    '{asset} 的发行机构永久放弃{word power}权限',
  ],
  'policy-expire': ['Burn the expired {asset} of {@account}', '销毁 {@account} 已过期的 {asset}'],
  'policy-end-reservation': [
    'The issuer ends a reservation of the {asset} of {@account}, to claw the units back',
    '发行机构解除 {@account} 的一笔 {asset} 预留，以便强制收回',
  ],
  'policy-abandon': [
    '{@account} gives up all its available {asset}, which is burned without payment',
    '{@account} 放弃全部可用的 {asset}，无偿销毁',
  ],
  'policy-trust attesters=': [
    'Set an empty list of trusted attesters for {asset}',
    '将 {asset} 认可的核验机构名单设为空',
  ],
  'policy-trust': [
    'Only customer checks by {list attesters} count for {asset}',
    '{asset} 仅认可 {list attesters} 的身份核验',
  ],
  'distribution-announce terms.is_total=true': [
    '{@terms.payer} will pay the holders of {asset} a total of {money terms.amount terms.currency} on each ' +
      'record date (dates: {count terms.count})[, from {time terms.first}][, and finally redeem each unit at ' +
      '{money terms.principal terms.currency}]',
    '{@terms.payer} 将向 {asset} 的持有人派付 {count terms.count} 期，每期合计 ' +
      '{money terms.amount terms.currency}[，首个登记日 {time terms.first}][，末期按每单位 ' +
      '{money terms.principal terms.currency} 兑付本金]',
  ],
  'distribution-announce': [
    '{@terms.payer} will pay the holders of {asset} {money terms.amount terms.currency} per unit on each ' +
      'record date (dates: {count terms.count})[, from {time terms.first}][, and finally redeem each unit at ' +
      '{money terms.principal terms.currency}]',
    '{@terms.payer} 将向 {asset} 的持有人派付 {count terms.count} 期，每期每单位 ' +
      '{money terms.amount terms.currency}[，首个登记日 {time terms.first}][，末期按每单位 ' +
      '{money terms.principal terms.currency} 兑付本金]',
  ],
  'distribution-cancel': ['Cancel the remaining distributions of {asset}', '取消 {asset} 剩余各期的派付'],
  'distribution-pay': [
    'Pay the holders of {asset}[, reference {text reference}]',
    '向 {asset} 的持有人派付[，参考号{text reference}]',
  ],
  'distribution-limit': [
    'Limit the distribution of {asset} to {money last_date unit} on the last date, and {money per_date unit} ' +
      'on each earlier one',
    '{asset} 末期派付不超过 {money last_date unit}，此前每期不超过 {money per_date unit}',
  ],
  'distribution-defer': [
    'Pay the holders of {asset} {duration delay} after each record date',
    '在每个登记日的 {duration delay}后向 {asset} 的持有人派付',
  ],
  'entitlement-claim': [
    '{@claim.payer} pays the {claim.currency} coupons and principal of {claim.asset} that are still due to ' +
      '{@claim.account}[, into {@to}]',
    '{@claim.payer} 向 {@claim.account} 补付 {claim.asset} 的 {claim.currency} 本息[，转入 {@to}]',
  ],
};
