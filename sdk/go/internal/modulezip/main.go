// Command modulezip packs the module in the current directory, without its tests and tools, for a Go module proxy.
// The same sources always give the same archive.
package main

import (
	"archive/zip"
	"bytes"
	"log"
	"os"
	"path"
	"path/filepath"
	"strings"
)

var patterns = []string{
	"../../LICENSE", "README.md", "go.mod", "go.sum",
	"*.go", "wire/*.go", "proof/*.go", "syndictest/*.go", "examples/*/*.go",
	"internal/election/*.go", "internal/sealing/*.go",
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: modulezip MODULE@VERSION OUT.zip")
	}
	if err := pack(os.Args[1], os.Args[2]); err != nil {
		log.Fatal(err)
	}
}

func pack(prefix, out string) error {
	var buffer bytes.Buffer
	archive := zip.NewWriter(&buffer)
	for _, pattern := range patterns {
		names, err := filepath.Glob(pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			if err := add(archive, path.Join(prefix, strings.TrimPrefix(name, "../../")), name); err != nil {
				return err
			}
		}
	}
	if err := archive.Close(); err != nil {
		return err
	}
	return os.WriteFile(out, buffer.Bytes(), 0o644)
}

func add(archive *zip.Writer, name, source string) error {
	content, err := os.ReadFile(source)
	if err != nil {
		return err
	}
	file, err := archive.Create(name)
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return err
}
