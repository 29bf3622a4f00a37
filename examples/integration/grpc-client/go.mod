module syndic.local/grpc-client

go 1.27.0

require (
	github.com/bufbuild/protocompile v0.14.1
	google.golang.org/grpc v1.86.0
	google.golang.org/protobuf v1.36.12
	syndic.local/sdk v0.0.0
)

require (
	filippo.io/age v1.4.0 // indirect
	filippo.io/edwards25519 v1.2.0 // indirect
	filippo.io/hpke v0.4.0 // indirect
	github.com/emmansun/gmsm v0.45.7 // indirect
	github.com/hdevalence/ed25519consensus v0.2.0 // indirect
	github.com/zeebo/blake3 v0.3.0 // indirect
	golang.org/x/crypto v0.62.0 // indirect
	golang.org/x/net v0.65.0 // indirect
	golang.org/x/sync v0.25.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	golang.org/x/text v0.45.0 // indirect
	google.golang.org/genproto/googleapis/rpc v0.0.0-20261221170044-6871568f69e5 // indirect
	google.golang.org/grpc/cmd/protoc-gen-go-grpc v1.6.2 // indirect
)

replace syndic.local/sdk => ../../../sdk/go

tool (
	google.golang.org/grpc/cmd/protoc-gen-go-grpc
	google.golang.org/protobuf/cmd/protoc-gen-go
)
