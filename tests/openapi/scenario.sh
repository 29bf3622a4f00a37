#!/usr/bin/env bash
# Creates objects of many kinds on a new `syndic-node dev --testnet-accounts --dir testnet`, and leaves most of them open.
set -Eeuo pipefail
trap 'echo "scenario.sh:$LINENO failed: $BASH_COMMAND" >&2' ERR

# as SIGNERS ARGUMENT...: runs `syndic` with the keys that SIGNERS names, separated by commas.
as() {
  local name keys=()
  for name in ${1//,/ }; do keys+=(--key "testnet/keys/$name.key"); done
  syndic "${@:2}" "${keys[@]}" --json > last.json 2> last.log || { local status=$?; cat last.json >&2; return "$status"; }
}
refused() { as "$@" 2> /dev/null || [ $? = 1 ]; }
# keep NAME FILTER: takes an id from the last command's output.
keep() { local value; value=$(jq -er "$2" last.json); printf -v "$1" %s "$value"; }
sealing_key() { syndic sealing-key show "testnet/keys/$1.key" 2> /dev/null; }
new_key() { syndic keys new --unprotected --out "testnet/keys/$1.key" "${@:2}" --json 2> /dev/null | jq -r .public; }

A=AB11-1001 B=CD23-2002 SHOP=AB69-5001 FIRM=AB42-5002 DESK=EF35-3003 OTHER=CD11-6001
PAY=(--from "$A" --to "$B") DEBIT=(--payer "$A" --creditor "$B")
ALICE=$(cat testnet/keys/alice.public) CAROL=$(new_key carol)

# Accounts, keys and assets
as AB account open $SHOP --holder "$CAROL" --label Shop
as AB account open $FIRM --holder "$ALICE" --holder "$CAROL" --holder "$(new_key p256 --scheme p256)" \
  --holder "$(new_key sm2 --scheme sm2)" --threshold 2
as EF account open $DESK --holder "$CAROL"
as CD account open $OTHER --holder "$ALICE"
as AB account open AB85-5004 --holder "$CAROL"
as AB account close AB85-5004
for account in $A $B $SHOP $FIRM $DESK; do as AB asset mint DEM 10000 --to "$account"; done
as p256,sm2 transfer 1.01 DEM --from $FIRM --to $B
as CD alias add $B DE89370400440532013000
as CD alias add CD COBADEFF
as AB directory publish AB --bic DEUTDEFF
as carol restricted-key grant $SHOP "$(new_key till)" --daily-limit '100 DEM' \
  --allow read,transfer,refund,hold,gift,offer,auction,request,present,redeem,reverse,record,collect,payout
as carol restricted-key grant $SHOP "$(new_key phone --scheme p256)" --allow payonce --daily-limit '5 DEM' --for 10m
as AB restricted-key grant AB "$(new_key marketing)" --allow campaign --asset-prefix MK
as AB staff add AB "$(new_key teller)"
as AB staff add AB "$(new_key officer)" --role officer --daily-limit '500 DEM'
as AB shop grant $SHOP --name Cafe --asset-prefix CAFE
as AB account open AB15-5003 --holder "$(cat testnet/keys/AB.public)"
as AB billing offer DEM --account AB15-5003 --rate 0.6 --limit 100
as carol billing accept DEM --shop $SHOP
as CD key-recovery start $OTHER --holder "$CAROL"

# Payments
as alice transfer 20 DEM "${PAY[@]}" --run day --order 1 --end-to-end-id INV-1 --remittance Invoice --refundable-days 1
keep TRANSACTION .transaction
as bob refund "$TRANSACTION" 1
as alice recall "$TRANSACTION:0" --code DUPL --reason 'paid twice'
as bob return "$TRANSACTION:0" 2 --code FOCR --sequence 2
as alice split 9 DEM --from $A --part $B=3 --part $SHOP=rest
as alice hold reserve room 25 DEM "${PAY[@]}" --for 1d
as alice hold reserve car 26 DEM "${PAY[@]}"
as bob hold capture car 21 "${PAY[@]}"
as alice mandate grant GYM "${DEBIT[@]}" --asset DEM --max-each 40 --max-amount 100/month
as bob mandate collect GYM 35 "${DEBIT[@]}" --run first
as alice mandate ceiling $A 200 DEM --per month
as bob mandate announce GYM 34 "${DEBIT[@]}" --run second --due "$(date -u -d '+14 days' +%F)"
as alice standing-order create RENT 50 DEM "${PAY[@]}" --every month --first "$(date -u -d tomorrow +%F)"
as bob standing-order create YACHT 999999 DEM --from $B --to $A --every month --first "$(date -u -d tomorrow +%F)"
as alice notarise testnet/genesis.json --by $A --topic Ids

# Files and approvals. The payout has line numbers of three digits, and a line that is refused.
{ echo 'Order id,Account,Amount'; for line in {100..201}; do echo "L$line,$B,0$((line / 100)).${line:1}"; done; } > lines.csv
echo "FROZEN,$OTHER,3.00" >> lines.csv
printf '%s\n' 'Order id,Account,Amount' "S1,$B,30.00" "S2,$SHOP,20.00" > salaries.csv
as '' file inspect salaries.csv --payer $FIRM --asset DEM --save-layout layout.toml
as CD account freeze $OTHER --grade hold-all --reason Court
refused alice,carol pay-file lines.csv --layout layout.toml --run lines --allow-similar
as '' payments --run lines --order L201
keep PAYMENT '.payments[0].payment'
as alice,carol recall "$PAYMENT" --code DUPL
as bob return "$PAYMENT" 1 --code FOCR
as alice,carol pay-file salaries.csv --layout layout.toml --run salaries --schedule --date "$(date -d '+10 days' +%F)"
as alice transfer 27 DEM --from $FIRM --to $B --for-approval open
as alice transfer 28 DEM --from $FIRM --to $B --for-approval approved
as carol approval approve $FIRM approved --yes

# Commerce
as carol request create DEM 4 --to $SHOP --times 2 --invoice R-1
keep REQUEST '.transaction + ":0"'
as alice request pay "$REQUEST" --by $A
as carol request create DEM 5 --to $SHOP --invoice R-2 --hold-for 1d --return-url https://shop.example/
keep CHECKOUT '.transaction + ":0"'
as alice request accept "$CHECKOUT" --by $A
as carol request create DEM 6 --to $SHOP --invoice R-3 --every month
as carol request create DEM 7 --to $SHOP --invoice R-4 --accept-vouchers
keep COMBINED '.request'
as alice request pay "$COMBINED" --by $A
as carol request refund "$COMBINED" 2 --name R-4
as alice gift create 8 DEM --from $A --shares 2
keep LINK .link
as '' gift claim "$LINK" --to $B
as alice gift pause DEM --from $A
as AB,carol voucher create CARD --issuer AB --name Card --balance DEM --for 900d --redeemers $SHOP --fund $SHOP
as AB asset mint CARD 100 --to $SHOP
as carol card issue 30 CARD --from $SHOP
keep LINK .link
as carol card pay "$LINK" 7 --by $SHOP
as AB,carol voucher create SPRING --issuer AB --name Spring --worth '5 DEM' --for 90d --redeemers $B --fund $SHOP
as AB asset mint SPRING 3 --to $A
as alice,bob voucher redeem SPRING --from $A --by $B --spend 20
as alice voucher present SPRING --from $A
as AB asset create STARS --issuer AB --name Stars --kind points --decimals 0 --expire-after 1 --expiry-period month
as AB asset mint STARS 500 --to $A
as AB asset create PTS --issuer AB --name Points --kind points --decimals 0
as CD asset create MILES --issuer CD --name Miles --kind points --decimals 0
as AB asset mint PTS 500 --to $A
as alice offer create --from $A --give '10 PTS' --want '10 DEM' --parts
keep OFFER '.transaction + ":0"'
as bob offer take "$OFFER" --by $B --pay 2
as alice auction create --from $A --lot '1 PTS' --least '1 DEM' --step 1
keep AUCTION '.transaction + ":0"'
as bob auction bid "$AUCTION" 2 --by $B
as alice auction create --from $A --lot '2 PTS' --least '1 DEM' --kind dutch --start 9 --step 1
as alice auction create --from $A --lot '3 PTS' --least '1 DEM' --kind sealed --deposit 5 --reveal 1h

# Agreements and contracts
as alice escrow arbitrated 40 DEM "${PAY[@]}" --refund-at 30d --arbiter $SHOP
keep AGREEMENT .agreement
as carol agreement divide "$AGREEMENT" --percent 75 --as $SHOP
as alice escrow attested 41 DEM "${PAY[@]}" --refund-at 30d --attested EF/delivery
as alice escrow open 42 DEM "${PAY[@]}" --refund-at 30d --approver $A --secret-sha256 "$TRANSACTION"
as EF attestation publish delivery --by EF
syndic agreement template rent | sed 's/ EUR/ DEM/' > rent.toml
as alice agreement sign rent.toml --as tenant --yes
as '' contract new card
sed -i 's/ EUR/ DEM/' card/contract.toml
as AB contract deploy card --by AB
as alice contract sign card --as cafe --yes
keep CONTRACT .contract
as bob contract sign "$CONTRACT" --as $B --yes
as alice contract call "$CONTRACT" stamp --as $A --for $SHOP

# Customer checks
as AB sealing-key publish "$(sealing_key teller)" --institution AB
as CD sealing-key publish "$(sealing_key till)" --institution CD
as alice transfer 22 DEM "${PAY[@]}" --seal --payer-name Alice --payee-name Bob
as AB kyc attest $A salaries.csv --level 2 --dossier dossier.json
as alice kyc consent $A --to $B

# Securities and exchange
as EF asset create BOND --issuer EF --name Bond --kind security --decimals 0 --allow-list --can-pause --can-claw-back \
  --redeemable-at '100 DEM'
as EF asset allow BOND $DESK $A $B
as EF asset mint BOND 10 --to $A
as EF asset claw-back BOND 1 --from $A --to $B --reason Court
as EF asset pause BOND
as EF asset pause BOND --lift
as EF,carol distribution announce BOND DEM --from $DESK --per-unit 2.50 --record-date 1d --every half-year --count 6
as EF asset create USD --issuer EF --name Dollar
as EF asset mint USD 5000 --to $DESK
as carol fx quote DEM USD 0.55 --provider $DESK --limit 1000 --fee-percent 0.25 --for 1h
as alice fx pay 55 USD --paying DEM "${PAY[@]}" --worst-rate 0.54 --idempotency-key $A/fx
as carol fx quote USD DEM 1.7 --provider $DESK --limit 100 --for 1h --firm

# Settlement and governance
as AB settlement open DEM --every 1d
as AB,alice settlement join DEM --account $A
as CD,bob settlement join DEM --account $B
as alice settlement owe 90 DEM --from AB --to CD --note batch
as bob settlement owe 900000 DEM --from CD --to AB
as bob settlement limit DEM --by CD --counterparty AB --net-debit 1000 --credit-line 200
as AB,CD settlement tariff '100 PTS' '50 MILES' --price '0.40 DEM'
as alice settlement convert 100 PTS --into MILES --account $A
as alice restricted-key grant $A "$(new_key gateway)" --allow interbank,direct --daily-limit '100 DEM'
as AB proposal create --by AB --stake CD=2 --set idle_interval=5000 --reserve-asset GOLD=AB --reason Test
as CD proposal vote 1 --by CD --approve --force
as GH delegate GH --to AB
