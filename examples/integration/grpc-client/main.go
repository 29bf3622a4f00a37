// Command grpc-client pays and reads through a node's gRPC API, and checks the answers. The SDK signs the transactions,
// and a generated client sends them. The API token is read from SYNDIC_TOKEN.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"log"
	"os"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"

	"syndic.local/grpc-client/ledgerpb"
	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

// bearer sends a token with every call.
type bearer string

func (b bearer) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	return map[string]string{"authorization": "Bearer " + string(b)}, nil
}

func (bearer) RequireTransportSecurity() bool { return true }

// session holds the connection and the accounts, and remembers the payments that were applied.
type session struct {
	ledger   ledgerpb.LedgerClient
	chain    wire.ChainID
	key      syndic.Signer
	from, to wire.AccountID
	applied  []string
}

func main() {
	log.SetFlags(0)
	if err := run(); err != nil {
		log.Fatal("error: ", err)
	}
}

func run() error {
	var s session
	address := flag.String("address", "", "host and port of the gRPC listener")
	ca := flag.String("ca", "", "PEM file with the node's certificate authority")
	keyFile := flag.String("key", "", "the payer's key file")
	flag.Func("chain", "the chain id", func(text string) error { return s.chain.UnmarshalText([]byte(text)) })
	flag.Func("from", "the payer's account", func(text string) error { return s.from.UnmarshalText([]byte(text)) })
	flag.Func("to", "the payee's account", func(text string) error { return s.to.UnmarshalText([]byte(text)) })
	flag.Parse()

	tls, err := credentials.NewClientTLSFromFile(*ca, "")
	if err != nil {
		return err
	}
	token := grpc.WithPerRPCCredentials(bearer(os.Getenv("SYNDIC_TOKEN")))
	connection, err := grpc.NewClient(*address, grpc.WithTransportCredentials(tls), token)
	if err != nil {
		return err
	}
	defer connection.Close()
	s.ledger = ledgerpb.NewLedgerClient(connection)
	if s.key, err = syndic.LoadKey(*keyFile, ""); err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	for _, step := range []func(context.Context) error{s.submit, s.submitStream, s.lookUpExpired} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	history, pages, err := s.history(ctx)
	if err != nil {
		return err
	}
	if err := s.events(ctx, history); err != nil {
		return err
	}
	report := map[string]int{"applied": len(s.applied), "bookings": len(history), "history_pages": pages}
	return json.NewEncoder(os.Stdout).Encode(report)
}
