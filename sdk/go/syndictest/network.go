// Package syndictest runs a network for tests: `syndic-node dev`, a single process with the real ledger and API, funded
// accounts, a clock that tests can advance, and injectable faults.
//
// The program is the one in the environment variable SYNDIC_DEV_PROGRAM, or else syndic-node on PATH.
package syndictest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

// timeout limits the start, the shutdown and each control request. It allows for a busy machine.
const timeout = time.Minute

// Network is a running test network. It is safe for concurrent use. A method that takes a [testing.TB] fails that test
// on an error.
type Network struct {
	// URL is that of the HTTP API, and GRPCURL that of the gRPC API.
	URL, GRPCURL string
	Chain        wire.ChainID
	// Directory has the key files. GenesisFile is the file that proofs verify against.
	Directory, GenesisFile string

	accounts, operators map[string]keyHolder
	client              *syndic.Client
	stop                func() error
}

// Account is an account with its key.
type Account struct {
	ID      wire.AccountID
	Signer  syndic.Signer
	KeyFile string
}

// Signers returns the account's key in the form that a task takes.
func (a Account) Signers() []syndic.Signer { return []syndic.Signer{a.Signer} }

type keyHolder struct {
	Account wire.AccountID `json:"account"`
	KeyFile string         `json:"key_file"`
}

// Start starts a network, and stops it when the test ends. The arguments are further options of `syndic-node dev`.
func Start(t testing.TB, arguments ...string) *Network {
	t.Helper()
	network, err := Launch(t.Context(), arguments...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := network.Close(); err != nil {
			t.Error(err)
		}
	})
	return network
}

// Launch is like [Start], for a TestMain that shares one network between tests. The context limits only the start. The
// caller must call [Network.Close].
func Launch(ctx context.Context, arguments ...string) (*Network, error) {
	running, terminate := context.WithCancel(context.Background())
	program := cmp.Or(os.Getenv("SYNDIC_DEV_PROGRAM"), "syndic-node")
	command := exec.CommandContext(running, program, append([]string{"dev", "--port", "0"}, arguments...)...)
	// SIGTERM lets the node remove its directory.
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	command.Stderr, command.WaitDelay = os.Stderr, timeout
	output, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		terminate()
		return nil, fmt.Errorf("cannot start the test network (set SYNDIC_DEV_PROGRAM to the path of syndic-node): %w", err)
	}
	stop := sync.OnceValue(func() error {
		terminate()
		if err := command.Wait(); err != nil && !errors.Is(err, context.Canceled) {
			return fmt.Errorf("%s dev failed (its messages are on standard error): %w", program, err)
		}
		return nil
	})

	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	keepRunning := context.AfterFunc(ctx, terminate)
	network, err := readNetwork(json.NewDecoder(output))
	if !keepRunning() {
		err = ctx.Err()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("the test network did not become ready: %w", err), stop())
	}
	network.stop = stop
	return network, nil
}

func readNetwork(output *json.Decoder) (*Network, error) {
	var ready struct {
		URL, Directory         string
		GRPCURL                string `json:"grpc_url"`
		GenesisFile            string `json:"genesis_file"`
		Chain                  wire.ChainID
		Accounts, Institutions map[string]keyHolder
	}
	if err := output.Decode(&ready); err != nil {
		return nil, err
	}
	client, err := syndic.NewClient([]string{ready.URL})
	return &Network{
		URL: ready.URL, GRPCURL: ready.GRPCURL, Chain: ready.Chain, Directory: ready.Directory, GenesisFile: ready.GenesisFile,
		accounts: ready.Accounts, operators: ready.Institutions, client: client,
	}, err
}

// Close stops the network, and waits until its process has ended.
func (n *Network) Close() error {
	n.client.Close()
	return n.stop()
}

// Client returns the network's client.
func (n *Network) Client() *syndic.Client { return n.client }

// Account returns "alice", "bob", "carol" or "shop". Each starts with 1000000.00 DEM and 1000000 PTS.
func (n *Network) Account(t testing.TB, name string) Account {
	t.Helper()
	holder, ok := n.accounts[name]
	if !ok {
		t.Fatalf("the test network has no account %q", name)
	}
	return holder.load(t)
}

// Operator returns the operator key of the institution AB, CD, EF or GH. AB issues DEM and PTS.
func (n *Network) Operator(t testing.TB, institution wire.Institution) syndic.Signer {
	t.Helper()
	holder, ok := n.operators[string(institution)]
	if !ok {
		t.Fatalf("the test network has no institution %q", institution)
	}
	return holder.load(t).Signer
}

func (h keyHolder) load(t testing.TB) Account {
	t.Helper()
	signer, err := syndic.LoadKey(h.KeyFile, "")
	if err != nil {
		t.Fatal(err)
	}
	return Account{h.Account, signer, h.KeyFile}
}
