// The changes that a proposal makes.
import type { Api } from '@syndic/sdk';
import { count } from '../format.ts';
import { defineMessages } from '../i18n.ts';

const t = defineMessages(
  {
    admit: (code: string) => `Admit ${code}`,
    suspend: (code: string) => `Suspend ${code}`,
    reinstate: (code: string) => `Reinstate ${code}`,
    remove: (code: string) => `Remove ${code}`,
    'set-node-key': (code: string) => `Replace the node key of ${code}`,
    'set-operator-keys': (code: string) => `Replace the operator keys of ${code}`,
    stake: (code: string, stake: string) => `Set the stake of ${code} to ${stake}`,
    setParameters: 'Change parameters',
    reserve: (asset: string, code: string) => `Reserve the asset code ${asset} for ${code}`,
    release: (asset: string) => `Release the asset code ${asset}`,
    succeed: (code: string, successor: string) => `Name ${successor} as the successor of ${code}`,
    assign: (bankCode: string, code: string) => `Assign the bank code ${bankCode} to ${code}`,
    keyWindow: (days: string) => `Keep dated keys for ${days} ${days === '1' ? 'day' : 'days'} after their date`,
  },
  {
    admit: (code) => `接纳 ${code} 加入`,
    suspend: (code) => `暂停 ${code} 的成员资格`,
    reinstate: (code) => `恢复 ${code} 的成员资格`,
    remove: (code) => `将 ${code} 除名`,
    'set-node-key': (code) => `更换 ${code} 的节点公钥`,
    'set-operator-keys': (code) => `更换 ${code} 的管理公钥`,
    stake: (code, stake) => `将 ${code} 的权益调整为 ${stake}`,
    setParameters: '修改链参数',
    reserve: (asset, code) => `为 ${code} 保留资产代码 ${asset}`,
    release: (asset) => `取消保留资产代码 ${asset}`,
    succeed: (code, successor) => `指定 ${successor} 承接 ${code} 的业务`,
    assign: (bankCode, code) => `将银行代码 ${bankCode} 分配给 ${code}`,
    keyWindow: (days) => `将带日期的幂等键保留至其日期后 ${days} 天`,
  },
);

export function changeText(change: Api['Change']): string {
  const { kind, institution, asset = '' } = change;
  const code = institution ?? change.admission?.code ?? '';
  if (kind === 'set-parameters') return t.setParameters;
  if (kind === 'set-stake') return t.stake(code, count(change.stake ?? 0));
  if (kind === 'reserve-asset-code') return institution === undefined ? t.release(asset) : t.reserve(asset, code);
  if (kind === 'succeed') return t.succeed(code, change.successor ?? '');
  if (kind === 'assign-bank-code') return t.assign(change.bank_code ?? '', code);
  if (kind === 'set-key-window') return t.keyWindow(change.days ?? '');
  return kind in t ? t[kind](code) : kind;
}
