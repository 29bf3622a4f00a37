package syndic

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"path/filepath"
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
