module syndic.local/sdk

go 1.25.0

require (
	filippo.io/age v1.3.2
	github.com/emmansun/gmsm v0.34.1
	github.com/hdevalence/ed25519consensus v0.2.0
	github.com/zeebo/blake3 v0.2.4
	golang.org/x/crypto v0.55.0
	golang.org/x/text v0.41.0
)

require (
	filippo.io/edwards25519 v1.2.0 // indirect
	filippo.io/hpke v0.4.0 // indirect
	github.com/klauspost/cpuid/v2 v2.3.0 // indirect
	golang.org/x/sys v0.47.0 // indirect
)
