package syndic

import (
	"bytes"
	"encoding/hex"
	"strings"
	"testing"

	"syndic.local/sdk/internal/sealing"
	"syndic.local/sdk/wire"
)

// The vector of docs/reference/ledger/direct-payments.md.
func TestSealedWordsHaveTheBytesThatAGatewayOpens(t *testing.T) {
	chain, key := wire.ChainID(bytes.Repeat([]byte{7}, 32)), sealing.Key(bytes.Repeat([]byte{3}, 32))
	note, err := sealing.Words(chain, wire.MustParseAccount("AB11-1001"), "rent for März", []sealing.Key{{9}}, key)
	if err != nil {
		t.Fatal(err)
	}
	encoded, err := wire.Encode(note)
	if err != nil || !strings.HasSuffix(hex.EncodeToString(encoded), "cdcdb5bf4c6884a2cdc1bf50970dc56e") {
		t.Fatalf("got %x, %v", encoded, err)
	}
}
