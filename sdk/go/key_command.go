package syndic

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"syndic.local/sdk/wire"
)

const (
	maxCommandOutput  = 4096
	maxCommandSeconds = 600
	// commandWaitDelay is how long a process that the command left behind may keep its output open.
	commandWaitDelay = 5 * time.Second
)

// commandSigner runs a program that reads the message from its standard input, and prints the signature.
type commandSigner struct {
	key wire.FullKey
	// command is a closure, so that printing the signer cannot reveal a credential among the arguments.
	command   func() []string
	timeout   time.Duration
	directory string
}

// newCommandSigner reads the `secret` line of a key file in a directory.
func newCommandSigner(key wire.FullKey, line, directory string) (Signer, error) {
	var settings struct {
		Command []string `json:"command"`
		Seconds int      `json:"timeout_seconds"`
	}
	if json.Unmarshal([]byte(line), &settings) != nil || len(settings.Command) == 0 ||
		settings.Seconds < 1 || settings.Seconds > maxCommandSeconds {
		const form = `{"command":["PROGRAM","ARGUMENT"],"timeout_seconds":30}`
		return nil, fmt.Errorf("the signing command is not of the form %s, with 1 to %d seconds", form, maxCommandSeconds)
	}
	command := func() []string { return settings.Command }
	return commandSigner{key, command, time.Duration(settings.Seconds) * time.Second, directory}, nil
}

func (s commandSigner) PublicKey() wire.PublicKey { return s.key.PublicKey() }

func (s commandSigner) FullKey() wire.FullKey { return s.key }

func (s commandSigner) Sign(ctx context.Context, message wire.TransactionID) (wire.Signature, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeout, fmt.Errorf("it did not finish within %s", s.timeout))
	defer cancel()
	var output boundedOutput
	words := s.command()
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	command.Dir, command.WaitDelay = s.directory, commandWaitDelay
	command.Stdin, command.Stdout, command.Stderr = bytes.NewReader(message[:]), &output, os.Stderr
	if err := command.Run(); err != nil {
		return wire.Signature{}, fmt.Errorf("the signing command %s failed: %w", words[0], cmp.Or(output.err, context.Cause(ctx), err))
	}
	for _, data := range decodings(output.data) {
		if signature, err := ParseDERSignature(data); err == nil && s.key.Verify(wire.Digest(message), signature) {
			return signature, nil
		}
		if len(data) == len(wire.Signature{}) && s.key.Verify(wire.Digest(message), wire.Signature(data)) {
			return wire.Signature(data), nil
		}
	}
	return wire.Signature{}, fmt.Errorf(
		"the signing command %s printed no valid signature: check its key, its hash and, for SM2, its user id", words[0])
}

// decodings returns the bytes that an output may stand for: as binary, as hexadecimal and as Base64.
func decodings(output []byte) [][]byte {
	candidates := [][]byte{output}
	text := strings.Join(strings.Fields(string(output)), "")
	for _, decode := range []func(string) ([]byte, error){hex.DecodeString, base64.StdEncoding.DecodeString} {
		if data, err := decode(text); err == nil {
			candidates = append(candidates, data)
		}
	}
	return candidates
}

type boundedOutput struct {
	data []byte
	err  error
}

func (b *boundedOutput) Write(data []byte) (int, error) {
	if len(b.data)+len(data) > maxCommandOutput {
		b.err = fmt.Errorf("it printed more than %d bytes", maxCommandOutput)
		return 0, b.err
	}
	b.data = append(b.data, data...)
	return len(data), nil
}
