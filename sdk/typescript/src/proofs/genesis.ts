/** Converts genesis.json to its wire form. Encoding the result checks every value. */

import type { Api } from '../api.js';
import type { Genesis, GenesisAsset, GenesisInstitution, Parameters } from '../generated/types.js';

const ELECTIONS = { top: 'Top', proportional: 'Proportional' } as const;
const ASSET_KINDS = { currency: 'Currency', points: 'Points', voucher: 'Voucher' } as const;

const parameters = (entry: Api['ParametersEntry']): Parameters => ({
  election: ELECTIONS[entry.election],
  validatorsMin: entry.validators_min,
  validatorsMax: entry.validators_max,
  epochLength: BigInt(entry.epoch_length),
  leaderTimeout: BigInt(entry.leader_timeout),
  leaderTimeoutShort: BigInt(entry.leader_timeout_short),
  leaderTimeoutMax: BigInt(entry.leader_timeout_max),
  idleInterval: BigInt(entry.idle_interval),
  clockDriftMax: BigInt(entry.clock_drift_max),
  clockLagMax: BigInt(entry.clock_lag_max),
  executionLagMax: BigInt(entry.execution_lag_max),
  blockBatchesMax: entry.block_batches_max,
  blockBytesMax: BigInt(entry.block_bytes_max),
  orderRetention: BigInt(entry.order_retention),
  idsPerInstitutionMax: BigInt(entry.ids_per_institution_max),
  stateEntriesMax: BigInt(entry.state_entries_max),
  approvalShare: entry.approval_share,
  proposalLifetime: BigInt(entry.proposal_lifetime),
  jailShare: entry.jail_share,
  protocol: entry.protocol,
  protocolFrom: BigInt(entry.protocol_from ?? 0),
});

const institution = ({ candidate, ...entry }: Api['InstitutionEntry']): GenesisInstitution => ({
  code: entry.code,
  name: entry.name,
  operator: entry.operator,
  nodeKey: entry.node_key,
  candidate: candidate && {
    voteKey: candidate.vote_key,
    reveal: {
      anchor: candidate.reveal_anchor,
      links: candidate.reveal_links,
      epoch: BigInt(candidate.reveal_epoch ?? 0),
    },
  },
  stake: BigInt(entry.stake),
  approvals: entry.approvals,
});

const asset = (entry: Api['AssetEntry']): GenesisAsset => ({
  asset: entry.asset,
  issuer: entry.issuer,
  kind: ASSET_KINDS[entry.kind],
  decimals: entry.decimals,
  name: entry.name,
  supplyMax: entry.supply_max ? BigInt(entry.supply_max) : undefined,
  powers: { freeze: entry.can_freeze ? 'Now' : 'Never' },
});

export const genesisOf = (file: Api['GenesisFile']): Genesis => ({
  name: file.name,
  created: BigInt(file.created),
  parameters: parameters(file.parameters),
  institutions: file.institutions.map(institution),
  assets: file.assets.map(asset),
  accounts: file.accounts.map((entry) => ({
    ...entry,
    holdings: entry.holdings.map((holding) => [holding.asset, BigInt(holding.amount)]),
  })),
});
