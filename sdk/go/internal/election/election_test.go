package election

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"syndic.local/sdk/wire"
)

type recorded struct {
	Protocol     uint32
	Proportional bool
	Seats        uint16
	Candidates   string
	// Each ballot is a code, a stake, and the approved codes.
	Ballots []string
	// Weights is empty if too few validators were elected.
	Weights map[wire.Institution]wire.Weight
}

func (r recorded) genesis(t *testing.T) wire.Genesis {
	parameters := wire.Parameters{Protocol: r.Protocol, ValidatorsMin: 4, ValidatorsMax: r.Seats}
	if r.Proportional {
		parameters.Election = wire.ElectionMethodProportional
	}
	genesis := wire.Genesis{Parameters: parameters}
	for _, ballot := range r.Ballots {
		fields := strings.Fields(ballot)
		founder := wire.GenesisInstitution{Code: wire.Institution(fields[0])}
		if err := founder.Stake.UnmarshalText([]byte(fields[1])); err != nil {
			t.Fatal(err)
		}
		for _, code := range fields[2:] {
			founder.Approvals = append(founder.Approvals, wire.Institution(code))
		}
		if slices.Contains(strings.Fields(r.Candidates), fields[0]) {
			founder.Candidate = &wire.Candidate{}
		}
		genesis.Institutions = append(genesis.Institutions, founder)
	}
	return genesis
}

func TestWeightsEqualThoseOfTheNode(t *testing.T) {
	data, err := os.ReadFile("../../testdata/elections.jsonl")
	if err != nil || len(data) == 0 {
		t.Fatal("no recorded elections:", err)
	}
	for line := range bytes.Lines(data) {
		var want recorded
		if err := json.Unmarshal(line, &want); err != nil {
			t.Fatal(err)
		}
		validators, err := Founders(want.genesis(t))
		got := map[wire.Institution]wire.Weight{}
		for _, validator := range validators {
			got[validator.Institution] = validator.Weight
		}
		if !maps.Equal(got, want.Weights) || (err != nil) != (len(want.Weights) == 0) {
			t.Errorf("got %v (error: %v) for %s", got, err, line)
		}
	}
}
