package main

import (
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
)

func TestEveryImportedPackageIsPacked(t *testing.T) {
	listed, err := exec.Command("go", "-C", "../..", "list", "-deps", ".", "./wire", "./proof", "./syndictest").Output()
	if err != nil {
		t.Fatal(err)
	}
	for name := range strings.FieldsSeq(string(listed)) {
		directory, ok := strings.CutPrefix(name, "syndic.local/sdk/")
		if ok && !slices.Contains(patterns, path.Join(directory, "*.go")) {
			t.Errorf("the archive lacks %s", name)
		}
	}
}
