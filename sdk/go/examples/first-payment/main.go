// Command first-payment pays 12.50 DEM from one account to another.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

func main() {
	client, err := syndic.NewClient([]string{os.Getenv("SYNDIC_NODE")})
	check(err)
	key, err := syndic.LoadKey(os.Getenv("SYNDIC_KEY_FILE"), "")
	check(err)
	from, to := wire.MustParseAccount(os.Getenv("SYNDIC_FROM")), wire.MustParseAccount(os.Getenv("SYNDIC_TO"))
	amount, err := wire.ParseAmount("12.50", 2)
	check(err)
	outcome, err := client.Execute(context.Background(), key, syndic.Transfer(from, to, "DEM", amount))
	check(err)
	fmt.Println(outcome.State, outcome.ID, "in block", outcome.Height)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
