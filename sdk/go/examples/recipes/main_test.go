package main

import (
	"strings"
	"testing"

	"syndic.local/sdk/syndictest"
)

func TestTheRecipesAreSafeToRunTwice(t *testing.T) {
	network := syndictest.Start(t)
	var first, second strings.Builder
	for _, out := range []*strings.Builder{&first, &second} {
		if err := run(t.Context(), network.URL, network.Directory, out); err != nil {
			t.Fatalf("%v, after:\n%s", err, out)
		}
	}
	// Alice paid 12.50 - 2.50 + 70.00 + 35.00 + 5.00 + 8.00 + 20.00 DEM.
	if got := first.String(); strings.Contains(got, "already_done") || !strings.Contains(got, "closing balance 999852.00 ") ||
		!strings.Contains(got, "the mandate is revoked") || !strings.Contains(got, "the request is cancelled") ||
		!strings.Contains(got, "received 12.50 DEM from AB11-1001") {
		t.Errorf("the first run printed:\n%s", got)
	}
	if second.String() != strings.ReplaceAll(first.String(), "done ", "already_done ") {
		t.Errorf("the second run printed:\n%s\nand the first:\n%s", &second, &first)
	}
}
