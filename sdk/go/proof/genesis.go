package proof

import (
	"fmt"

	"syndic.local/sdk/internal/election"
	"syndic.local/sdk/wire"
)

// LoadGenesis returns the validators of epoch 0, which it elects from a genesis file.
func LoadGenesis(path string) (*ValidatorSet, error) {
	return load(path, ParseGenesis)
}

// ParseGenesis is like [LoadGenesis], for the content of the file.
func ParseGenesis(data []byte) (*ValidatorSet, error) {
	var file genesisFile
	if err := unmarshalStrictly(data, &file); err != nil {
		return nil, fmt.Errorf("not a genesis file: %w", err)
	}
	genesis, err := file.genesis()
	if err != nil {
		return nil, fmt.Errorf("invalid genesis file: %w", err)
	}
	chain, err := genesis.Chain()
	if err != nil {
		return nil, fmt.Errorf("invalid genesis file: %w", err)
	}
	validators, err := election.Founders(genesis)
	if err != nil {
		return nil, fmt.Errorf("invalid genesis file: %w", err)
	}
	return newValidatorSet(wire.ValidatorSetContent{Chain: chain, Validators: validators})
}

// genesisFile is the JSON form of a genesis. A field without a tag has its own name, in lower case.
type genesisFile struct {
	Format       string
	Name         string
	Created      wire.Timestamp
	Parameters   parametersEntry
	Institutions []struct {
		Code      wire.Institution
		Name      string
		Operator  wire.KeySet
		NodeKey   *wire.PublicKey `json:"node_key"`
		Candidate *struct {
			VoteKey      wire.PublicKey `json:"vote_key"`
			RevealAnchor wire.Digest    `json:"reveal_anchor"`
			RevealLinks  uint32         `json:"reveal_links"`
			RevealEpoch  wire.Epoch     `json:"reveal_epoch"`
		}
		Stake     wire.Weight
		Approvals []wire.Institution
	}
	Assets []struct {
		Asset     wire.Asset
		Issuer    wire.Institution
		Kind      string
		Decimals  uint8
		Name      string
		SupplyMax *wire.Amount `json:"supply_max"`
		CanFreeze bool         `json:"can_freeze"`
	}
	Accounts []struct {
		Account  wire.AccountID
		Keys     wire.KeySet
		Label    string
		Holdings []struct {
			Asset  wire.Asset
			Amount wire.Amount
		}
	}
}

type parametersEntry struct {
	Election             string     `json:"election"`
	ValidatorsMin        uint16     `json:"validators_min"`
	ValidatorsMax        uint16     `json:"validators_max"`
	EpochLength          uint64     `json:"epoch_length,string"`
	LeaderTimeout        uint64     `json:"leader_timeout,string"`
	LeaderTimeoutShort   uint64     `json:"leader_timeout_short,string"`
	LeaderTimeoutMax     uint64     `json:"leader_timeout_max,string"`
	IdleInterval         uint64     `json:"idle_interval,string"`
	ClockDriftMax        uint64     `json:"clock_drift_max,string"`
	ClockLagMax          uint64     `json:"clock_lag_max,string"`
	ExecutionLagMax      uint64     `json:"execution_lag_max,string"`
	BlockBatchesMax      uint16     `json:"block_batches_max"`
	BlockBytesMax        uint64     `json:"block_bytes_max,string"`
	OrderRetention       uint64     `json:"order_retention,string"`
	IDsPerInstitutionMax uint64     `json:"ids_per_institution_max,string"`
	StateEntriesMax      uint64     `json:"state_entries_max,string"`
	ApprovalShare        uint16     `json:"approval_share"`
	ProposalLifetime     uint64     `json:"proposal_lifetime,string"`
	JailShare            uint16     `json:"jail_share"`
	Protocol             uint32     `json:"protocol"`
	ProtocolFrom         wire.Epoch `json:"protocol_from"`
}

var (
	electionMethods = map[string]wire.ElectionMethod{
		"top": wire.ElectionMethodTop, "proportional": wire.ElectionMethodProportional,
	}
	assetKinds = map[string]wire.AssetKind{
		"currency": wire.AssetKindCurrency, "points": wire.AssetKindPoints, "voucher": wire.AssetKindVoucher,
	}
)

func (f genesisFile) genesis() (genesis wire.Genesis, err error) {
	if f.Format != "syndic genesis 1" {
		return genesis, fmt.Errorf("unsupported format %q", f.Format)
	}
	genesis.Name, genesis.Created = f.Name, f.Created
	if genesis.Parameters, err = f.Parameters.parameters(); err != nil {
		return genesis, err
	}
	for _, entry := range f.Institutions {
		institution := wire.GenesisInstitution{
			Code: entry.Code, Name: entry.Name, Operator: entry.Operator, NodeKey: entry.NodeKey,
			Stake: entry.Stake, Approvals: entry.Approvals,
		}
		if c := entry.Candidate; c != nil {
			reveal := wire.RevealAnchor{Anchor: c.RevealAnchor, Links: c.RevealLinks, Epoch: c.RevealEpoch}
			institution.Candidate = &wire.Candidate{VoteKey: c.VoteKey, Reveal: reveal}
		}
		genesis.Institutions = append(genesis.Institutions, institution)
	}
	for _, entry := range f.Assets {
		kind, ok := assetKinds[entry.Kind]
		if !ok {
			return genesis, fmt.Errorf("unknown kind of asset %q", entry.Kind)
		}
		powers := wire.Powers{Freeze: wire.PowerNever}
		if entry.CanFreeze {
			powers.Freeze = wire.PowerNow
		}
		genesis.Assets = append(genesis.Assets, wire.GenesisAsset{
			Asset: entry.Asset, Issuer: entry.Issuer, Kind: kind, Decimals: entry.Decimals, Name: entry.Name,
			SupplyMax: entry.SupplyMax, Powers: powers,
		})
	}
	for _, entry := range f.Accounts {
		account := wire.GenesisAccount{Account: entry.Account, Keys: entry.Keys, Label: entry.Label}
		for _, holding := range entry.Holdings {
			pair := wire.Pair[wire.Asset, wire.Amount]{First: holding.Asset, Second: holding.Amount}
			account.Holdings = append(account.Holdings, pair)
		}
		genesis.Accounts = append(genesis.Accounts, account)
	}
	return genesis, nil
}

func (p parametersEntry) parameters() (wire.Parameters, error) {
	method, ok := electionMethods[p.Election]
	if !ok {
		return wire.Parameters{}, fmt.Errorf("unknown election method %q", p.Election)
	}
	return wire.Parameters{
		Election:             method,
		ValidatorsMin:        p.ValidatorsMin,
		ValidatorsMax:        p.ValidatorsMax,
		EpochLength:          p.EpochLength,
		LeaderTimeout:        p.LeaderTimeout,
		LeaderTimeoutShort:   p.LeaderTimeoutShort,
		LeaderTimeoutMax:     p.LeaderTimeoutMax,
		IdleInterval:         p.IdleInterval,
		ClockDriftMax:        p.ClockDriftMax,
		ClockLagMax:          p.ClockLagMax,
		ExecutionLagMax:      p.ExecutionLagMax,
		BlockBatchesMax:      p.BlockBatchesMax,
		BlockBytesMax:        p.BlockBytesMax,
		OrderRetention:       p.OrderRetention,
		IDsPerInstitutionMax: p.IDsPerInstitutionMax,
		StateEntriesMax:      p.StateEntriesMax,
		ApprovalShare:        p.ApprovalShare,
		ProposalLifetime:     p.ProposalLifetime,
		JailShare:            p.JailShare,
		Protocol:             p.Protocol,
		ProtocolFrom:         p.ProtocolFrom,
	}, nil
}
