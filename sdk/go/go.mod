module syndic.local/sdk

go 1.27.0

require (
	filippo.io/age v1.4.0
	github.com/emmansun/gmsm v0.45.7
	github.com/hdevalence/ed25519consensus v0.2.0
	github.com/zeebo/blake3 v0.3.0
	golang.org/x/crypto v0.62.0
	golang.org/x/text v0.45.0
)

require (
	filippo.io/edwards25519 v1.2.0 // indirect
	filippo.io/hpke v0.4.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
)
