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
	result, err := client.Pay(context.Background(), syndic.PayRequest{
		Payer:          wire.MustParseAccount(os.Getenv("SYNDIC_FROM")),
		Payee:          wire.MustParseAccount(os.Getenv("SYNDIC_TO")),
		Asset:          "DEM",
		Amount:         "12.50",
		IdempotencyKey: "invoice-117", // Running this program again does not pay again.
		Signers:        []syndic.Signer{key},
	})
	check(err)
	fmt.Println(result.Outcome, result.Transaction)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
