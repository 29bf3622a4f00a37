package syndic

import (
	"bytes"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestTLSWithAClientCertificateAndAToken(t *testing.T) {
	server := httptest.NewUnstartedServer(expect(t, "Authorization", "Bearer secret", answer(200, "{}")))
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert}
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	// The server's self-signed certificate also serves as the client's.
	own, path := server.TLS.Certificates[0], filepath.Join(t.TempDir(), "both.pem")
	key := must(x509.MarshalPKCS8PrivateKey(own.PrivateKey))
	both := append(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: own.Certificate[0]}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...)
	if err := os.WriteFile(path, both, 0o600); err != nil {
		t.Fatal(err)
	}
	status := func(options ...Option) error {
		_, err := must(NewClient([]string{server.URL}, append(options, WithToken("secret\n"))...)).Status(t.Context())
		return err
	}
	if err := status(WithCA(path), WithClientCertificate(path, path)); err != nil {
		t.Error(err)
	}
	if err := status(WithCA(path)); err == nil {
		t.Error("the server did not require the client certificate")
	}
	if err := status(WithClientCertificate(path, path)); !isUntrusted(err) {
		t.Errorf("without the CA: got error %v", err)
	}
}

func TestCredentialsStaySecret(t *testing.T) {
	// NewClient does not connect.
	if _, err := NewClient([]string{"http://ledger.example"}, WithToken("secret")); err == nil {
		t.Error("a token would be sent unencrypted")
	}
	url := scripted(t, expect(t, "Authorization", "Basic dXNlcjpzZWNyZXQ=", problem(401, ProblemNotAllowed)))
	_, err := clientOf(strings.Replace(url, "//", "//user:secret@", 1)).Status(t.Context())
	if err == nil || strings.Contains(err.Error(), "secret") {
		t.Errorf("got error %v", err)
	}
}

func TestLoggingPrintsNoSecret(t *testing.T) {
	const secret = "hunter2"
	key := must(NewSigner(ed25519.NewKeyFromSeed(bytes.Repeat([]byte("z"), ed25519.SeedSize))))
	command := must(newCommandSigner(must(fullKeyOf(key)), `{"command":["sign","hunter2"],"timeout_seconds":1}`, "."))
	client := must(NewClient([]string{"https://user:" + secret + "@ledger.example"}, WithToken(secret)))
	_, badURL := NewClient([]string{"https://user:" + secret + "@ledger.example:port"})
	badToken := must(NewClient([]string{scripted(t)}, WithToken(secret+"\nmore")))
	leak := regexp.MustCompile(secret + "|zzzz|7a7a7a7a|122 122 122|0x7a, 0x7a, 0x7a|enp6enp6")
	for _, value := range []any{
		client, WithToken(secret), key, command, badURL, badToken.checkCurrent(t.Context(), badToken.node()),
		PresentVoucherRequest{Code: secret}, &RedeemVoucherRequest{Code: secret, Signers: []Signer{key, command}},
	} {
		var out strings.Builder
		fmt.Fprintf(&out, "%[1]v %+[1]v %#[1]v %[1]s", value)
		slog.New(slog.NewJSONHandler(&out, nil)).Info("", "value", value)
		if leak.MatchString(out.String()) {
			t.Errorf("a %T prints %s", value, &out)
		}
	}
}
