// Verifies a proof file in the browser. This screen needs no session and makes no request.
import { type Api, ProofError, type ProvenFact, readTrustAnchor, type TrustAnchor, verifyProof } from '@syndic/sdk';
import type { VNode } from 'preact';
import { useContext, useMemo, useState } from 'preact/hooks';
import { count, type Unit } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { FileField, Notice } from '../../shared/ui/index.ts';
import { Details, Panel, Screen } from '../parts/layout.tsx';
import { Table } from '../parts/table.tsx';
import { Money, NodeText, StateBadge } from '../parts/values.tsx';
import { SessionContext } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    intro: 'The check runs in this browser and works without a connection. The files are not uploaded.',
    proofFile: 'Proof file',
    proofHint: 'The proof of a transaction or a balance, from the explorer or “syndic proof”.',
    anchorFile: 'Genesis file or checkpoint',
    anchorHint: 'Get it from a source that you trust, not from the sender of the proof.',
    badAnchor: 'This is not a valid genesis file or checkpoint.',
    valid: 'The proof is valid.',
    invalid: 'The proof is not valid.',
    undecided: 'This genesis file or checkpoint cannot tell whether the proof is valid.',
    otherAnchor: 'For an older proof, use an earlier one. After a disaster recovery, use its checkpoint.',
    balance: 'The validators attested this balance.',
    applied: 'The validators attested that this transaction was applied.',
    refused: 'It proves that the transaction was refused: no funds moved.',
    format:
      'The file is damaged, or is not the proof of a transaction or a balance. ' +
      'For statements and other proofs, use “syndic verify”.',
    chain: 'It belongs to a different chain than the genesis file or checkpoint.',
    signatures: 'The trusted validators did not sign it.',
    path: 'Its content is not part of the block that the validators signed.',
    changed: 'The file was changed: its text differs from the signed data.',
    facts: 'What it proves',
    basis: 'Signatures',
    attestedBy: 'Attested by',
    fingerprint: 'Trusted validator set',
    after: 'Balance after',
    otherChain: 'The proof is from a different chain than this node’s. Check the source of both files.',
    minorUnits: 'Amounts are in minor units, such as cents, if neither file gives the asset’s decimal places.',
    unchecked: 'The file’s descriptions of events and refusals are not checked here.',
  },
  {
    intro: '验证完全在本机浏览器中进行，断网也能使用，文件不会上传。',
    proofFile: '凭证文件',
    proofHint: '交易或余额的凭证，可从区块浏览器下载，或用“syndic proof”生成。',
    anchorFile: '创世文件或检查点',
    anchorHint: '请从可信渠道获取，不要使用凭证提供方给出的文件。',
    badAnchor: '这不是有效的创世文件或检查点。',
    valid: '验证通过。',
    invalid: '验证未通过。',
    undecided: '无法用所选创世文件或检查点判断该凭证是否有效。',
    otherAnchor: '较早的凭证请使用更早的检查点或创世文件；灾难恢复之后的凭证请使用恢复时生成的检查点。',
    balance: '验证节点已签名确认该余额。',
    applied: '验证节点已签名确认该交易执行成功。',
    refused: '该凭证证明的是交易被拒绝，资金未发生变动。',
    format: '文件已损坏，或不是交易、余额凭证。对账单等其他凭证请用“syndic verify”验证。',
    chain: '该凭证与所选创世文件或检查点不属于同一条链。',
    signatures: '该凭证没有可信验证节点的签名。',
    path: '凭证内容不在验证节点签名的区块中。',
    changed: '文件已被改动，其内容与签名数据不一致。',
    facts: '凭证内容',
    basis: '签名信息',
    attestedBy: '签名确认机构',
    fingerprint: '可信验证节点集指纹',
    after: '变动后余额',
    otherChain: '该凭证不属于本节点所在的链，请核实创世文件或检查点的来源。',
    minorUnits: '所选文件未包含部分资产的小数位数，这些金额以最小单位（如“分”）显示。',
    unchecked: '文件中对事件和拒绝原因的文字描述不在本页的验证范围内。',
  },
);

interface Trusted {
  anchor: TrustAnchor;
  /** The assets of the genesis, whose decimals the chain id covers. */
  units: Unit[];
}

function attempt<Value>(read: () => Value): Value | ProofError {
  try {
    return read();
  } catch (error) {
    if (error instanceof ProofError) return error;
    throw error;
  }
}

function readTrusted(text: string): Trusted {
  const anchor = readTrustAnchor(text);
  const { assets = [] } = JSON.parse(text.trim()) as Partial<Api['GenesisFile']>;
  return { anchor, units: assets };
}

function Proven({ fact, trusted: { anchor, units } }: { fact: ProvenFact; trusted: Trusted }): VNode {
  const ownChain = useContext(SessionContext)?.status.chain;
  const unitOf = (asset: string): Unit | undefined => units.find((unit) => unit.asset === asset);
  const amount = (value: string | bigint, asset: string, direction?: Api['Direction']): VNode => (
    <Money units={value} asset={asset} unit={unitOf(asset)} direction={direction} />
  );
  const isBalance = fact.subject === 'balance';
  const assets = isBalance ? [fact.asset] : fact.postings.map(({ asset }) => asset);
  const meaning = isBalance ? 'balance' : fact.state;
  return (
    <>
      <Notice tone={meaning === 'refused' ? 'warning' : 'success'}>
        <strong>{t.valid}</strong> {t[meaning]}
      </Notice>
      {ownChain !== undefined && ownChain !== fact.chain && <Notice tone="warning">{t.otherChain}</Notice>}
      <Panel title={t.facts}>
        <Details
          items={[
            isBalance && [w.account, <span class="mono">{fact.account}</span>],
            isBalance && [w.available, amount(fact.available, fact.asset)],
            isBalance && [w.reserved, amount(fact.held, fact.asset)],
            isBalance && fact.frozen !== undefined && [w.status, <StateBadge state="frozen" />],
            !isBalance && [w.transaction, <span class="mono">{fact.transaction}</span>],
            !isBalance && [w.status, <StateBadge state={fact.state} />],
            [w.block, count(fact.height)],
          ]}
        />
        {!isBalance && fact.postings.length > 0 && (
          <Table
            label={w.postings}
            items={fact.postings}
            columns={[
              {
                head: w.account,
                cell: ({ account }) => (account === undefined ? w.issuance : <span class="mono">{account}</span>),
              },
              { head: w.amount, isNumber: true, cell: (each) => amount(each.amount, each.asset, each.direction) },
              { head: t.after, isNumber: true, cell: ({ after, asset }) => amount(after, asset) },
            ]}
          />
        )}
        {assets.some((asset) => unitOf(asset) === undefined) && <p class="muted small">{t.minorUnits}</p>}
        {fact.uncheckedFields.length > 0 && <p class="muted small">{t.unchecked}</p>}
      </Panel>
      <Panel title={t.basis}>
        <Details
          items={[
            [t.attestedBy, fact.attestedBy.join(', ')],
            [w.chain, <span class="mono">{fact.chain}</span>],
            [t.fingerprint, <span class="mono">{anchor.fingerprint}</span>],
          ]}
        />
      </Panel>
    </>
  );
}

function Verdict({ proof, trusted }: { proof: string; trusted: Trusted }): VNode {
  const result = useMemo(() => attempt(() => verifyProof(proof, trusted.anchor)), [proof, trusted]);
  if (!(result instanceof ProofError)) return <Proven fact={result} trusted={trusted} />;
  return (
    <Notice tone={result.isUndecided ? 'warning' : 'danger'}>
      <strong>{result.isUndecided ? t.undecided : t.invalid}</strong>{' '}
      {result.isUndecided ? t.otherAnchor : t[result.code]}
      <div class="small">
        <NodeText>{result.message}</NodeText>
      </div>
    </Notice>
  );
}

export function Verify(): VNode {
  const [proof, setProof] = useState<string>();
  const [trusted, setTrusted] = useState<Trusted | ProofError>();
  return (
    <Screen title={w.verify} subtitle={t.intro}>
      <Panel>
        <div class="halves">
          {/* A verdict must not remain beside a newly chosen file that cannot be read. */}
          <div onChangeCapture={() => setProof(undefined)}>
            <FileField label={t.proofFile} hint={t.proofHint} onText={(text) => setProof(text)} />
          </div>
          <div onChangeCapture={() => setTrusted(undefined)}>
            <FileField
              label={t.anchorFile}
              hint={t.anchorHint}
              onText={(text) => setTrusted(attempt(() => readTrusted(text)))}
            />
          </div>
        </div>
      </Panel>
      {trusted instanceof ProofError ? (
        <Notice tone="danger">{t.badAnchor}</Notice>
      ) : (
        proof !== undefined && trusted !== undefined && <Verdict proof={proof} trusted={trusted} />
      )}
    </Screen>
  );
}
