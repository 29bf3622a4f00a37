// Command conformance performs the steps of the scenario in sdk/conformance, and prints what it observes.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"os"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

type observation = map[string]any

type clientSetup struct {
	Nodes []string
	Token string
	CA    string
}

type step struct {
	Name   string
	Op     string
	Client clientSetup

	KeyFile        string `json:"key_file"`
	Instructions   []instruction
	IdempotencyKey *struct {
		By  wire.AccountID
		Key string
	} `json:"idempotency_key"`
	ValidUntil  *wire.Timestamp `json:"valid_until"`
	Submissions []struct {
		Client    clientSetup
		TimeoutMS int `json:"timeout_ms"`
	}

	Task     string
	KeyFiles []string `json:"key_files"`
	Args     taskArguments

	Account     wire.AccountID
	Asset       wire.Asset
	PageSize    int `json:"page_size"`
	After       syndic.Cursor
	Count       int
	Transaction *wire.TransactionID
	Proof       string
	Checkpoint  string
	Genesis     string
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: conformance SETUP.json")
	}
	data, err := os.ReadFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	var setup struct{ Steps []step }
	if err := json.Unmarshal(data, &setup); err != nil {
		log.Fatal(err)
	}
	for _, step := range setup.Steps {
		observed, err := step.perform(context.Background())
		if err != nil {
			observed = observation{"error": err.Error()}
			if problem := new(syndic.Problem); errors.As(err, &problem) {
				observed["status"], observed["code"] = problem.Status, problem.Code
			} else if outside := new(syndic.KeyOutsideWindowError); errors.As(err, &outside) {
				observed["code"] = outside.Code
			}
		}
		observed["name"] = step.Name
		if err := json.NewEncoder(os.Stdout).Encode(observed); err != nil {
			log.Fatal(err)
		}
	}
}

func (c clientSetup) open() (*syndic.Client, error) {
	var options []syndic.Option
	if c.Token != "" {
		options = append(options, syndic.WithToken(c.Token))
	}
	if c.CA != "" {
		options = append(options, syndic.WithCA(c.CA))
	}
	return syndic.NewClient(c.Nodes, options...)
}
