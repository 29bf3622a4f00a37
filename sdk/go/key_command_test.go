package syndic

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/emmansun/gmsm/sm2"
	"github.com/emmansun/gmsm/smx509"

	"syndic.local/sdk/wire"
)

func commandKeyFile(key wire.FullKey, seconds int, command ...string) []byte {
	const format = "syndic key 1\npublic: %s\nprotection: command (syndic runs this program to sign)\n" +
		"secret: {\"command\":%s,\"timeout_seconds\":%d}\nderivation: %064d\n"
	return fmt.Appendf(nil, format, key, must(json.Marshal(command)), seconds, 7)
}

// signWith writes a key file into a directory, and signs a payment with it.
func signWith(t *testing.T, directory string, file []byte) error {
	path := filepath.Join(directory, "command.key")
	must(0, os.WriteFile(path, file, 0o600))
	signer, err := LoadKey(path, "")
	if err == nil {
		_, err = Sign(t.Context(), testChain, Draft{Instructions: only(Transfer(alice, bob, "DEM", 1))}, signer)
	}
	return err
}

func TestOpenSSLAsASigningCommand(t *testing.T) {
	p256, national := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)), must(sm2.GenerateKey(rand.Reader))
	const signP256 = "openssl dgst -sha256 -sign key.pem"
	for script, key := range map[string]crypto.Signer{
		signP256:                       p256,
		signP256 + " | openssl base64": p256,
		signP256 + " | od -An -v -tx1": p256,
		"openssl dgst -sm3 -sign key.pem -sigopt distid:1234567812345678": national,
	} {
		directory := t.TempDir()
		block := pem.Block{Type: "PRIVATE KEY", Bytes: must(smx509.MarshalPKCS8PrivateKey(key))}
		must(0, os.WriteFile(filepath.Join(directory, "key.pem"), pem.EncodeToMemory(&block), 0o600))
		must(0, os.Symlink("/bin/sh", filepath.Join(directory, "shell")))
		if err := signWith(t, directory, commandKeyFile(must(wire.FullKeyOf(key.Public())), 600, "./shell", "-c", script)); err != nil {
			t.Errorf("%s: %v", script, err)
		}
	}
}

func TestAFailingSigningCommand(t *testing.T) {
	key := keyVectors.Keys[0].FullKey
	for want, file := range map[string][]byte{
		"exit status 1":        commandKeyFile(key, 600, "false"),
		"no valid signature":   commandKeyFile(key, 600, "echo", strings.Repeat("01", 64)),
		"more than 4096 bytes": commandKeyFile(key, 600, "yes"),
		"within 1s":            commandKeyFile(key, 1, "sleep", "600"),
		"not of the form":      commandKeyFile(key, 0, "true"),
	} {
		if err := signWith(t, t.TempDir(), file); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got error %v", want, err)
		}
	}
	if _, err := ParseKey(commandKeyFile(key, 1, "true"), ""); !strings.Contains(fmt.Sprint(err), "LoadKey") {
		t.Errorf("ParseKey: got error %v", err)
	}
}
