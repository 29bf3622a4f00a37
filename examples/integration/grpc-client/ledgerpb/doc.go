// Package ledgerpb is the gRPC client that ../generate writes from the node's ledger.proto.
package ledgerpb
