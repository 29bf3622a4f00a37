#!/usr/bin/env bash
# Transfers and files of a private and of a shared customer: what arrives, and what a repeat does.
# It runs beside a test network on which AB and CD have private ledgers. Arguments: the shared node, AB's and CD's.
set -euo pipefail
shared=$1 ab=$2 cd=$3 alice=AB11-1001 bob=CD23-2002 carol=CD93-2003 nobody=CD04-404 shop=EF69-4040
structured='<Strd><RfrdDocAmt><RmtdAmt Ccy="DEM">1.00</RmtdAmt></RfrdDocAmt><CdtrRefInf><Ref>RF18539007547034</Ref></CdtrRefInf></Strd>'

# expect STATUS TEXT NODE ARGUMENT...
expect() {
  local status=0
  syndic --node "${@:3}" > said 2>&1 || status=$?
  if [ "$status" != "$1" ] || ! grep -qF -- "$2" said; then echo "expected $1 and '$2', got $status: ${*:4}"; cat said; exit 1; fi
}
# shows NODE ACCOUNT TEXT...: the statement comes to have the first text, and then has the others.
shows() {
  for _ in $(seq 300); do
    expect 0 '' "$1" statement "$2" --from 2020-01-01 --format camt.053 --sealing-key testnet/keys/auditor.key
    if grep -qF -- "$3" said; then break; fi
    sleep 0.2
  done
  for text in "${@:3}"; do grep -qF -- "$text" said || { echo "the statement of $2 lacks $text"; cat said; exit 1; }; done
}
# message ID PAYER TEXT PAYEE...: writes ID.xml, which pays 1.00 DEM to each payee.
message() {
  local number=0
  {
    echo "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pain.001.001.09'><CstmrCdtTrfInitn><GrpHdr><MsgId>$1</MsgId></GrpHdr>"
    echo "<PmtInf><PmtInfId>1</PmtInfId><Dbtr><Nm>Stated Name</Nm><PstlAdr><TwnNm>Delft</TwnNm></PstlAdr></Dbtr>"
    echo "<DbtrAcct><Id><Othr><Id>$2</Id></Othr></Id></DbtrAcct>"
    for payee in "${@:4}"; do
      number=$((number + 1))
      echo "<CdtTrfTxInf><PmtId><EndToEndId>$1-$number</EndToEndId></PmtId><Amt><InstdAmt Ccy='DEM'>1.00</InstdAmt></Amt>"
      echo "<UltmtDbtr><Nm>Parent $1 $number</Nm></UltmtDbtr><CdtrAcct><Id><Othr><Id>$payee</Id></Othr></Id></CdtrAcct>"
      echo "<RmtInf><Ustrd>$3</Ustrd>$structured</RmtInf></CdtTrfTxInf>"
    done
    echo "</PmtInf></CstmrCdtTrfInitn></Document>"
  } > "$1.xml"
}
new_key() { syndic keys new --unprotected --out "$1" --json | jq -r .public; }

holder=$(new_key first.key)
expect 0 '' "$shared" account open $shop --holder "$holder" --holder "$(new_key second.key)" --threshold 1 --key testnet/keys/EF.key
expect 0 '' "$shared" asset mint DEM 100 --to $shop --key testnet/keys/AB.key
expect 0 '' "$cd" account open $carol --holder "$holder" --key testnet/private-CD/keys/CD.key
by_alice=(--key testnet/keys/alice.key --timeout 120) by_shop=(--key first.key --timeout 120)

# A private customer's payout and stored file keep each line's details, and a text is never cut.
message NOW $alice rent $bob $bob $bob $carol $shop
expect 0 '' "$ab" pay-file NOW.xml "${by_alice[@]}"
shows "$cd" $carol 'Parent NOW 4' "$structured" '<UETR>' Alice
shows "$shared" $shop 'Parent NOW 5' "$structured" NOW-5 $alice
whole=$(printf 'x%.0s' $(seq 139))y
message LATER $alice "$whole" $carol
expect 0 'stored' "$ab" pay-file LATER.xml --schedule --date "$(date -u -d '+8 seconds' +%FT%TZ)" "${by_alice[@]}"
message LONG $alice "$whole</Ustrd><Ustrd>more" $bob
expect 2 'more than 140 characters' "$ab" pay-file LONG.xml "${by_alice[@]}"

# A shared customer's order is paid once, and only to its first payee.
order=(transfer 2 DEM --from "$shop" --run june --order 1 --remittance 'secret text' --payer-name 'Corner Shop')
expect 0 'settled with CD' "$shared" "${order[@]}" --to $bob "${by_shop[@]}"
expect 0 'already paid' "$shared" "${order[@]}" --to $bob "${by_shop[@]}"
expect 1 'different details' "$shared" "${order[@]}" --to $carol "${by_shop[@]}"
shows "$cd" $bob 'Corner Shop' 'secret text'
for said in 'done:' 'already done'; do
  expect 0 "$said" "$shared" transfer 3 DEM --from $shop --to $alice --idempotency-key $shop/once "${by_shop[@]}"
done
expect 1 AC01 "$shared" transfer 4 DEM --from $shop --to $nobody "${by_shop[@]}"
expect 2 'exact amount' "$shared" transfer all DEM --from $shop --to $bob "${by_shop[@]}"

message WAGES $shop wages $bob $carol $alice $nobody
for outcome in paid 'paid before'; do
  expect 1 '1 orders to other banks were returned' "$shared" pay-file WAGES.xml "${by_shop[@]}"
  [ "$(grep -c ",$outcome," WAGES.xml.WAGES.result.csv)" = 3 ]
done
shows "$cd" $carol 'Parent WAGES 2' 'Stated Name' Delft
expect 2 'keys that began this run' "$shared" pay-file WAGES.xml --only-new --key second.key
message DATED $shop wages $bob
expect 2 'a stored file cannot pay' "$shared" pay-file DATED.xml --for-approval --allow-similar "${by_shop[@]}"

# Rows without references: another payee is no repeat, and another key does not hide one.
printf 'id,payer,payee,amount,currency\n1,%s,%s,7.00,DEM\n' $shop $bob > rows.csv
expect 0 '' "$shared" pay-file rows.csv --run first --dry-run
rows=(pay-file rows.csv --layout rows.csv.layout.toml)
expect 0 '' "$shared" "${rows[@]}" --run first "${by_shop[@]}"
expect 2 questions.csv "$shared" "${rows[@]}" --run second --only-new --key second.key
sed -i s/$bob/$carol/ rows.csv
expect 2 'sealed payee' "$shared" "${rows[@]}" --run first --result other.csv "${by_shop[@]}"

expect 0 86.00 "$shared" balance $shop DEM
expect 0 '' "$shared" payments --account $shop --json
if grep -E "secret text|$bob|$carol|$alice" said; then exit 1; fi
shows "$cd" $carol 'Parent LATER 1' "$whole"

# Alice paid the shop through her bank's settlement account, and a transfer back to that account would not reach her.
bank=AB57-9000
expect 2 'syndic return' "$shared" transfer 1 DEM --from $shop --to $bank "${by_shop[@]}"
message BACK $shop refund $bank
expect 2 'syndic return' "$shared" pay-file BACK.xml "${by_shop[@]}"
expect 0 '' "$shared" transfer 1 DEM --from $shop --to $bank --to-bank "${by_shop[@]}"
