// Generated from docs/reference/openapi.json by `npm run generate`. Do not edit.

export interface paths {
    "/health/live": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Liveness probe: checks that the node process is healthy. */
        get: operations["get_live"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/health/ready": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Readiness probe: checks that the node is synced and receives new blocks. */
        get: operations["get_ready"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/metrics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns metrics in the Prometheus text format. */
        get: operations["get_metrics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/openapi.json": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns this OpenAPI document. */
        get: operations["get_openapi"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/accounts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists accounts, in ascending order. */
        get: operations["list_accounts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/accounts/query": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Tells which of many accounts are missing, frozen or closed. */
        post: operations["query_accounts"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/accounts/{account}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns an account. */
        get: operations["get_account"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/accounts/{account}/balances": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the balances of an account. */
        get: operations["get_balances"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/accounts/{account}/history": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the transactions that affected an account, newest first.
         * @description A page ends at a block boundary where possible, so it may have more entries than `limit`. It may have fewer if the
         *     transactions have many postings. Each line of a payout is an entry of its own. Use `next` to fetch the following page.
         */
        get: operations["get_history"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/accounts/{account}/key-recovery": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the pending key recovery of an account, or 404 if there is none. */
        get: operations["get_key_recovery"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/accounts/{account}/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the orders that an account has paid, newest first.
         * @description The list covers the retention period of idempotency keys. A page covers about `limit` transactions of the account's
         *     history, in whole blocks.
         */
        get: operations["list_paid_orders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/agreements": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists agreements and escrows, or returns one by its id.
         * @description Without `id`, all agreements are read through, page by page.
         */
        get: operations["list_agreements"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/aliases": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the aliases of an account or institution, oldest first. */
        get: operations["list_aliases"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/aliases/query": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Resolves BICs, IBANs and domestic account numbers. */
        post: operations["query_aliases"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/assets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the assets. */
        get: operations["list_assets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/assets/{asset}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns an asset. */
        get: operations["get_asset"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/assets/{asset}/holders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the largest holders of an asset.
         * @description A credential sees only its own accounts. The node reads all balances for this, so it is slow on a large ledger.
         */
        get: operations["list_holders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/attestations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns an attestation. */
        get: operations["get_attestation"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/attesters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the institutions whose customer checks count for an asset. */
        get: operations["get_attesters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/auctions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the auctions that accept bids or reveals. */
        get: operations["list_auctions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/auctions/{auction}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns an auction. */
        get: operations["get_auction"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/audit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Audits the ledger state.
         * @description Reads every state entry at one height and, with `history`, every block and receipt up to that height. This can take
         *     a long time on a large chain, and there is no timeout. Only one audit runs at a time. Closing the connection cancels
         *     it.
         */
        get: operations["get_audit"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/blocks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists blocks, newest first. */
        get: operations["list_blocks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/blocks/{height}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a block and its transactions. */
        get: operations["get_block"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/bookings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists or searches bookings, oldest first.
         * @description The filters by end-to-end id, order id, counterparty, amount, account and time use indexes. The first search after many
         *     new blocks may answer `not-ready` while it indexes them; repeat it. A credential sees only the bookings of its accounts.
         */
        get: operations["list_bookings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/campaigns": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a merchant's permission to run campaigns, and its paused campaigns. */
        get: operations["get_campaigns"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the coupons, dividends and principal that an account could not be paid yet.
         * @description The funds stay reserved in the payer's account, and nodes pay them as soon as they can.
         */
        get: operations["list_claims"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/collections/query": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Looks up many collections by their idempotency keys.
         * @description The key of a collection belongs to its creditor, so `payer` is the creditor's account here.
         */
        post: operations["query_collections"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/consents": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the mandates, standing orders and ordinary quotes that let others debit an account.
         * @description These are what `authority-suspend` covers. All quotes are read through, so a page can be empty although more follow.
         */
        get: operations["list_consents"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists contracts, or returns one by its id.
         * @description Any credential can read a public contract by its id. Without `id`, all contracts are read through, page by page.
         */
        get: operations["list_contracts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts/modules": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the WebAssembly module of a contract. */
        get: operations["get_module"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts/records": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns what a contract stores about an account. */
        get: operations["get_contract_record"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/distributions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the dividend, coupons or redemption that is announced for a security. */
        get: operations["get_distribution"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/distributions/funding": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns what the next date of a distribution needs, the payer's limit for it, and the delay of the payment. */
        get: operations["get_funding"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/election": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Performs a dry run of the next election.
         * @description Use it to check whether the other validators would still have a quorum before a validator withdraws or changes its
         *     vote key.
         */
        get: operations["hold_election"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Streams blocks and transactions as server-sent events.
         * @description The stream starts after the cursor in `Last-Event-ID` or `after`, and continues until either side closes it. Each
         *     message's `data` is an event in JSON. Without a cursor, the stream starts with the next block, and its first message
         *     is an `id` without data. That id, which is also in the `Syndic-Cursor` header, is the cursor to reconnect with until
         *     the first event arrives. The node returns 404 if the cursor is before its first block or after its latest block, or
         *     if `chain` does not match. A node that is still catching up to the cursor returns 503.
         */
        get: operations["stream_events"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/genesis": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the genesis file. */
        get: operations["get_genesis"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/gifts/{gift}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a gift.
         * @description Reading a gift does not claim it. A gift is identified by the public key of the secret that follows `#` in its link.
         *     Browsers never send that secret to the server.
         */
        get: operations["get_gift"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/holders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns whether an account is on an asset's allow-list, and when its points expire. */
        get: operations["get_holder"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/holds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists holds.
         * @description With `payer` only that account's holds are read; any other filter reads through all holds, page by page.
         */
        get: operations["list_holds"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/holds/lookup": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a hold, or the fence in its place.
         * @description While a capture is deferred, the answer also has `deferred_capture`: its amount in minor units, as a string.
         */
        get: operations["get_hold"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/institutions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists all institutions. */
        get: operations["list_institutions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/kyc": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns an account's customer check, and its holder's consents.
         * @description The credential of an account that a consent names may read it too, and sees only that consent.
         */
        get: operations["get_kyc"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/mandates": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists mandates, with what is left of their limits and what is announced.
         * @description With `payer` only that account's mandates are read; otherwise all mandates are read through, page by page.
         */
        get: operations["list_mandates"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/offers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the open offers. */
        get: operations["list_offers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/offers/{offer}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns an offer. */
        get: operations["get_offer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Looks up an order by its idempotency key. */
        get: operations["get_order"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/orders/query": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Looks up many orders by their idempotency keys. */
        post: operations["query_orders"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/parameters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the consortium's current parameters.
         * @description Changes to consensus and election parameters apply from the next epoch.
         */
        get: operations["get_parameters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/payments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists or searches payments, oldest first.
         * @description Each payment is listed once, with its originator, its beneficiary and an id that names it alone. The filters, their indexes
         *     and the paging are those of bookings. The filters by account, counterparty, asset and amount match a payment as a whole, or
         *     one of its legs. A credential sees the payments in which one of its accounts takes part, and only that account's legs.
         */
        get: operations["list_payments"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/payouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists an account's payouts that the ledger still remembers. */
        get: operations["list_payouts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proofs/balance": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a Merkle proof of an account's balance.
         * @description The proof is for the latest height that a quorum has attested. It can be verified offline against the genesis or a
         *     checkpoint. A zero balance can be proved too.
         */
        get: operations["prove_balance"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proofs/line": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns a Merkle proof of one payout line and of whether it was paid.
         * @description Unlike the proof of the transaction's receipt, it shows no other line and no balance. It is available for as long as the
         *     ledger remembers the payout, to credentials whose scope has the institution of the payer or the payee.
         */
        get: operations["prove_line"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proofs/receipt": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a Merkle proof of a transaction's receipt. */
        get: operations["prove_receipt"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proofs/steps": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns an epoch-change proof from a given epoch to the current validator set.
         * @description A client that trusts the starting validator set can verify each step without trusting the node.
         */
        get: operations["list_steps"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proofs/transactions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Returns the evidence for the bookings of some transactions.
         * @description For each transaction it has the proof of the receipt, the block and the content. A statement with this evidence can be
         *     verified offline.
         */
        post: operations["prove_transactions"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proposals": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the proposals.
         * @description Old proposals are pruned, so a page can be short or empty even if more pages follow.
         */
        get: operations["list_proposals"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proposals/trial": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Performs a dry run of a proposal.
         * @description No signature is needed, and nothing is stored.
         */
        post: operations["try_proposal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/proposals/{proposal}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a proposal. */
        get: operations["get_proposal"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/quote-status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns whether a quote is firm, and whether its provider can pay the whole remaining limit now. */
        get: operations["get_quote_status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the quotes that have not expired.
         * @description A quote that no payment could use now is left out: its provider is closed or frozen, has suspended it, may not receive the
         *     asset or has nothing to pay with, or one of the assets is paused. A provider sees these by naming itself in `provider`.
         */
        get: operations["list_quotes"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/records": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the record of a notarised document. */
        get: operations["get_record"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/redemptions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the redemptions that an account accepted or funded, newest first.
         * @description A redemption is listed for as long as the ledger retains its code, and only if this node has its block.
         */
        get: operations["list_redemptions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/requests": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the open payment requests from or to an account. */
        get: operations["list_requests"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/requests/{request}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a payment request. */
        get: operations["get_request"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/reservations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists an account's open gifts, offers, auctions, presented vouchers, holds and other reservations. */
        get: operations["list_reservations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/reserved-units": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the holds, offers, agreements and other entries that reserve an account's units of an asset.
         * @description The scope must have the account or, for an asset with claw-back, the issuer or its successor. All reservations are read
         *     through, so a page can be empty although more follow.
         */
        get: operations["list_reserved_units"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/restricted-keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the restricted keys that can sign for an account or institution. */
        get: operations["list_restricted_keys"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/sealing-keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the keys to which payment details and customer documents are sealed. */
        get: operations["list_sealing_keys"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/settlement": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns who owes whom in a clearing, what would settle now, and the liquidity that each member lacks.
         * @description A credential sees the members whose settlement accounts it may see.
         */
        get: operations["get_clearing"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/settlement/obligations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists a debtor's queued obligations. */
        get: operations["list_obligations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/settlement/reports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the report of one of the last 1,000 cycles. */
        get: operations["get_report"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/settlement/tariffs": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the tariff at which one kind of points converts to another. */
        get: operations["get_tariff"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/shown/{code}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Looks up a voucher by its redemption code.
         * @description Reading does not redeem the voucher. Redemption requires the code's secret key and the merchant's keys.
         */
        get: operations["get_shown"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/standing-orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists an account's standing orders. */
        get: operations["list_standing_orders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the status of the node. */
        get: operations["get_status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/successors": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the successors of removed institutions. */
        get: operations["list_successors"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/transactions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Submits one transaction.
         * @description Submission is idempotent: the same signed transaction can be resubmitted to any node. It is executed at most once,
         *     and a resubmission returns the original outcome. The status is 200 if the outcome is known, and 202 if it is not. A
         *     202 is possible even after `valid_until`, because an earlier submission may still be included in a block. The status
         *     is 410 only if the transaction was not executed and never will be. After a 202, resubmit until the outcome is known:
         *     a full block may have skipped the transaction, and nodes do not resubmit it for you.
         */
        post: operations["submit_transaction"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/transactions/batch": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Submits many transactions.
         * @description Each transaction is accepted or rejected individually, and the response does not wait for outcomes. A transaction
         *     that was already executed is reported as `duplicate`: query its outcome. `expired` is reported only if the
         *     transaction was not executed and never will be. In a binary body, each encoded transaction is prefixed with its
         *     length as a 4-byte little-endian integer. If any transaction is outside the credential's scope, the whole request is
         *     refused with 403; if any returns a payment that this node does not find, with 400.
         */
        post: operations["submit_batch"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/transactions/prepare": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Builds an unsigned transaction from instructions.
         * @description For clients that do not implement the wire format: sign `signing_bytes`, then submit `content` with the signatures.
         *     `meaning` is derived from the encoded content, not from the request. To retry safely, send the `reference` and
         *     `valid_until` of the first response.
         */
        post: operations["prepare_transaction"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/transactions/query": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Returns the outcomes of many transactions.
         * @description A response holds about 20,000 postings at most. Outcomes that do not fit are reported as `unknown`, like those that
         *     are not known yet. Repeat the query with only the `unknown` ids.
         */
        post: operations["query_transactions"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/transactions/{transaction}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the status of a transaction. */
        get: operations["get_transaction"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/validators": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists the validators.
         * @description Leader slots are counted up to the last executed block, in the same way as for jailing.
         */
        get: operations["list_validators"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/vouchers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the voucher assets. */
        get: operations["list_vouchers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/vouchers/{asset}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns a voucher asset with its terms and redemption totals. */
        get: operations["get_voucher"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/wallets/{key}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Finds the accounts of a wallet's key.
         * @description These are the accounts that gift claims opened for this one key, so a wallet can be restored from its key alone. An
         *     account whose number an institution chose is not found.
         */
        get: operations["get_wallet"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description An account. */
        Account: {
            /** @description The account id, such as `YZ17-87144583`. */
            account: string;
            /** @description The freeze grade, if the account is frozen. */
            freeze_grade?: components["schemas"]["FreezeGrade"];
            /** @description The reason for the freeze. */
            freeze_reason?: string;
            /**
             * Format: int32
             * @description The number of assets with a non-zero balance.
             */
            holdings: number;
            /** @description The institution that opened the account. */
            institution: string;
            /** @description The keys that control the account. */
            keys: components["schemas"]["WeightedKey"][];
            /** @description The account's display name; empty if it has none. */
            label: string;
            /** @description When the account was opened, in milliseconds since 1970. */
            opened: components["schemas"]["Whole"];
            /** @description The account status. */
            status: components["schemas"]["AccountStatus"];
            /**
             * Format: int32
             * @description The total key weight required to authorize a transaction.
             */
            threshold: number;
        };
        /**
         * @description Closes an empty account. Its institution signs.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "account-close"
         *     }
         */
        AccountCloseInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "account-close";
        };
        /** @description An account. */
        AccountEntry: {
            /** @description The account. */
            account: string;
            /** @description The initial balances, sorted by asset code. */
            holdings: components["schemas"]["HoldingEntry"][];
            /** @description The keys that control the account. */
            keys: components["schemas"]["KeysEntry"];
            /** @description The account's display name; empty if it has none. */
            label: string;
        };
        /**
         * @description Freezes an account. Its institution signs.
         * @example {
         *       "account": "AB11-1001",
         *       "grade": "hold-new",
         *       "kind": "account-freeze",
         *       "reason": "Case 2026-41"
         *     }
         */
        AccountFreezeInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account: string;
            /** @description The freeze grade. */
            grade: components["schemas"]["FreezeGrade"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "account-freeze";
            /** @description A free-text reason. At most 140 bytes of UTF-8. */
            reason?: string;
        };
        /**
         * @description Sets the label of an account. The account signs.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "account-label",
         *       "label": "Payroll"
         *     }
         */
        AccountLabelInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "account-label";
            /** @description The account's display name. At most 70 bytes of UTF-8. */
            label: string;
        };
        /**
         * @description Opens an account. Its institution signs.
         * @example {
         *       "account": "AB11-1001",
         *       "keys": [
         *         {
         *           "key": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *           "weight": 1
         *         }
         *       ],
         *       "kind": "account-open",
         *       "label": "Payroll",
         *       "threshold": 1
         *     }
         */
        AccountOpenInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account: string;
            /** @description The keys that will control the account. */
            keys: components["schemas"]["WeightedKey"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "account-open";
            /** @description The account's display name. At most 70 bytes of UTF-8. */
            label?: string;
            /**
             * Format: int32
             * @description The total key weight required to authorize a transaction.
             */
            threshold?: number;
        };
        /** @description Accounts in ascending order. */
        AccountPage: {
            /** @description The accounts. */
            accounts: components["schemas"]["Account"][];
            /** @description Cursor for the next page: pass it as `after`. Absent on the last page. */
            next?: string;
        };
        /**
         * @description Replaces the keys of an account. Its present keys sign.
         * @example {
         *       "account": "AB11-1001",
         *       "keys": [
         *         {
         *           "key": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *           "weight": 1
         *         }
         *       ],
         *       "kind": "account-set-keys",
         *       "threshold": 1
         *     }
         */
        AccountSetKeysInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account: string;
            /** @description The keys that will control the account. */
            keys: components["schemas"]["WeightedKey"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "account-set-keys";
            /**
             * Format: int32
             * @description The total key weight required to authorize a transaction.
             */
            threshold?: number;
        };
        /**
         * @description The status of an account.
         * @enum {string}
         */
        AccountStatus: "active" | "frozen" | "closed";
        /**
         * Format: account
         * @description An account id with its check digits, such as `AB11-1001`.
         */
        AccountText: string;
        /**
         * @description Lifts the freeze of an account. Its institution signs.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "account-unfreeze"
         *     }
         */
        AccountUnfreezeInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "account-unfreeze";
        };
        /** @description Those of some accounts that are not known to be active. */
        AccountsAnswer: {
            /** @description Those outside the credential's scope. */
            hidden: components["schemas"]["AccountText"][];
            /** @description Those that do not exist. */
            missing: components["schemas"]["AccountText"][];
            /** @description Those that are frozen or closed. */
            restricted: components["schemas"]["RestrictedAccount"][];
        };
        /** @description Accounts whose status is wanted. */
        AccountsRequest: {
            /** @description Up to 1000 accounts. */
            accounts: components["schemas"]["AccountText"][];
        };
        /**
         * @description Submits evidence of equivocation.
         * @example {
         *       "accusation": "024142af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f326207010100af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f32620102af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f326200af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262",
         *       "kind": "accuse"
         *     }
         */
        AccuseInstruction: {
            /**
             * Format: hex
             * @description Evidence of equivocation: two conflicting messages signed by one validator. The value is the hex encoding of
             *     `accusation` in `docs/reference/wire-format.md`.
             */
            accusation: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "accuse";
        };
        /**
         * Format: account-or-institution
         * @description An account id or an institution code.
         */
        ActorText: string;
        /** @description An agreement. */
        Agreement: {
            /** @description Who has agreed to end it early. */
            cancelled_by: components["schemas"]["AccountText"][];
            /** @description Where each clause stands. */
            clauses: components["schemas"]["ClauseProgress"][];
            /** @description When it was first signed, in milliseconds since 1970. */
            created: components["schemas"]["Whole"];
            /** @description Its id, which is the hash of its terms. */
            id: components["schemas"]["DigestText"];
            /** @description The secrets that were revealed. */
            preimages: components["schemas"]["HexText"][];
            /** @description The keys that have signed. */
            signatures: components["schemas"]["PartySignature"][];
            /** @description Its stage. */
            status: components["schemas"]["Stage"];
            /** @description Its terms. */
            terms: components["schemas"]["AgreementTerms"];
        };
        /**
         * @description Approves a clause.
         * @example {
         *       "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "by": "AB11-1001",
         *       "clause": 1,
         *       "kind": "agreement-approve"
         *     }
         */
        AgreementApproveInstruction: {
            /** @description The id of the agreement. */
            agreement: components["schemas"]["DigestText"];
            /** @description The account that approves and signs. */
            by: components["schemas"]["AccountText"];
            /**
             * Format: int32
             * @description The number of the clause, from 1.
             */
            clause: number;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-approve";
        };
        /**
         * @description Agrees to end the agreement. It ends when all parties and payees have.
         * @example {
         *       "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "by": "AB11-1001",
         *       "kind": "agreement-cancel"
         *     }
         */
        AgreementCancelInstruction: {
            /** @description The id of the agreement. */
            agreement: components["schemas"]["DigestText"];
            /** @description The party or payee, who signs. */
            by: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-cancel";
        };
        /**
         * @description What happened to an agreement.
         * @enum {string}
         */
        AgreementChange: "signed" | "activated" | "approved" | "revealed" | "cancel-requested" | "completed" | "cancelled";
        /** @description One clause. */
        AgreementClause: {
            /** @description An account that may divide the payments of `then`. */
            arbiter?: components["schemas"]["AccountText"];
            /** @description The deadline (exclusive), in milliseconds since 1970. */
            deadline: components["schemas"]["Whole"];
            /** @description What is paid at the deadline if no alternative holds. */
            otherwise: components["schemas"]["AgreementPayment"][];
            /** @description What is paid then, together or not at all. */
            then: components["schemas"]["AgreementPayment"][];
            /** @description Up to 4 alternatives of up to 4 conditions. All conditions of one alternative must hold before the deadline. */
            when: components["schemas"]["AgreementCondition"][][];
        };
        /**
         * @description Something that becomes true at a time, and stays true.
         *     - `after`, with `time`: A time has come.
         *     - `preimage`, with `sha256`: Somebody has revealed a secret of 32 bytes.
         *     - `approved`, with `at_least`, `by`: Enough accounts have approved the clause.
         *     - `attested`, with `institution`, `max`, `min`, `topic`: An institution has attested a value, after the first signature.
         *     - `paid`, with `end_to_end_id`, `payment`: Transfers have added up to a payment, after the last signature.
         *     - `performed`, with `clause`: An earlier clause was performed.
         */
        AgreementCondition: {
            /**
             * Format: int32
             * @description How many of them.
             */
            at_least?: number;
            /** @description The accounts, at most 8. */
            by?: components["schemas"]["AccountText"][];
            /**
             * Format: int32
             * @description The number of the clause, from 1.
             */
            clause?: number;
            /** @description The end-to-end id of the transfers. */
            end_to_end_id?: components["schemas"]["IdText"];
            /** @description The institution. */
            institution?: components["schemas"]["InstitutionText"];
            /** @enum {string} */
            kind: "after" | "preimage" | "approved" | "attested" | "paid" | "performed";
            /** @description The highest value that counts. */
            max?: components["schemas"]["Whole"];
            /** @description The lowest value that counts. */
            min?: components["schemas"]["Whole"];
            /** @description The payment. */
            payment?: components["schemas"]["AgreementPayment"];
            /** @description The SHA-256 hash of the secret. */
            sha256?: components["schemas"]["DigestText"];
            /** @description The time, in milliseconds since 1970. */
            time?: components["schemas"]["Whole"];
            /** @description What the attestation is about. */
            topic?: components["schemas"]["TopicText"];
        };
        /**
         * @description Has a share of a clause's payments made, and the rest released. From protocol 4 on, a division during a pause is
         *     recorded, and paid when the pause ends.
         * @example {
         *       "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "basis_points": 5000,
         *       "by": "AB11-1001",
         *       "clause": 1,
         *       "kind": "agreement-divide"
         *     }
         */
        AgreementDivideInstruction: {
            /** @description The id of the agreement. */
            agreement: components["schemas"]["DigestText"];
            /**
             * Format: int32
             * @description The share, from 0 to 10,000.
             */
            basis_points: number;
            /** @description The arbiter, who signs. */
            by: components["schemas"]["AccountText"];
            /**
             * Format: int32
             * @description The number of the clause, from 1.
             */
            clause: number;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-divide";
        };
        /** @description A page of agreements, in no particular order. */
        AgreementPage: {
            /** @description The agreements. */
            agreements: components["schemas"]["Agreement"][];
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: components["schemas"]["DigestText"];
        };
        /** @description A payment of a clause. Its payer is a party. */
        AgreementPayment: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The account that pays. */
            from: components["schemas"]["AccountText"];
            /** @description The account that is paid. */
            to: components["schemas"]["AccountText"];
        };
        /**
         * @description Ends the agreement, and returns the reserved funds to their payers. The only payee of the open clauses signs. Needs
         *     protocol 4.
         * @example {
         *       "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "by": "CD23-2002",
         *       "kind": "agreement-refund"
         *     }
         */
        AgreementRefundInstruction: {
            /** @description The id of the agreement. */
            agreement: components["schemas"]["DigestText"];
            /** @description The payee, who signs. */
            by: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-refund";
        };
        /**
         * @description Reveals a secret. Any key may sign.
         * @example {
         *       "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "agreement-reveal",
         *       "preimage": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
         *     }
         */
        AgreementRevealInstruction: {
            /** @description The id of the agreement. */
            agreement: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-reveal";
            /** @description The secret: 32 bytes. */
            preimage: components["schemas"]["HexText"];
        };
        /**
         * @description Decides the clauses that are due. Any key may sign; nodes send it by themselves.
         * @example {
         *       "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "agreement-run"
         *     }
         */
        AgreementRunInstruction: {
            /** @description The id of the agreement. */
            agreement: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-run";
        };
        /**
         * @description Some keys of a party sign the terms. The first signature creates the draft, and the last reserves the funds.
         * @example {
         *       "keys": [
         *         "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"
         *       ],
         *       "kind": "agreement-sign",
         *       "party": "AB11-1001",
         *       "terms": {
         *         "clauses": [
         *           {
         *             "deadline": "1798761600000",
         *             "otherwise": [],
         *             "then": [
         *               {
         *                 "amount": "90000",
         *                 "asset": "EUR",
         *                 "from": "AB11-1001",
         *                 "to": "CD23-2002"
         *               }
         *             ],
         *             "when": [
         *               [
         *                 {
         *                   "at_least": 1,
         *                   "by": [
         *                     "AB11-1001"
         *                   ],
         *                   "kind": "approved"
         *                 }
         *               ]
         *             ]
         *           }
         *         ],
         *         "parties": [
         *           "AB11-1001"
         *         ],
         *         "reference": "flat-12",
         *         "sign_by": "1798761600000",
         *         "title": "Deposit"
         *       }
         *     }
         */
        AgreementSignInstruction: {
            /** @description The keys of the party that sign now. Each must also sign the transaction. */
            keys: components["schemas"]["PublicKeyText"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-sign";
            /** @description The party's account. */
            party: components["schemas"]["AccountText"];
            /** @description The terms. */
            terms: components["schemas"]["AgreementTerms"];
        };
        /** @description What the parties of an agreement sign. */
        AgreementTerms: {
            /** @description The clauses, at most 16. */
            clauses: components["schemas"]["AgreementClause"][];
            /** @description The accounts that must sign, at most 8. */
            parties: components["schemas"]["AccountText"][];
            /** @description The parties' reference, which its payments carry as their end-to-end id. */
            reference: components["schemas"]["IdText"];
            /** @description Until when they can sign (exclusive), in milliseconds since 1970. */
            sign_by: components["schemas"]["Whole"];
            /** @description What it is about. */
            title: components["schemas"]["ReasonText"];
        };
        /**
         * @description Withdraws a draft or, from protocol 4 on, the account's consent to cancel. Any one key of the account signs.
         * @example {
         *       "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "agreement-withdraw",
         *       "party": "AB11-1001"
         *     }
         */
        AgreementWithdrawInstruction: {
            /** @description The id of the agreement. */
            agreement: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "agreement-withdraw";
            /** @description The party's account. */
            party: components["schemas"]["AccountText"];
        };
        /**
         * @description Registers an alias. The owner's institution signs. Needs protocol 3.
         * @example {
         *       "alias": "DE89370400440532013000",
         *       "kind": "alias-add",
         *       "owner": "AB11-1001"
         *     }
         */
        AliasAddInstruction: {
            /** @description The alias. */
            alias: components["schemas"]["AliasText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "alias-add";
            /** @description The account or institution. */
            owner: components["schemas"]["ActorText"];
        };
        /** @description Whom some aliases name. */
        AliasOwners: {
            /** @description For each alias, in request order, the accounts or institutions that it names: at most one per institution. */
            owners: string[][];
        };
        /**
         * @description Removes an alias. The owner's institution signs.
         * @example {
         *       "alias": "COBADEFF",
         *       "kind": "alias-remove",
         *       "owner": "AB"
         *     }
         */
        AliasRemoveInstruction: {
            /** @description The alias. */
            alias: components["schemas"]["AliasText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "alias-remove";
            /** @description The account or institution. */
            owner: components["schemas"]["ActorText"];
        };
        /** @description A BIC, IBAN or domestic number: in capitals, without spaces, leading zeros or a head office's branch code. At most 34 bytes of UTF-8. */
        AliasText: string;
        /** @description Some aliases. */
        Aliases: {
            /** @description The aliases. A request can have 1000, in any spelling. */
            aliases: string[];
        };
        /** @description An announced collection. */
        AnnouncedCollection: {
            /** @description Its amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description When it is due, in milliseconds since 1970. */
            due: components["schemas"]["Whole"];
            /** @description Whether the payer has refused it. */
            is_refused: boolean;
            /** @description Its order id. */
            order: components["schemas"]["IdText"];
            /** @description The run of its order key. */
            run: components["schemas"]["RunText"];
        };
        /** @description An asset. */
        Asset: {
            /** @description The asset code, such as `CZK`. */
            asset: string;
            /** @description Whether the issuer may freeze holdings of the asset. */
            can_freeze: boolean;
            /**
             * Format: int32
             * @description Number of decimal places.
             */
            decimals: number;
            /** @description The issuing institution. */
            issuer: string;
            /** @description The asset type. */
            kind: components["schemas"]["AssetKind"];
            /** @description The display name. */
            name: string;
            /** @description Its further rules, if it has any. A security has the kind `points`, and says here what it is. */
            policy?: components["schemas"]["AssetPolicy"];
            /** @description The current supply, in minor units. */
            supply: components["schemas"]["Whole"];
            /** @description The supply cap, in minor units. */
            supply_max?: components["schemas"]["Whole"];
        };
        /** @description The totals of one asset. */
        AssetAudit: {
            /** @description The asset. */
            asset: string;
            /**
             * Format: int32
             * @description Number of decimal places.
             */
            decimals: number;
            /** @description The number of accounts that hold the asset. */
            holders: components["schemas"]["Whole"];
            /** @description The sum of all holdings, in minor units. */
            holdings: components["schemas"]["Whole"];
            /** @description Totals per institution, sorted by institution code. */
            institutions: components["schemas"]["InstitutionTotal"][];
            /** @description The recorded supply, in minor units. */
            supply: components["schemas"]["Whole"];
        };
        /**
         * @description Destroys units. Their holder signs.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "from": "AB11-1001",
         *       "kind": "asset-burn"
         *     }
         */
        AssetBurnInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /**
             * Format: account
             * @description The payer's account.
             */
            from: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "asset-burn";
        };
        /**
         * @description Creates an asset. The issuer signs.
         * @example {
         *       "asset": "EUR",
         *       "asset_kind": "currency",
         *       "can_freeze": true,
         *       "decimals": 2,
         *       "issuer": "AB",
         *       "kind": "asset-create",
         *       "name": "Euro",
         *       "supply_max": "2500"
         *     }
         */
        AssetCreateInstruction: {
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /** @description The asset type. */
            asset_kind: components["schemas"]["AssetKind"];
            /** @description Whether the issuer may freeze holdings of the asset. */
            can_freeze?: boolean;
            /**
             * Format: int32
             * @description The asset's number of decimal places.
             */
            decimals: number;
            /**
             * Format: institution
             * @description The institution that creates the asset.
             */
            issuer: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "asset-create";
            /** @description The asset's display name. At most 64 bytes of UTF-8. */
            name: string;
            /** @description The asset's supply cap. */
            supply_max?: components["schemas"]["Whole"];
        };
        /** @description An asset. */
        AssetEntry: {
            /** @description The asset code. */
            asset: string;
            /** @description Whether the issuer may freeze holdings of the asset. */
            can_freeze: boolean;
            /**
             * Format: int32
             * @description Number of decimal places.
             */
            decimals: number;
            /** @description The issuing institution. */
            issuer: string;
            /** @description The asset type. */
            kind: components["schemas"]["AssetKind"];
            /** @description The display name. */
            name: string;
            /** @description The supply cap, in minor units. */
            supply_max?: components["schemas"]["Whole"];
        };
        /**
         * @description Freezes one balance, or without `grade` lifts the freeze. The issuer signs.
         * @example {
         *       "account": "AB11-1001",
         *       "asset": "EUR",
         *       "grade": "hold-new",
         *       "kind": "asset-freeze-holder"
         *     }
         */
        AssetFreezeHolderInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account: string;
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /** @description The freeze grade. */
            grade?: components["schemas"]["FreezeGrade"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "asset-freeze-holder";
        };
        /** @description An account with a balance in an asset. */
        AssetHolder: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description Its balance, including what is reserved, in minor units. */
            balance: components["schemas"]["Whole"];
            /** @description The account's name. */
            label?: string;
        };
        /** @description The largest holders of an asset. */
        AssetHolders: {
            /** @description The number of all holders in the credential's scope. */
            count: components["schemas"]["Whole"];
            /** @description The holders, largest first. */
            holders: components["schemas"]["AssetHolder"][];
        };
        /**
         * @description The type of an asset.
         * @enum {string}
         */
        AssetKind: "currency" | "points" | "voucher";
        /** @description A page of assets, sorted by code. */
        AssetList: {
            /** @description The assets. */
            assets: components["schemas"]["Asset"][];
            /** @description Cursor for the next page: pass it as `after`. Absent on the last page. */
            next?: string;
        };
        /**
         * @description Issues units to an account. The issuer signs.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "kind": "asset-mint",
         *       "to": "CD23-2002"
         *     }
         */
        AssetMintInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "asset-mint";
            /**
             * Format: account
             * @description The payee's account.
             */
            to: string;
        };
        /** @description The policy of an asset. */
        AssetPolicy: {
            /** @description Whether transfers are stopped. */
            is_paused: boolean;
            /** @description Whether the redemption of the security has begun. */
            is_redeemed: boolean;
            /** @description Its rules, less the powers that were given up. */
            terms: components["schemas"]["PolicyTerms"];
        };
        /**
         * Format: asset-prefix
         * @description The first characters of asset codes, such as `CAFE`.
         */
        AssetPrefixText: string;
        /**
         * Format: asset
         * @description An asset code, such as `EUR`.
         */
        AssetText: string;
        /** @description An attestation. */
        Attestation: {
            /** @description When it was published, in milliseconds since 1970. */
            published: components["schemas"]["Whole"];
            /** @description What the attestation is about. */
            topic: components["schemas"]["TopicText"];
            /** @description The value. */
            value: components["schemas"]["Whole"];
        };
        /**
         * @description States a value, once for each topic. The institution's operator keys sign.
         * @example {
         *       "by": "AB",
         *       "kind": "attestation-publish",
         *       "topic": "delivery 4711",
         *       "value": "1"
         *     }
         */
        AttestationPublishInstruction: {
            /** @description The institution. */
            by: components["schemas"]["InstitutionText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "attestation-publish";
            /** @description What the attestation is about. */
            topic: components["schemas"]["TopicText"];
            /** @description The value. */
            value: components["schemas"]["Whole"];
        };
        /** @description Whose customer checks count for an asset. */
        Attesters: {
            /** @description The institutions that the issuer trusts. Absent if the checks of all institutions count. */
            attesters?: string[];
        };
        /** @description An auction. */
        Auction: {
            /** @description The id: the id of the creating transaction, a colon, and the instruction index. */
            auction: string;
            /** @description The highest bid, in minor units. */
            best?: components["schemas"]["Whole"];
            /** @description The highest bidder's account; absent if no bid is known. */
            best_by?: string;
            /**
             * @description The deposit reserved for each sealed bid, in minor units. It is forfeited to the seller if the bid is not
             *     revealed.
             */
            deposit?: components["schemas"]["Whole"];
            /** @description The time of the next price drop in a Dutch auction. */
            falls_at?: components["schemas"]["Whole"];
            /** @description The seller's account. */
            from: string;
            /** @description The auction format. */
            kind: components["schemas"]["AuctionKind"];
            /** @description The minimum next bid. In a Dutch auction, the current price. */
            least: components["schemas"]["Leg"];
            /** @description The asset and amount for sale. */
            lot: components["schemas"]["Leg"];
            /** @description A note from the seller. */
            note?: string;
            /** @description The price that the winner pays, in minor units. Set once the auction has ended. */
            price?: components["schemas"]["Whole"];
            /** @description The deadline for revealing sealed bids (exclusive). */
            reveal_until?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of sealed bids that have been revealed.
             */
            revealed?: number;
            /**
             * Format: int32
             * @description The number of sealed bids.
             */
            sealed?: number;
            /** @description The current status. */
            status: components["schemas"]["AuctionStatus"];
            /** @description The current bidding deadline (exclusive). */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Places an open bid. The bidder signs.
         * @example {
         *       "amount": "2500",
         *       "auction": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0",
         *       "by": "AB11-1001",
         *       "kind": "auction-bid"
         *     }
         */
        AuctionBidInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: instruction-id
             * @description The auction id: the id of the creating transaction, a colon, and the instruction index.
             */
            auction: string;
            /**
             * Format: account
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "auction-bid";
        };
        /**
         * @description Opens an English (`step`), Dutch (`start`, `step`, `every`) or sealed-bid (`deposit`, `reveal_until`) auction. The seller signs.
         * @example {
         *       "extension": "2500",
         *       "from": "AB11-1001",
         *       "give": [
         *         {
         *           "amount": "500",
         *           "asset": "PTS"
         *         }
         *       ],
         *       "kind": "auction-create",
         *       "note": "Thank you",
         *       "step": "2500",
         *       "time_until": "1798761600000",
         *       "want": [
         *         {
         *           "amount": "450",
         *           "asset": "EUR"
         *         }
         *       ]
         *     }
         */
        AuctionCreateInstruction: {
            /** @description The deposit reserved for each sealed bid, in minor units. */
            deposit?: components["schemas"]["Whole"];
            /** @description The interval between price drops, in milliseconds. */
            every?: components["schemas"]["Whole"];
            /** @description The minimum time that remains after a bid, in milliseconds. A later bid extends the auction. */
            extension?: components["schemas"]["Whole"];
            /**
             * Format: account
             * @description The payer's account.
             */
            from: string;
            /** @description The assets and amounts offered. */
            give: components["schemas"]["Leg"][];
            /** @description Whether the winner pays the second-highest bid. */
            is_second_price?: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "auction-create";
            /** @description A note shown with the gift, offer, auction or payment request. At most 140 bytes of UTF-8. */
            note?: string;
            /** @description The deadline for revealing sealed bids. */
            reveal_until?: components["schemas"]["Whole"];
            /** @description The starting price of a Dutch auction, in minor units. */
            start?: components["schemas"]["Whole"];
            /** @description The minimum bid increment (English auction) or the size of each price drop (Dutch auction), in minor units. */
            step?: components["schemas"]["Whole"];
            /** @description The end time (exclusive). */
            time_until: components["schemas"]["Whole"];
            /** @description The assets and amounts asked in return. */
            want: components["schemas"]["Leg"][];
        };
        /**
         * @description The auction format.
         * @enum {string}
         */
        AuctionKind: "english" | "dutch" | "sealed" | "sealed-second-price";
        /** @description Auctions that accept bids or reveals, sorted by end time, earliest first. */
        AuctionList: {
            /** @description At most 1000 entries. */
            auctions: components["schemas"]["Auction"][];
        };
        /**
         * @description Reveals a sealed bid.
         * @example {
         *       "amount": "2500",
         *       "auction": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0",
         *       "by": "AB11-1001",
         *       "kind": "auction-reveal",
         *       "salt": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262"
         *     }
         */
        AuctionRevealInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: instruction-id
             * @description The auction id: the id of the creating transaction, a colon, and the instruction index.
             */
            auction: string;
            /**
             * Format: account
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "auction-reveal";
            /**
             * Format: hex-32
             * @description The 32 random bytes of a sealed bid, in hexadecimal digits.
             */
            salt: string;
        };
        /**
         * @description Places a sealed bid. The bidder signs.
         * @example {
         *       "auction": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0",
         *       "by": "AB11-1001",
         *       "kind": "auction-seal",
         *       "seal": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262"
         *     }
         */
        AuctionSealInstruction: {
            /**
             * Format: instruction-id
             * @description The auction id: the id of the creating transaction, a colon, and the instruction index.
             */
            auction: string;
            /**
             * Format: account
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "auction-seal";
            /**
             * Format: hex-32
             * @description The commitment to a sealed bid: the digest that `docs/reference/wire-format.md` calls the seal.
             */
            seal: string;
        };
        /**
         * @description Settles an auction. The seller signs until it ends.
         * @example {
         *       "auction": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0",
         *       "kind": "auction-settle"
         *     }
         */
        AuctionSettleInstruction: {
            /**
             * Format: instruction-id
             * @description The auction id: the id of the creating transaction, a colon, and the instruction index.
             */
            auction: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "auction-settle";
        };
        /**
         * @description The status of an auction.
         * @enum {string}
         */
        AuctionStatus: "open" | "revealing" | "sold" | "unsold";
        /** @description The result of auditing the whole state at one height. */
        Audit: {
            /** @description The number of accounts. */
            accounts: components["schemas"]["Whole"];
            /** @description Totals per asset. */
            assets: components["schemas"]["AssetAudit"][];
            /** @description The number of state entries. */
            entries: components["schemas"]["Whole"];
            /** @description A description of each inconsistency; empty if there are none. */
            findings: string[];
            /** @description The block height at which the state was read. */
            height: components["schemas"]["Whole"];
            /** @description Totals of the audited history; absent unless `history` was requested. */
            history?: components["schemas"]["HistoryTotals"];
            /** @description Whether the audit found no inconsistencies. */
            is_sound: boolean;
            /** @description The state root recomputed from every entry. */
            recomputed_root: string;
            /** @description The state root recorded at that height. */
            state_root: string;
        };
        /**
         * @description Suspends all mandates, standing orders and ordinary quotes that an account has now, until it confirms them one by
         *     one. Reservations are not affected. The account's keys sign. Needs protocol 4.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "authority-suspend"
         *     }
         */
        AuthoritySuspendInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "authority-suspend";
        };
        /** @description An account's balance of one asset. */
        Balance: {
            /** @description The asset. */
            asset: string;
            /** @description The available balance, in minor units. */
            available: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description Number of decimal places.
             */
            decimals: number;
            /** @description The freeze grade, if the issuer has frozen the holding. */
            frozen?: components["schemas"]["FreezeGrade"];
            /** @description The reserved balance, in minor units. */
            held: components["schemas"]["Whole"];
        };
        /** @description The balances of an account. */
        Balances: {
            /** @description The account. */
            account: string;
            /** @description One balance per asset, sorted by asset code. */
            balances: components["schemas"]["Balance"][];
            /** @description The block height at which the state was read. */
            height: components["schemas"]["Whole"];
            /** @description Cursor for the next page: pass it as `after`. Absent on the last page. */
            next?: string;
        };
        /** @description An institution's latest vote on a proposal. */
        Ballot: {
            /** @description Whether the institution voted in favour. */
            approves: boolean;
            /** @description The institution that voted. */
            institution: string;
            /** @description The stake with which the vote counts. */
            stake: components["schemas"]["Whole"];
        };
        /** @description The result of a batch submission. */
        BatchAnswer: {
            /** @description One result per transaction, in request order. */
            items: components["schemas"]["BatchItem"][];
        };
        /** @description The submission result of one transaction in a batch. */
        BatchItem: {
            /** @description The transaction id; absent if the transaction could not be decoded. */
            id?: string;
            /** @description Whether the node accepted the transaction into its mempool. This does not mean that it was applied. */
            is_accepted: boolean;
            /** @description The reason why the transaction was not accepted. */
            problem?: components["schemas"]["Problem"];
        };
        /** @description Up to 1000 transactions to submit. */
        BatchRequest: {
            /** @description The encoded signed transactions, each in hexadecimal digits. */
            transactions: string[];
        };
        /** @description A member's position and limits towards another. */
        BilateralPosition: {
            /** @description The other member. */
            counterparty: components["schemas"]["InstitutionText"];
            /** @description Up to what debt of it this member clears voucher redemptions and point conversions. */
            credit_line: components["schemas"]["Whole"];
            /** @description The most that one cycle pays to it, net of what it pays back. */
            net_debit?: components["schemas"]["Whole"];
            /** @description The sum of the queued obligations to it, in minor units. */
            owed: components["schemas"]["Whole"];
        };
        /** @description A final block. */
        Block: {
            /**
             * Format: int32
             * @description The number of transactions applied, that is, not refused.
             */
            applied: number;
            /** @description The institutions whose attestations of the block this node has. */
            attested_by: string[];
            /** @description The digests of the block's batches. */
            batches: string[];
            /** @description The block digest. */
            digest: string;
            /** @description The epoch of the block. */
            epoch: components["schemas"]["Whole"];
            /** @description The block height. */
            height: components["schemas"]["Whole"];
            /** @description Whether a quorum has attested the block. */
            is_attested: boolean;
            /** @description The institution that proposed the block; absent at height 0. */
            leader?: string;
            /** @description The digest of the parent block. */
            parent: string;
            /** @description The Merkle root of the block's receipts. */
            receipts_root: string;
            /** @description The state root after the block. */
            state_root: string;
            /** @description The block time, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of transactions executed.
             */
            transactions: number;
            /** @description The consensus view in which the block was proposed. */
            view: components["schemas"]["Whole"];
        };
        /** @description A block with its transactions. */
        BlockDetail: {
            /** @description The block. */
            block: components["schemas"]["Block"];
            /**
             * Format: int32
             * @description Cursor for the next page: pass it as `from`. Absent on the last page.
             */
            next?: number;
            /** @description The block's transactions, in order. */
            transactions: components["schemas"]["BlockTransaction"][];
        };
        /** @description Blocks, newest first. */
        BlockPage: {
            /** @description The blocks. */
            blocks: components["schemas"]["Block"][];
            /** @description Cursor for the next page: pass it as `before`. Absent on the last page. */
            next?: string;
        };
        /** @description A transaction of a block. */
        BlockTransaction: {
            /** @description The transaction id. */
            id: string;
            /**
             * Format: int32
             * @description The transaction's zero-based index in the block.
             */
            position: number;
            /** @description The outcome. */
            state: components["schemas"]["TransactionState"];
        };
        /** @description One debit or credit of an account. */
        Booking: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The account's balance afterwards, including what is reserved, in minor units. */
            balance: components["schemas"]["Whole"];
            /** @description The other account. The credit that ends a conversion for another account names the originator. */
            counterparty?: components["schemas"]["AccountText"];
            /** @description Whether the account was credited or debited. */
            direction: components["schemas"]["Direction"];
            /** @description The end-to-end id, or the reference of a hold, payment request or standing order. */
            end_to_end_id?: string;
            /** @description The height of its block. */
            height: components["schemas"]["Whole"];
            /** @description What made it. */
            kind: components["schemas"]["BookingKind"];
            /** @description The reference of the mandate. */
            mandate?: string;
            /** @description The order id. */
            order?: string;
            /** @description The instruction that made it. */
            payment: components["schemas"]["PaymentText"];
            /** @description The ISO 20022 reason code of a return. */
            reason_code?: string;
            /** @description The remittance information, or the reason for a return. */
            remittance?: string;
            /** @description The payment that it gives back. */
            returns?: components["schemas"]["PaymentText"];
            /** @description The run of the order key. */
            run?: string;
            /** @description The names and remittance text, if they are sealed. */
            sealed?: components["schemas"]["SealedNote"];
            /** @description The time of that block, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
        };
        /**
         * @description What made a booking.
         * @enum {string}
         */
        BookingKind: "transfer" | "payout" | "standing-order" | "direct-debit" | "return" | "direct-debit-refund" | "issuance" | "agreement" | "contract" | "fx" | "settlement" | "distribution" | "other" | "unknown";
        /** @description A page of bookings. It can be empty even if more pages follow. */
        BookingPage: {
            /** @description The bookings. */
            bookings: components["schemas"]["Booking"][];
            /** @description Set if this node lacks history in the range: bookings in blocks up to this height are missing. */
            missing_through?: components["schemas"]["Whole"];
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
        };
        /** @description The rights of the caller. */
        CallerCredential: {
            /** @description `reader`, `auditor`, `submitter` or `operator`. */
            role: string;
            /** @description `all`, an institution code, or accounts separated by commas. */
            scope: string;
        };
        /** @description An institution's permission for one of a merchant's keys to create vouchers and points. */
        CampaignGrant: {
            /** @description The prefix that its asset codes must have. */
            asset_prefix: string;
            /** @description The merchant's key. */
            key: components["schemas"]["PublicKeyText"];
            /** @description The expiry time, in milliseconds since 1970. */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Stops the claims of an account's gifts in one asset. The account's keys sign.
         * @example {
         *       "asset": "COFFEE",
         *       "by": "YZ17-87144583",
         *       "kind": "campaign-pause"
         *     }
         */
        CampaignPauseInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The sender of the gifts. */
            by: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "campaign-pause";
        };
        /**
         * @description Allows the claims again. The account's keys sign.
         * @example {
         *       "asset": "COFFEE",
         *       "by": "YZ17-87144583",
         *       "kind": "campaign-resume"
         *     }
         */
        CampaignResumeInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The sender of the gifts. */
            by: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "campaign-resume";
        };
        /** @description A merchant's permission to run campaigns, and its pauses. */
        Campaigns: {
            /**
             * Format: int32
             * @description The number of accounts that gift claims may still open at the merchant's institution.
             */
            accounts_sponsored: number;
            /** @description The permission; absent if the merchant's institution has granted none. */
            grant?: components["schemas"]["CampaignGrant"];
            /** @description The assets in which the merchant's gifts are paused; at most 1000. */
            paused: components["schemas"]["AssetText"][];
        };
        /** @description The keys that an institution registers to become a candidate. */
        CandidateEntry: {
            /** @description The anchor (last hash) of the validator's reveal chain. */
            reveal_anchor: string;
            /** @description The epoch in which the reveal chain is registered; absent for a genesis member. */
            reveal_epoch?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of links in the reveal chain. Each block proposal uses one.
             */
            reveal_links: number;
            /** @description The key with which the validator signs consensus messages. */
            vote_key: string;
        };
        /** @description A payer's ceiling over all of its mandates. */
        Ceiling: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The limit, and its usage. */
            usage: components["schemas"]["LimitUsage"];
        };
        /** @description One change in a proposal: its `kind`, and the fields that the kind uses. */
        Change: {
            /** @description The institution to admit. Its `approvals` are ignored: a new candidate initially delegates to itself. */
            admission?: components["schemas"]["InstitutionEntry"];
            /** @description For `reserve-asset-code`: the code. */
            asset?: string;
            /** @description For `assign-bank-code`: the bank code or BIC. */
            bank_code?: string;
            /** @description The affected institution. */
            institution?: string;
            /** @description The type of change. */
            kind: components["schemas"]["ChangeKind"];
            /** @description The new node key. */
            node_key?: string;
            /** @description The new operator keys. */
            operator?: components["schemas"]["KeysEntry"];
            /** @description All parameters, the unchanged ones included. */
            parameters?: components["schemas"]["ParametersEntry"];
            /**
             * @description For `set-parameters`, from protocol 3: the parameters that the proposer saw. Only those in which `parameters` differs
             *     from them change. If missing, the ledger takes the parameters at the time of the proposal.
             */
            previous?: components["schemas"]["ParametersEntry"];
            /** @description The new stake. */
            stake?: components["schemas"]["Whole"];
            /** @description For `succeed`: the institution whose operator keys sign in place of the removed one's. */
            successor?: string;
        };
        /**
         * @description The type of a change, and the fields that each type uses.
         *
         *     - `admit`: `admission`.
         *     - `suspend`, `reinstate`, `remove`: `institution`.
         *     - `set-stake`: `institution`, `stake`.
         *     - `set-node-key`: `institution`, `node_key` (omit it if the institution no longer runs a node).
         *     - `set-operator-keys`: `institution`, `operator`.
         *     - `set-parameters`: `parameters`.
         *     - `succeed`: `institution`, `successor`.
         *     - `assign-bank-code`: `institution`, `bank_code`.
         * @enum {string}
         */
        ChangeKind: "admit" | "suspend" | "reinstate" | "remove" | "set-stake" | "set-node-key" | "set-operator-keys" | "set-parameters" | "reserve-asset-code" | "succeed" | "assign-bank-code";
        /** @description The name of a claim, as `GET /v1/claims` gives it. */
        ClaimName: {
            /** @description Its holder. */
            account: components["schemas"]["AccountText"];
            /** @description The security. */
            asset: components["schemas"]["AssetText"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The account that owes the payment. */
            payer: components["schemas"]["AccountText"];
        };
        /** @description A page of claims, in no particular order. */
        ClaimPage: {
            /** @description The claims. */
            claims: components["schemas"]["UnpaidClaim"][];
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
        };
        /** @description A share that was claimed. */
        ClaimedShare: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description When the share was claimed. */
            at: components["schemas"]["Whole"];
            /** @description The account that received the share. */
            by: string;
            /** @description The name of that account. */
            label?: string;
        };
        /**
         * @description What became of a clause.
         * @enum {string}
         */
        ClauseOutcome: "open" | "blocked" | "performed" | "lapsed" | "divided" | "returned";
        /** @description Where a clause stands. */
        ClauseProgress: {
            /** @description Who has approved it. */
            approvals: components["schemas"]["AccountText"][];
            /** @description What became of it. */
            outcome: components["schemas"]["ClauseOutcome"];
        };
        /** @description The clearing of a currency. */
        Clearing: {
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description When it closes if anything is queued, in milliseconds since 1970. */
            cutoff: components["schemas"]["Whole"];
            /** @description The number of the open cycle, from 1. */
            cycle: components["schemas"]["Whole"];
            /** @description How far apart the cut-offs are, in milliseconds. */
            interval: components["schemas"]["Whole"];
            /** @description The members that the credential may see. */
            members: components["schemas"]["ClearingMember"][];
        };
        /** @description A member of a clearing. Amounts are in minor units. */
        ClearingMember: {
            /** @description What it owes each other member, and its limits. */
            bilaterals: components["schemas"]["BilateralPosition"][];
            /** @description What the cycle would do for it if it closed now. */
            forecast: components["schemas"]["SettlementPosition"];
            /** @description The institution. */
            institution: components["schemas"]["InstitutionText"];
            /** @description What it must add for all obligations to settle, if every other member does too and no limit binds. */
            lacks: components["schemas"]["Whole"];
            /** @description What it must add for its own queue to settle as far as its limits allow, if no other member adds anything. */
            lacks_alone: components["schemas"]["Whole"];
            /** @description The available balance of its settlement account. */
            liquidity: components["schemas"]["Whole"];
        };
        /** @description Something that lets others debit an account without a further signature. */
        Consent: {
            /** @description A description for people. */
            description: string;
            /** @description Whether the account has suspended it and not confirmed it since. */
            is_suspended: boolean;
            /** @description Its kind. */
            kind: components["schemas"]["ConsentKind"];
        };
        /**
         * @description A kind of consent.
         * @enum {string}
         */
        ConsentKind: "mandate" | "standing-order" | "quote";
        /** @description A page of consents. */
        ConsentPage: {
            /** @description The consents that have not ended. A page can be empty although more follow. */
            consents: components["schemas"]["Consent"][];
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
        };
        /** @description A contract. */
        Contract: {
            /** @description Who has agreed to end it early. */
            cancelled_by: components["schemas"]["AccountText"][];
            /** @description The deposits. A credential of no party sees only its own. */
            deposits: components["schemas"]["HeldDeposit"][];
            /**
             * Format: int32
             * @description How many runs by itself have failed in a row.
             */
            failures: number;
            /** @description Its id, which is the hash of its terms. */
            id: components["schemas"]["DigestText"];
            /**
             * Format: int32
             * @description About how many accounts it has stored a record.
             */
            records: number;
            /** @description It does not run by itself before this time, after a failure or too many runs. */
            retry?: components["schemas"]["Whole"];
            /** @description The keys that have signed. */
            signatures: components["schemas"]["PartySignature"][];
            /** @description What was paid under each cap, in minor units. */
            spent: components["schemas"]["Whole"][];
            /** @description Its stage. */
            status: components["schemas"]["Stage"];
            /** @description What the code has stored. */
            store: components["schemas"]["HexText"];
            /** @description Its terms. */
            terms: components["schemas"]["ContractTerms"];
            /** @description When the code has asked to run, in milliseconds since 1970. */
            timer?: components["schemas"]["Whole"];
        };
        /** @description A call. */
        ContractCall: {
            /** @description At most 8 numbers for the method. */
            arguments: components["schemas"]["Whole"][];
            /** @description The account that calls and signs. */
            by: components["schemas"]["AccountText"];
            /** @description What the caller reserves for the contract. */
            deposit?: components["schemas"]["ContractDeposit"];
            /** @description What is asked for. */
            method: components["schemas"]["NameText"];
            /** @description The account whose record the code reads and writes, if it is not the caller. */
            subject?: components["schemas"]["AccountText"];
        };
        /**
         * @description Runs the code.
         * @example {
         *       "call": {
         *         "arguments": [],
         *         "by": "AB11-1001",
         *         "method": "stamp",
         *         "subject": "CD23-2002"
         *       },
         *       "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "contract-call"
         *     }
         */
        ContractCallInstruction: {
            /** @description The call. */
            call: components["schemas"]["ContractCall"];
            /** @description The id of the contract. */
            contract: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "contract-call";
        };
        /**
         * @description A party agrees to end the contract. It ends when all have.
         * @example {
         *       "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "contract-cancel",
         *       "party": "AB11-1001"
         *     }
         */
        ContractCancelInstruction: {
            /** @description The id of the contract. */
            contract: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "contract-cancel";
            /** @description The party's account. */
            party: components["schemas"]["AccountText"];
        };
        /** @description The most that the code can pay from a party's account. */
        ContractCap: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description Whether the total is reserved at the last signature. */
            is_reserved: boolean;
            /** @description The party's account. */
            party: components["schemas"]["AccountText"];
            /** @description To whom, at most 8; empty for anybody. */
            payees: components["schemas"]["AccountText"][];
            /** @description The most in one UTC day. */
            per_day: components["schemas"]["Whole"];
            /** @description The most in all, in minor units. */
            total: components["schemas"]["Whole"];
        };
        /**
         * @description What happened to a contract.
         * @enum {string}
         */
        ContractChange: "signed" | "activated" | "cancel-requested" | "stalled" | "completed" | "cancelled";
        /** @description An amount that a caller reserves for a contract, which can pay it to a party or release it. */
        ContractDeposit: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
        };
        /**
         * @description A value of the ledger that the code reads. The contract runs when it changes.
         *     - `balance`, with `account`, `asset`: A party's balance, including what is reserved.
         *     - `attestation`, with `institution`, `topic`: The value of an attestation.
         */
        ContractInput: {
            /** @description The account. */
            account?: components["schemas"]["AccountText"];
            /** @description The asset. */
            asset?: components["schemas"]["AssetText"];
            /** @description The institution. */
            institution?: components["schemas"]["InstitutionText"];
            /** @enum {string} */
            kind: "balance" | "attestation";
            /** @description What the attestation is about. */
            topic?: components["schemas"]["TopicText"];
        };
        /** @description A number that the code reports. */
        ContractLog: {
            /** @description What it is. */
            name: components["schemas"]["NameText"];
            /** @description The number. */
            value: components["schemas"]["Whole"];
        };
        /** @description A module. */
        ContractModule: {
            /** @description Its bytes. */
            code: components["schemas"]["HexText"];
            /** @description The institution that uploaded it. */
            uploaded_by: components["schemas"]["InstitutionText"];
        };
        /** @description A page of contracts, in no particular order. */
        ContractPage: {
            /** @description The contracts. */
            contracts: components["schemas"]["Contract"][];
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: components["schemas"]["DigestText"];
        };
        /**
         * @description A value that the parties fix for the code.
         *     - `number`, with `name`, `value`: A whole number.
         *     - `money`, with `amount`, `asset`, `name`: An amount.
         *     - `account`, with `account`, `name`: An account.
         *     - `time`, with `name`, `time`: A time.
         */
        ContractParameter: {
            /** @description The account. */
            account?: components["schemas"]["AccountText"];
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /** @description The asset. */
            asset?: components["schemas"]["AssetText"];
            /** @enum {string} */
            kind: "number" | "money" | "account" | "time";
            /** @description Its name. */
            name?: components["schemas"]["NameText"];
            /** @description The time, in milliseconds since 1970. */
            time?: components["schemas"]["Whole"];
            /** @description The number. */
            value?: components["schemas"]["Whole"];
        };
        /** @description What a contract stores about an account. */
        ContractRecord: {
            /** @description The bytes; empty if there are none. */
            record: components["schemas"]["HexText"];
        };
        /**
         * @description Runs the code for its timer or a changed input, or ends the contract. Any key may sign; nodes send it by themselves.
         * @example {
         *       "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "contract-run"
         *     }
         */
        ContractRunInstruction: {
            /** @description The id of the contract. */
            contract: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "contract-run";
        };
        /**
         * @description Some keys of a party sign the terms. The first signature creates the draft, and the last starts the code.
         * @example {
         *       "keys": [
         *         "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"
         *       ],
         *       "kind": "contract-sign",
         *       "party": "AB11-1001",
         *       "terms": {
         *         "caps": [],
         *         "code": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *         "fuel": 100000,
         *         "inputs": [],
         *         "is_public": false,
         *         "parameters": [],
         *         "parties": [
         *           "AB11-1001"
         *         ],
         *         "records_max": 1000,
         *         "reference": "",
         *         "sign_by": "1798761600000",
         *         "title": "Stamp card",
         *         "until": "1798761600000"
         *       }
         *     }
         */
        ContractSignInstruction: {
            /** @description The keys of the party that sign now. Each must also sign the transaction. */
            keys: components["schemas"]["PublicKeyText"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "contract-sign";
            /** @description The party's account. */
            party: components["schemas"]["AccountText"];
            /** @description The terms. */
            terms: components["schemas"]["ContractTerms"];
        };
        /**
         * @description Ends the contract at once, as under a legal order.
         * @example {
         *       "by": "AB",
         *       "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "contract-stop"
         *     }
         */
        ContractStopInstruction: {
            /** @description The institution of a party, whose operator keys sign. */
            by: components["schemas"]["InstitutionText"];
            /** @description The id of the contract. */
            contract: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "contract-stop";
        };
        /** @description What the parties of a contract sign. */
        ContractTerms: {
            /** @description What the code can pay, at most 16. */
            caps: components["schemas"]["ContractCap"][];
            /** @description The hash of the module. */
            code: components["schemas"]["DigestText"];
            /**
             * Format: int32
             * @description The fuel of each run, at most 1,000,000.
             */
            fuel: number;
            /** @description What it reads, at most 8. */
            inputs: components["schemas"]["ContractInput"][];
            /** @description Whether any account can call it, rather than only the parties. */
            is_public: boolean;
            /** @description The values for the code, at most 16. */
            parameters: components["schemas"]["ContractParameter"][];
            /** @description The accounts that must sign, at most 8. */
            parties: components["schemas"]["AccountText"][];
            /**
             * Format: int32
             * @description About how many accounts it can keep a record.
             */
            records_max: number;
            /** @description The parties' reference, which its payments carry as their end-to-end id. */
            reference: components["schemas"]["IdText"];
            /** @description Until when they can sign (exclusive), in milliseconds since 1970. */
            sign_by: components["schemas"]["Whole"];
            /** @description What it is about. */
            title: components["schemas"]["ReasonText"];
            /** @description When it ends, and all that it reserves is released. */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Stores a module.
         * @example {
         *       "by": "AB",
         *       "code": "0061736d01000000",
         *       "kind": "contract-upload"
         *     }
         */
        ContractUploadInstruction: {
            /** @description The institution, whose operator keys sign. */
            by: components["schemas"]["InstitutionText"];
            /** @description The WebAssembly module, at most 48 KiB. */
            code: components["schemas"]["HexText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "contract-upload";
        };
        /**
         * @description Withdraws a draft or, from protocol 4 on, the party's consent to cancel. Any one key of a party signs.
         * @example {
         *       "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "contract-withdraw",
         *       "party": "AB11-1001"
         *     }
         */
        ContractWithdrawInstruction: {
            /** @description The id of the contract. */
            contract: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "contract-withdraw";
            /** @description The party's account. */
            party: components["schemas"]["AccountText"];
        };
        /** @description The report of a cycle. */
        CycleReport: {
            /** @description When it closed, in milliseconds since 1970. */
            closed: components["schemas"]["Whole"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The number of the cycle, from 1. */
            cycle: components["schemas"]["Whole"];
            /** @description The positions of the members that the credential may see. */
            positions: components["schemas"]["SettlementPosition"][];
            /** @description The transaction whose receipt has this report. A receipt proof proves it offline. */
            transaction: components["schemas"]["DigestText"];
        };
        /** @description An amount of an asset per day. */
        DailyAmount: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
        };
        /**
         * @description Delegates an institution's stake to candidates. The institution signs.
         * @example {
         *       "approvals": [
         *         "AB",
         *         "CD"
         *       ],
         *       "by": "AB",
         *       "kind": "delegate"
         *     }
         */
        DelegateInstruction: {
            /** @description The candidates to which the institution delegates its stake, sorted by code. */
            approvals: string[];
            /**
             * Format: institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "delegate";
        };
        /** @description A description of one proposed change and of the value that it replaces. */
        Difference: {
            /** @description A human-readable description of the change. */
            meaning: string;
            /** @description The current value. Absent if there is none, or if the proposal is no longer open. */
            now?: string;
            /** @description How to undo the change after it takes effect. Present only while the proposal is open. */
            undo?: string;
        };
        /**
         * Format: digest
         * @description A transaction id or another hash: 64 hexadecimal digits.
         */
        DigestText: string;
        /**
         * @description Credit or debit.
         * @enum {string}
         */
        Direction: "credit" | "debit";
        /** @description A component of the data directory. */
        DiskPart: {
            /** @description The disk usage, in bytes. */
            bytes: components["schemas"]["Whole"];
            /** @description The component name. */
            part: string;
        };
        /** @description A distribution that has not ended. */
        Distribution: {
            /** @description When its next payments are due, in milliseconds since 1970. */
            due: components["schemas"]["Whole"];
            /** @description Whether the payer lacks the funds for a date that has passed. */
            is_unfunded: boolean;
            /**
             * Format: int32
             * @description The number of the next date, from 1.
             */
            number: number;
            /** @description What is reserved for them, in minor units. */
            reserved: components["schemas"]["Whole"];
            /** @description Its terms. */
            terms: components["schemas"]["DistributionTerms"];
        };
        /**
         * @description Announces a dividend, coupons or a redemption. The issuer and the payer sign.
         * @example {
         *       "asset": "BOND30",
         *       "kind": "distribution-announce",
         *       "terms": {
         *         "amount": "250",
         *         "count": 6,
         *         "currency": "EUR",
         *         "first": "1798761600000",
         *         "is_total": false,
         *         "payer": "AB11-1001",
         *         "period": "half-year",
         *         "principal": "10000",
         *         "reference": "coupon"
         *       }
         *     }
         */
        DistributionAnnounceInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "distribution-announce";
            /** @description The terms. */
            terms: components["schemas"]["DistributionTerms"];
        };
        /**
         * @description Cancels the dates whose payment has not begun. The issuer or, from protocol 4 on, the payer signs.
         * @example {
         *       "asset": "BOND30",
         *       "kind": "distribution-cancel"
         *     }
         */
        DistributionCancelInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "distribution-cancel";
        };
        /**
         * @description Has each date paid some time after its record date. It directly follows the announcement. Needs protocol 4.
         * @example {
         *       "asset": "BOND30",
         *       "delay": "172800000",
         *       "kind": "distribution-defer"
         *     }
         */
        DistributionDeferInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The delay, in milliseconds. With several dates it must be shorter than the period. */
            delay: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "distribution-defer";
        };
        /**
         * @description Sets the most that the payer pays on each date. It is refused if the next date needs more. The payer signs. Needs
         *     protocol 4.
         * @example {
         *       "asset": "BOND30",
         *       "kind": "distribution-limit",
         *       "last_date": "10250000",
         *       "per_date": "250000"
         *     }
         */
        DistributionLimitInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "distribution-limit";
            /** @description The most for the last date, including the principal. */
            last_date: components["schemas"]["Whole"];
            /** @description The most for each date but the last, in minor units of the distribution's currency. */
            per_date: components["schemas"]["Whole"];
        };
        /**
         * @description Pays the next holders. Any key may sign; nodes send it by themselves.
         * @example {
         *       "asset": "BOND30",
         *       "kind": "distribution-pay",
         *       "reference": "coupon"
         *     }
         */
        DistributionPayInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "distribution-pay";
            /** @description The reference of the terms. */
            reference: components["schemas"]["IdText"];
        };
        /** @description What a distribution pays, and when. */
        DistributionTerms: {
            /** @description What is paid on each date, in minor units: for each whole unit of the security, or in all. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of dates.
             */
            count: number;
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The first record date, in milliseconds since 1970. One in the past means now. */
            first: components["schemas"]["Whole"];
            /** @description Whether `amount` is the total. */
            is_total: boolean;
            /** @description The account that pays. Its own units earn nothing. */
            payer: components["schemas"]["AccountText"];
            /** @description How far apart the dates are. */
            period: components["schemas"]["PeriodText"];
            /** @description What is also paid for each whole unit on the last date, when the units are burned. */
            principal?: components["schemas"]["Whole"];
            /** @description The end-to-end id of the payments. */
            reference: components["schemas"]["IdText"];
        };
        /** @description A validator that would be elected. */
        Elected: {
            /** @description The institution code. */
            institution: string;
            /** @description Whether the validator's node is connected to this node. */
            is_heard: boolean;
            /** @description The voting weight that the validator would have. */
            weight: components["schemas"]["Whole"];
        };
        /**
         * @description The election method.
         * @enum {string}
         */
        ElectionEntry: "top" | "proportional";
        /**
         * Format: binary
         * @description The encoded signed transaction.
         */
        EncodedTransaction: string;
        /**
         * Format: binary
         * @description Encoded signed transactions, each prefixed with its length as a 4-byte little-endian integer.
         */
        EncodedTransactions: string;
        /**
         * @description Pays a holder its unpaid coupons, and the principal of its available units, which are burned. Any key may sign, and
         *     nodes send it by themselves; with `to`, the holder signs. Needs protocol 4.
         * @example {
         *       "claim": {
         *         "account": "CD23-2002",
         *         "asset": "BOND30",
         *         "currency": "EUR",
         *         "payer": "AB11-1001"
         *       },
         *       "kind": "entitlement-claim"
         *     }
         */
        EntitlementClaimInstruction: {
            /** @description The claim. */
            claim: components["schemas"]["ClaimName"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "entitlement-claim";
            /** @description The account that is paid in place of the holder. */
            to?: components["schemas"]["AccountText"];
        };
        /** @description An event. */
        Event: {
            /** @description With `details`: the accounts in the credential's scope that the transaction names or posts to. */
            accounts?: components["schemas"]["AccountText"][];
            /**
             * Format: int32
             * @description Block events: the number of transactions applied.
             */
            applied?: number;
            /** @description Block events: the block digest. */
            block?: string;
            /** @description With `details`: the debits and credits of those accounts. */
            bookings?: components["schemas"]["Booking"][];
            /** @description `height:position`; also the SSE id. */
            cursor: string;
            /** @description What its instructions did beyond postings, such as reserving a hold. */
            events?: components["schemas"]["ReceiptEvent"][];
            /** @description The height of the block. */
            height: components["schemas"]["Whole"];
            /** @description The event type. */
            kind: components["schemas"]["EventKind"];
            /** @description With `details`: the kind of each instruction that the credential may see. */
            kinds?: string[];
            /** @description Block events: the institution that proposed the block. */
            leader?: string;
            /** @description Transaction events: a human-readable description of each instruction. */
            meaning?: string[];
            /** @description For a transaction: its payments, with their references; only those of `account` if the stream has one. */
            payments?: components["schemas"]["Movement"][];
            /** @description With `details`: the refusal code of a refused transaction. */
            refusal?: string;
            /** @description Transaction events: the outcome. */
            state?: components["schemas"]["TransactionState"];
            /** @description The time of the block, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
            /** @description Transaction events: the transaction id. */
            transaction?: string;
            /**
             * Format: int32
             * @description Block events: the number of transactions executed.
             */
            transactions?: number;
        };
        /** @description An event. Its `kind` says which other fields it has. Later versions add kinds. */
        EventDetail: {
            /** @description The account. */
            account?: components["schemas"]["AccountText"];
            /** @description The accounts that are parties to it or are paid by it. */
            accounts?: components["schemas"]["AccountText"][];
            /** @description What was done with the mandate. */
            action?: components["schemas"]["MandateAction"];
            /** @description The id of the agreement. */
            agreement?: components["schemas"]["DigestText"];
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /** @description The asset. */
            asset?: components["schemas"]["AssetText"];
            /** @description The sender of the gifts. */
            by?: components["schemas"]["AccountText"];
            /** @description What happened to the agreement. */
            change?: components["schemas"]["AgreementChange"];
            /**
             * Format: int32
             * @description The number of the clause, from 1.
             */
            clause?: number;
            /** @description The id of the contract. */
            contract?: components["schemas"]["DigestText"];
            /**
             * Format: int32
             * @description How many.
             */
            count?: number;
            /** @description The institution that is owed. */
            creditor?: components["schemas"]["InstitutionText"];
            /** @description The currency. */
            currency?: components["schemas"]["AssetText"];
            /** @description The number of the cycle, from 1. */
            cycle?: components["schemas"]["Whole"];
            /** @description The institution that owes. */
            debtor?: components["schemas"]["InstitutionText"];
            /** @description What became of the clause. */
            decision?: components["schemas"]["ClauseOutcome"];
            /** @description When the collection is due, in milliseconds since 1970. */
            due?: components["schemas"]["Whole"];
            /** @description Why the run failed. It then changed nothing. */
            error?: string;
            /** @description When it expires, in milliseconds since 1970. */
            expires?: components["schemas"]["Whole"];
            /** @description Why a payment was not made. */
            failure?: components["schemas"]["PaymentFailure"];
            /** @description The asset that is given. */
            from_asset?: components["schemas"]["AssetText"];
            /**
             * Format: int32
             * @description The fuel that the run used.
             */
            fuel?: number;
            /**
             * Format: int32
             * @description How many holders were paid.
             */
            holders?: number;
            /** @description The institution. */
            institution?: components["schemas"]["InstitutionText"];
            /** @description Whether the account may receive the asset. */
            is_allowed?: boolean;
            /** @description Whether it is a member now. */
            is_member?: boolean;
            /** @description Whether transfers are stopped. */
            is_paused?: boolean;
            /** @description The issuer. */
            issuer?: components["schemas"]["InstitutionText"];
            /** @enum {string} */
            kind: "hold" | "payout" | "payout-line-refused" | "payout-chunk-discarded" | "payment-returned" | "payment-recalled" | "mandate" | "standing-order" | "attestation-published" | "agreement-changed" | "agreement-decided" | "settlement-membership" | "settlement-queued" | "settlement-amended" | "settlement-closed" | "fx-quoted" | "fx-paid" | "policy-set" | "policy-allowed" | "policy-paused" | "policy-clawed-back" | "policy-expired" | "distribution-announced" | "distribution-unfunded" | "distribution-unpaid" | "distribution-paid" | "distribution-cancelled" | "kyc-checked" | "kyc-revoked" | "kyc-consented" | "sealed-registered" | "contract-uploaded" | "contract-changed" | "contract-ran" | "campaign-paused" | "campaign-resumed";
            /**
             * Format: int32
             * @description The level of the check.
             */
            level?: number;
            /** @description What the code reported. */
            logs?: components["schemas"]["ContractLog"][];
            /** @description The hash of the module. */
            module?: components["schemas"]["DigestText"];
            /** @description The number of the obligation among its debtor's, from 1. */
            number?: components["schemas"]["Whole"];
            /** @description What became of the standing order. */
            outcome?: components["schemas"]["StandingOrderOutcome"];
            /** @description What the payer paid, in minor units. */
            paid?: components["schemas"]["Whole"];
            /** @description The account that is paid. */
            payee?: components["schemas"]["AccountText"];
            /** @description The account that pays. */
            payer?: components["schemas"]["AccountText"];
            /** @description The payment concerned. */
            payment?: components["schemas"]["PaymentText"];
            /** @description The instruction that opened the payout. */
            payout?: components["schemas"]["PaymentText"];
            /** @description What the cycle did for each member. */
            positions?: components["schemas"]["SettlementPosition"][];
            /**
             * Format: int32
             * @description Its priority from now on.
             */
            priority?: number;
            /** @description The provider's account. */
            provider?: components["schemas"]["AccountText"];
            /** @description What the payee received, in minor units. */
            received?: components["schemas"]["Whole"];
            /** @description The record date, in milliseconds since 1970. */
            record_date?: components["schemas"]["Whole"];
            /** @description The reference of the hold, mandate or standing order. */
            reference?: string;
            /** @description The account whose check it adopts. */
            relies_on?: components["schemas"]["AccountText"];
            /** @description The rules from now on. */
            rules?: components["schemas"]["PolicyTerms"];
            /**
             * Format: int32
             * @description The number of the capture, return or payment, from 1.
             */
            sequence?: number;
            /** @description What happened to the contract. */
            stage?: components["schemas"]["ContractChange"];
            /** @description The status of the payout. */
            status?: components["schemas"]["PayoutStatus"];
            /** @description The other account. */
            to?: components["schemas"]["AccountText"];
            /** @description The asset that is received. */
            to_asset?: components["schemas"]["AssetText"];
            /** @description What the attestation is about. */
            topic?: components["schemas"]["TopicText"];
            /** @description What holders could not receive, in minor units. */
            unpaid?: components["schemas"]["Whole"];
            /** @description The attested value. */
            value?: components["schemas"]["Whole"];
        };
        /**
         * @description The event type, which is also the SSE `event` name.
         * @enum {string}
         */
        EventKind: "block" | "transaction";
        /** @description Evidence, in request order. */
        Evidence: {
            /** @description The blocks at the heights, hex-encoded. */
            blocks: string[];
            /** @description The epoch of the last proof: the `since` of a request that continues this one. */
            epoch: components["schemas"]["Whole"];
            /** @description That of each transaction. */
            transactions: components["schemas"]["TransactionEvidence"][];
        };
        /** @description The transactions and blocks to prove. */
        EvidenceRequest: {
            /** @description Up to 100 heights whose blocks are wanted besides. */
            heights?: components["schemas"]["Whole"][];
            /** @description The epoch of the validator set that the verifier trusts. Defaults to the genesis epoch. */
            since?: components["schemas"]["Whole"];
            /** @description Up to 100 transactions, oldest first. */
            transactions: components["schemas"]["DigestText"][];
        };
        /**
         * @description Releases what an expired firm quote still reserves. Any key may sign; nodes send it by themselves. Needs protocol 4.
         * @example {
         *       "from_asset": "EUR",
         *       "kind": "firm-quote-expire",
         *       "provider": "AB11-1001",
         *       "to_asset": "USD"
         *     }
         */
        FirmQuoteExpireInstruction: {
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "firm-quote-expire";
            /** @description The provider's account. */
            provider: components["schemas"]["AccountText"];
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /**
         * @description Publishes a quote and reserves its limit. It cannot be changed or withdrawn before it expires or is used up. The
         *     provider signs. Needs protocol 4.
         * @example {
         *       "from_asset": "EUR",
         *       "kind": "firm-quote-publish",
         *       "provider": "AB11-1001",
         *       "quote": {
         *         "expires": "1798761600000",
         *         "fee": "0",
         *         "fee_basis_points": 25,
         *         "gives": "10842",
         *         "limit": "100000000",
         *         "takes": "10000"
         *       },
         *       "to_asset": "USD"
         *     }
         */
        FirmQuotePublishInstruction: {
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "firm-quote-publish";
            /** @description The provider's account. */
            provider: components["schemas"]["AccountText"];
            /** @description The quote. */
            quote: components["schemas"]["FxQuote"];
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /**
         * @description The grade of a freeze: `hold-new` blocks debits, and `hold-all` blocks debits and credits.
         * @enum {string}
         */
        FreezeGrade: "hold-new" | "hold-all";
        /** @description The funding of the next date of a distribution. Amounts are in minor units of its currency. */
        Funding: {
            /** @description The stored limit of the last date, including the principal. */
            last_date_limit?: components["schemas"]["Whole"];
            /** @description The most that the payer pays on that date. Absent if no limit is stored. */
            limit?: components["schemas"]["Whole"];
            /** @description What the date needs with the present supply. */
            needed: components["schemas"]["Whole"];
            /** @description How long after its record date each date is paid, in milliseconds. */
            payment_delay: components["schemas"]["Whole"];
            /** @description The stored limit of each date but the last. */
            per_date_limit?: components["schemas"]["Whole"];
        };
        /** @description One exchange of a payment. */
        FxHop: {
            /** @description The asset that the provider pays. */
            asset: components["schemas"]["AssetText"];
            /** @description The provider's account. */
            provider: components["schemas"]["AccountText"];
        };
        /**
         * @description Pays in one asset, and has the payee receive another: all legs or none. The payer signs.
         * @example {
         *       "asset": "EUR",
         *       "from": "AB11-1001",
         *       "is_receive_exact": false,
         *       "kind": "fx-pay",
         *       "pay": "10000",
         *       "receive": "10800",
         *       "route": [
         *         {
         *           "asset": "USD",
         *           "provider": "CD23-2002"
         *         }
         *       ],
         *       "to": "AB11-1001"
         *     }
         */
        FxPayInstruction: {
            /** @description The asset in which the payer pays. */
            asset: components["schemas"]["AssetText"];
            /** @description The payer's reference. */
            end_to_end_id?: components["schemas"]["IdText"];
            /** @description The account that pays. */
            from: components["schemas"]["AccountText"];
            /** @description Whether `receive` is exact, rather than `pay`. */
            is_receive_exact: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "fx-pay";
            /** @description The most that the payer pays, in minor units. */
            pay: components["schemas"]["Whole"];
            /** @description The least that the payee receives, in minor units. */
            receive: components["schemas"]["Whole"];
            /** @description A text for the payee. */
            remittance?: components["schemas"]["RemittanceText"];
            /** @description One or two exchanges. */
            route: components["schemas"]["FxHop"][];
            /** @description The account that is paid. */
            to: components["schemas"]["AccountText"];
        };
        /** @description A provider's offer to pay one asset for another. */
        FxQuote: {
            /** @description When the quote expires, in milliseconds since 1970. */
            expires: components["schemas"]["Whole"];
            /** @description The fee for each payment, in minor units of what the provider gets. */
            fee: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The fee, as a share of what the provider gets.
             */
            fee_basis_points: number;
            /** @description See `takes`. */
            gives: components["schemas"]["Whole"];
            /** @description The most that the provider still pays out, in minor units. */
            limit: components["schemas"]["Whole"];
            /** @description The provider pays `gives` minor units for every `takes` minor units that it gets, after fees. */
            takes: components["schemas"]["Whole"];
        };
        /**
         * @description Publishes a quote for a pair, in place of any earlier one. The provider signs.
         * @example {
         *       "from_asset": "EUR",
         *       "kind": "fx-quote",
         *       "provider": "AB11-1001",
         *       "quote": {
         *         "expires": "1798761600000",
         *         "fee": "0",
         *         "fee_basis_points": 25,
         *         "gives": "10842",
         *         "limit": "100000000",
         *         "takes": "10000"
         *       },
         *       "to_asset": "USD"
         *     }
         */
        FxQuoteInstruction: {
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "fx-quote";
            /** @description The provider's account. */
            provider: components["schemas"]["AccountText"];
            /** @description The quote. */
            quote: components["schemas"]["FxQuote"];
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /**
         * @description Withdraws a quote. The provider signs.
         * @example {
         *       "from_asset": "EUR",
         *       "kind": "fx-withdraw",
         *       "provider": "AB11-1001",
         *       "to_asset": "USD"
         *     }
         */
        FxWithdrawInstruction: {
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "fx-withdraw";
            /** @description The provider's account. */
            provider: components["schemas"]["AccountText"];
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /** @description The genesis in JSON form. */
        GenesisFile: {
            /** @description Accounts, in ascending order. */
            accounts: components["schemas"]["AccountEntry"][];
            /** @description Assets, in ascending order of their codes. */
            assets: components["schemas"]["AssetEntry"][];
            /** @description The creation time, in milliseconds since 1970. It is also the time of block 0. */
            created: components["schemas"]["Whole"];
            /** @description `syndic genesis 1`. */
            format: string;
            /** @description The genesis members, sorted by code. */
            institutions: components["schemas"]["InstitutionEntry"][];
            /** @description The name of the consortium. */
            name: string;
            /** @description The parameters. */
            parameters: components["schemas"]["ParametersEntry"];
        };
        /** @description A gift, as shown to anyone who has its link. */
        Gift: {
            /**
             * Format: int32
             * @description How many more accounts gift claims may open at the sender's institution.
             */
            accounts_sponsored: number;
            /** @description The total amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset code. */
            asset: string;
            /** @description The asset's name. */
            asset_name: string;
            /** @description The claimed shares, in the order of the claims. */
            claimed: components["schemas"]["ClaimedShare"][];
            /**
             * Format: int32
             * @description The asset's number of decimal places.
             */
            decimals: number;
            /** @description The sender's account. */
            from: string;
            /** @description The label of the sender's account, if it has one. */
            from_label?: string;
            /** @description The public key that corresponds to the secret in the gift link. */
            gift: string;
            /** @description Whether the sender has paused the claims. */
            is_paused?: boolean;
            /** @description Whether the share amounts are random. */
            is_random: boolean;
            /** @description A note from the sender. */
            note?: string;
            /** @description The amount returned to the sender, in minor units. */
            returned: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The total number of shares.
             */
            shares: number;
            /**
             * Format: int32
             * @description The number of unclaimed shares.
             */
            shares_left: number;
            /** @description The current status. */
            status: components["schemas"]["GiftStatus"];
            /** @description The deadline for claims (exclusive). */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Claims a share into `to`, or into a new account at `institution` with `keys`. The gift's key signs.
         * @example {
         *       "gift": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *       "kind": "gift-claim",
         *       "to": "CD23-2002"
         *     }
         */
        GiftClaimInstruction: {
            /**
             * Format: public-key
             * @description The gift's public key, which corresponds to the secret in the gift link.
             */
            gift: string;
            /**
             * Format: institution
             * @description The institution at which a new account is opened.
             */
            institution?: string;
            /** @description The keys that will control the account. */
            keys?: components["schemas"]["WeightedKey"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "gift-claim";
            /**
             * Format: int32
             * @description The total key weight required to authorize a transaction.
             */
            threshold?: number;
            /**
             * Format: account
             * @description The payee's account.
             */
            to?: string;
        };
        /**
         * @description Reserves a gift for the holders of a link. The giver signs.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "from": "AB11-1001",
         *       "gift": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *       "is_random": true,
         *       "kind": "gift-create",
         *       "note": "Thank you",
         *       "shares": 1,
         *       "time_until": "1798761600000"
         *     }
         */
        GiftCreateInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /**
             * Format: account
             * @description The payer's account.
             */
            from: string;
            /**
             * Format: public-key
             * @description The gift's public key, which corresponds to the secret in the gift link.
             */
            gift: string;
            /** @description Whether the gift's share amounts are random. */
            is_random?: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "gift-create";
            /** @description A note shown with the gift, offer, auction or payment request. At most 140 bytes of UTF-8. */
            note?: string;
            /**
             * Format: int32
             * @description The number of shares in the gift.
             */
            shares?: number;
            /** @description The end time (exclusive). */
            time_until: components["schemas"]["Whole"];
        };
        /**
         * @description Returns the unclaimed rest of a gift. The giver signs until it expires.
         * @example {
         *       "gift": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *       "kind": "gift-return"
         *     }
         */
        GiftReturnInstruction: {
            /**
             * Format: public-key
             * @description The gift's public key, which corresponds to the secret in the gift link.
             */
            gift: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "gift-return";
        };
        /**
         * @description The status of a gift.
         * @enum {string}
         */
        GiftStatus: "open" | "claimed" | "over";
        /** @description A deposit that a contract keeps. */
        HeldDeposit: {
            /** @description Its owner. */
            account: components["schemas"]["AccountText"];
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
        };
        /**
         * Format: hex
         * @description Bytes, as pairs of hexadecimal digits.
         */
        HexText: string;
        /** @description A transaction that affected an account. */
        HistoryEntry: {
            /** @description What its instructions did beyond postings, such as reserving a hold. */
            events?: components["schemas"]["ReceiptEvent"][];
            /** @description The block height. */
            height: components["schemas"]["Whole"];
            /** @description A human-readable description of each instruction. */
            meaning: string[];
            /** @description The account's payments in it, with counterparty and references. */
            payments?: components["schemas"]["Movement"][];
            /**
             * Format: int32
             * @description The transaction's zero-based index in the block.
             */
            position: number;
            /** @description The postings to this account, in order. */
            postings: components["schemas"]["Posting"][];
            /** @description The outcome. */
            state: components["schemas"]["TransactionState"];
            /** @description The block time, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
            /** @description The transaction id. */
            transaction: string;
        };
        /** @description A page of an account's transaction history, newest first. */
        HistoryPage: {
            /** @description The account. */
            account: string;
            /** @description The entries. */
            entries: components["schemas"]["HistoryEntry"][];
            /**
             * @description Set on the last page if the node has pruned its history or started from a snapshot. Transactions in blocks up to
             *     this height may be missing.
             */
            missing_through?: components["schemas"]["Whole"];
            /** @description Cursor for the next page: pass it as `before`. Absent on the last page. */
            next?: string;
        };
        /** @description Totals of the audited history. */
        HistoryTotals: {
            /** @description The number of blocks, including the genesis block. */
            blocks: components["schemas"]["Whole"];
            /** @description The number of payments with an idempotency key. The audit checks that no retained key was paid twice. */
            orders: components["schemas"]["Whole"];
            /** @description The number of postings. The audit checks that they add up to every balance and supply. */
            postings: components["schemas"]["Whole"];
            /** @description The number of receipts. The audit checks that no transaction has more than one. */
            receipts: components["schemas"]["Whole"];
        };
        /** @description A hold, or the fence that a release left in its place. */
        Hold: {
            /** @description Whether the payer can raise the amount. */
            allow_increase: boolean;
            /** @description The asset; missing for a fence. */
            asset?: components["schemas"]["AssetText"];
            /** @description How much was captured, in minor units. */
            captured: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of captures made.
             */
            captures: number;
            /** @description When it was reserved or fenced, in milliseconds since 1970. */
            created: components["schemas"]["Whole"];
            /** @description When it expires, in milliseconds since 1970; missing for a fence. */
            expires?: components["schemas"]["Whole"];
            /** @description The amount of the last capture, in minor units. */
            last_capture_amount?: components["schemas"]["Whole"];
            /** @description The transaction that made the last capture. */
            last_capture_transaction?: string;
            /** @description Whether it can be captured more than once. */
            multiple_captures: boolean;
            /** @description The account that can capture them. */
            payee: components["schemas"]["AccountText"];
            /** @description The account whose funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description Whether the payer can release it before it expires. */
            payer_may_release: boolean;
            /** @description The reference that names the hold between these two. */
            reference: components["schemas"]["HoldReference"];
            /** @description How much is still reserved, in minor units. */
            remaining: components["schemas"]["Whole"];
            /** @description What it is for. */
            remittance?: components["schemas"]["RemittanceText"];
            /** @description Its status. */
            status: components["schemas"]["HoldStatus"];
            /** @description How much was reserved in all, in minor units. */
            total: components["schemas"]["Whole"];
            /** @description The transaction that reserved it. */
            transaction?: string;
        };
        /**
         * @description Pays some or all of a hold to its payee (confirm). The payee signs.
         * @example {
         *       "amount": "2500",
         *       "kind": "hold-capture",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "reference": "order-117",
         *       "sequence": 1
         *     }
         */
        HoldCaptureInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description Whether the rest returns to the payer. It always does if the hold allows one capture. */
            is_final?: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "hold-capture";
            /** @description The account that can capture them. */
            payee: components["schemas"]["AccountText"];
            /** @description The account whose funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the hold between these two. */
            reference: components["schemas"]["HoldReference"];
            /**
             * Format: int32
             * @description The number of this capture, from 1.
             */
            sequence: number;
        };
        /**
         * @description What an event of a hold says.
         * @enum {string}
         */
        HoldChange: "reserved" | "increased" | "captured" | "released" | "expired" | "fenced";
        /**
         * @description Asks for a final capture while the asset is paused. Nodes make it when the pause ends, even after the hold has expired.
         *     The payee signs. Needs protocol 4.
         * @example {
         *       "amount": "2500",
         *       "kind": "hold-defer",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "reference": "order-117",
         *       "sequence": 1
         *     }
         */
        HoldDeferInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "hold-defer";
            /** @description The account that can capture them. */
            payee: components["schemas"]["AccountText"];
            /** @description The account whose funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the hold between these two. */
            reference: components["schemas"]["HoldReference"];
            /**
             * Format: int32
             * @description The number of this capture, from 1. Each number is paid once.
             */
            sequence: number;
        };
        /**
         * @description Makes a deferred capture, or returns the rest of an expired hold to its payer. Any key may sign; nodes send it by
         *     themselves.
         * @example {
         *       "kind": "hold-expire",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "reference": "order-117"
         *     }
         */
        HoldExpireInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "hold-expire";
            /** @description The account that can capture them. */
            payee: components["schemas"]["AccountText"];
            /** @description The account whose funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the hold between these two. */
            reference: components["schemas"]["HoldReference"];
        };
        /**
         * @description Raises the amount of a hold. The payer signs.
         * @example {
         *       "kind": "hold-increase",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "reference": "order-117",
         *       "total": "4000"
         *     }
         */
        HoldIncreaseInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "hold-increase";
            /** @description The account that can capture them. */
            payee: components["schemas"]["AccountText"];
            /** @description The account whose funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the hold between these two. */
            reference: components["schemas"]["HoldReference"];
            /** @description The new total, including what was captured, in minor units. */
            total: components["schemas"]["Whole"];
        };
        /** @description A page of holds. */
        HoldPage: {
            /** @description The holds, grouped by payer. A page can be empty although more follow. */
            holds: components["schemas"]["Hold"][];
            /** @description Pass it as `after` for the next page; missing on the last one. */
            next?: string;
        };
        /**
         * @description A party to a hold.
         * @enum {string}
         */
        HoldParty: "payer" | "payee";
        /** @description The reference of a hold, such as an order number. At most 128 bytes of UTF-8. */
        HoldReference: string;
        /**
         * @description Returns the rest of a hold to its payer (cancel). For an unknown hold it leaves a fence that refuses a late reserve.
         * @example {
         *       "by": "payee",
         *       "kind": "hold-release",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "reference": "order-117"
         *     }
         */
        HoldReleaseInstruction: {
            /** @description The party that signs. */
            by: components["schemas"]["HoldParty"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "hold-release";
            /** @description The account that can capture them. */
            payee: components["schemas"]["AccountText"];
            /** @description The account whose funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the hold between these two. */
            reference: components["schemas"]["HoldReference"];
        };
        /**
         * @description Reserves an amount for a payee (try). The payer signs. Needs protocol 3.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "expires": "1798761600000",
         *       "kind": "hold-reserve",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "reference": "order-117"
         *     }
         */
        HoldReserveInstruction: {
            /** @description Whether the payer can raise the amount. */
            allow_increase?: boolean;
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description When the hold expires, in milliseconds since 1970. */
            expires: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "hold-reserve";
            /** @description Whether it can be captured more than once. */
            multiple_captures?: boolean;
            /** @description The account that can capture them. */
            payee: components["schemas"]["AccountText"];
            /** @description The account whose funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description Whether the payer can release it before it expires. */
            payer_may_release?: boolean;
            /** @description The reference that names the hold between these two. */
            reference: components["schemas"]["HoldReference"];
            /** @description What it is for. */
            remittance?: components["schemas"]["RemittanceText"];
        };
        /**
         * @description The status of a hold.
         * @enum {string}
         */
        HoldStatus: "open" | "captured" | "released" | "expired" | "fenced";
        /** @description What an asset's policy records of an account. */
        Holder: {
            /** @description Whether it is on the allow-list. */
            is_allowed: boolean;
            /** @description Its points by their expiry, the earliest first. */
            lots: components["schemas"]["PointLot"][];
        };
        /** @description An account's initial balance of one asset. */
        HoldingEntry: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: string;
        };
        /** @description An order id, an end-to-end id or a reference. At most 36 bytes of UTF-8. */
        IdText: string;
        /**
         * @description Makes the transaction idempotent: the ledger applies at most one with this key and owner. Needs protocol 3.
         * @example {
         *       "by": "AB11-1001",
         *       "key": "invoice-2026-117",
         *       "kind": "idempotency-key"
         *     }
         */
        IdempotencyKeyInstruction: {
            /** @description The key's owner, who must sign. */
            by: components["schemas"]["ActorText"];
            /** @description The key. */
            key: components["schemas"]["IdempotencyKeyText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "idempotency-key";
        };
        /** @description An idempotency key, such as a UUID. At most 64 bytes of UTF-8. */
        IdempotencyKeyText: string;
        /** @description An institution. */
        Institution: {
            /** @description The candidates to which the institution delegates its stake. */
            approvals: string[];
            /** @description The transaction with the evidence of equivocation for which the validator is banned. */
            barred_by?: string;
            /** @description The institution code, such as `YZ`. */
            code: string;
            /** @description The epoch in which the validator was jailed (excluded from elections) for missing leader slots. */
            jailed_since?: components["schemas"]["Whole"];
            /** @description The institution's name. */
            name: string;
            /** @description The node key, if the institution runs a node. */
            node_key?: string;
            /** @description The institution's operator keys. */
            operator_keys: components["schemas"]["WeightedKey"][];
            /**
             * Format: int32
             * @description The latest protocol version that the institution's node supports.
             */
            protocol?: number;
            /** @description The epoch in which the institution's node last reported ready to validate. */
            ready_in?: components["schemas"]["Whole"];
            /** @description The institution's stake. */
            stake: components["schemas"]["Whole"];
            /** @description The membership status. */
            status: components["schemas"]["InstitutionStatus"];
            /**
             * Format: int32
             * @description The total operator key weight required to authorize a transaction.
             */
            threshold: number;
            /** @description The vote key, if the institution is a candidate. */
            vote_key?: string;
        };
        /** @description An institution, as listed in the genesis or in a proposal to admit it. */
        InstitutionEntry: {
            /** @description The candidates to which the institution delegates its stake, sorted by code. */
            approvals: string[];
            /** @description Set if the institution is a candidate in elections. */
            candidate?: components["schemas"]["CandidateEntry"];
            /** @description The institution code. */
            code: string;
            /** @description The institution's name. */
            name: string;
            /** @description The node key, if the institution runs a node. */
            node_key?: string;
            /** @description The institution's operator keys. */
            operator: components["schemas"]["KeysEntry"];
            /** @description The institution's stake. */
            stake: components["schemas"]["Whole"];
        };
        /** @description All institutions, in ascending order of their codes. */
        InstitutionList: {
            /** @description The institutions. */
            institutions: components["schemas"]["Institution"][];
        };
        /**
         * @description The membership status of an institution.
         * @enum {string}
         */
        InstitutionStatus: "active" | "suspended" | "removed";
        /**
         * Format: institution
         * @description An institution code, such as `AB`.
         */
        InstitutionText: string;
        /** @description The total that an institution's accounts hold of one asset. */
        InstitutionTotal: {
            /** @description The sum, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The institution. */
            institution: string;
        };
        /** @description An instruction, by its `kind`. Later versions add kinds. */
        Instruction: components["schemas"]["AccountCloseInstruction"] | components["schemas"]["AccountFreezeInstruction"] | components["schemas"]["AccountLabelInstruction"] | components["schemas"]["AccountOpenInstruction"] | components["schemas"]["AccountSetKeysInstruction"] | components["schemas"]["AccountUnfreezeInstruction"] | components["schemas"]["AccuseInstruction"] | components["schemas"]["AgreementApproveInstruction"] | components["schemas"]["AgreementCancelInstruction"] | components["schemas"]["AgreementDivideInstruction"] | components["schemas"]["AgreementRefundInstruction"] | components["schemas"]["AgreementRevealInstruction"] | components["schemas"]["AgreementRunInstruction"] | components["schemas"]["AgreementSignInstruction"] | components["schemas"]["AgreementWithdrawInstruction"] | components["schemas"]["AliasAddInstruction"] | components["schemas"]["AliasRemoveInstruction"] | components["schemas"]["AssetBurnInstruction"] | components["schemas"]["AssetCreateInstruction"] | components["schemas"]["AssetFreezeHolderInstruction"] | components["schemas"]["AssetMintInstruction"] | components["schemas"]["AttestationPublishInstruction"] | components["schemas"]["AuctionBidInstruction"] | components["schemas"]["AuctionCreateInstruction"] | components["schemas"]["AuctionRevealInstruction"] | components["schemas"]["AuctionSealInstruction"] | components["schemas"]["AuctionSettleInstruction"] | components["schemas"]["AuthoritySuspendInstruction"] | components["schemas"]["CampaignPauseInstruction"] | components["schemas"]["CampaignResumeInstruction"] | components["schemas"]["ContractCallInstruction"] | components["schemas"]["ContractCancelInstruction"] | components["schemas"]["ContractRunInstruction"] | components["schemas"]["ContractSignInstruction"] | components["schemas"]["ContractStopInstruction"] | components["schemas"]["ContractUploadInstruction"] | components["schemas"]["ContractWithdrawInstruction"] | components["schemas"]["DelegateInstruction"] | components["schemas"]["DistributionAnnounceInstruction"] | components["schemas"]["DistributionCancelInstruction"] | components["schemas"]["DistributionDeferInstruction"] | components["schemas"]["DistributionLimitInstruction"] | components["schemas"]["DistributionPayInstruction"] | components["schemas"]["EntitlementClaimInstruction"] | components["schemas"]["FirmQuoteExpireInstruction"] | components["schemas"]["FirmQuotePublishInstruction"] | components["schemas"]["FxPayInstruction"] | components["schemas"]["FxQuoteInstruction"] | components["schemas"]["FxWithdrawInstruction"] | components["schemas"]["GiftClaimInstruction"] | components["schemas"]["GiftCreateInstruction"] | components["schemas"]["GiftReturnInstruction"] | components["schemas"]["HoldCaptureInstruction"] | components["schemas"]["HoldDeferInstruction"] | components["schemas"]["HoldExpireInstruction"] | components["schemas"]["HoldIncreaseInstruction"] | components["schemas"]["HoldReleaseInstruction"] | components["schemas"]["HoldReserveInstruction"] | components["schemas"]["IdempotencyKeyInstruction"] | components["schemas"]["KeyRecoveryCompleteInstruction"] | components["schemas"]["KeyRecoveryObjectInstruction"] | components["schemas"]["KeyRecoveryStartInstruction"] | components["schemas"]["KeyRecoveryWithdrawInstruction"] | components["schemas"]["KycAttestInstruction"] | components["schemas"]["KycConsentInstruction"] | components["schemas"]["KycRelyInstruction"] | components["schemas"]["KycRevokeInstruction"] | components["schemas"]["KycWithdrawInstruction"] | components["schemas"]["MandateAmendInstruction"] | components["schemas"]["MandateAnnounceInstruction"] | components["schemas"]["MandateCeilingInstruction"] | components["schemas"]["MandateCollectInstruction"] | components["schemas"]["MandateGrantInstruction"] | components["schemas"]["MandateGuaranteeInstruction"] | components["schemas"]["MandatePauseInstruction"] | components["schemas"]["MandateRefundInstruction"] | components["schemas"]["MandateRefuseInstruction"] | components["schemas"]["MandateResumeInstruction"] | components["schemas"]["MandateRevokeInstruction"] | components["schemas"]["MandateSurrenderInstruction"] | components["schemas"]["OfferCreateInstruction"] | components["schemas"]["OfferReturnInstruction"] | components["schemas"]["OfferTakeInstruction"] | components["schemas"]["PaymentReturnPartInstruction"] | components["schemas"]["PaymentReturnRecallInstruction"] | components["schemas"]["PaymentReturnSendInstruction"] | components["schemas"]["PayoutCancelInstruction"] | components["schemas"]["PayoutChunkInstruction"] | components["schemas"]["PayoutLineInstruction"] | components["schemas"]["PayoutOpenInstruction"] | components["schemas"]["PolicyAbandonInstruction"] | components["schemas"]["PolicyAllowInstruction"] | components["schemas"]["PolicyClawBackInstruction"] | components["schemas"]["PolicyDeclareInstruction"] | components["schemas"]["PolicyEndReservationInstruction"] | components["schemas"]["PolicyExpireInstruction"] | components["schemas"]["PolicyPauseInstruction"] | components["schemas"]["PolicyRenounceInstruction"] | components["schemas"]["PolicyTrustInstruction"] | components["schemas"]["ProposeInstruction"] | components["schemas"]["ReadyInstruction"] | components["schemas"]["RecordBatchInstruction"] | components["schemas"]["RecordPutInstruction"] | components["schemas"]["RefundInstruction"] | components["schemas"]["RequestCancelInstruction"] | components["schemas"]["RequestCreateInstruction"] | components["schemas"]["RequestPayInstruction"] | components["schemas"]["RequireInstruction"] | components["schemas"]["RestrictedKeyGrantInstruction"] | components["schemas"]["RestrictedKeyRevokeInstruction"] | components["schemas"]["SealedAttachInstruction"] | components["schemas"]["SealedRegisterInstruction"] | components["schemas"]["SettlementCloseInstruction"] | components["schemas"]["SettlementCloseOutInstruction"] | components["schemas"]["SettlementConvertInstruction"] | components["schemas"]["SettlementEndTariffInstruction"] | components["schemas"]["SettlementJoinInstruction"] | components["schemas"]["SettlementLeaveInstruction"] | components["schemas"]["SettlementLimitInstruction"] | components["schemas"]["SettlementOpenInstruction"] | components["schemas"]["SettlementOweInstruction"] | components["schemas"]["SettlementReprioritiseInstruction"] | components["schemas"]["SettlementTariffInstruction"] | components["schemas"]["SettlementVoucherInstruction"] | components["schemas"]["SettlementWaiveInstruction"] | components["schemas"]["SplitInstruction"] | components["schemas"]["SponsorInstruction"] | components["schemas"]["StandInstruction"] | components["schemas"]["StandingOrderCancelInstruction"] | components["schemas"]["StandingOrderCreateInstruction"] | components["schemas"]["StandingOrderResumeInstruction"] | components["schemas"]["StandingOrderRunInstruction"] | components["schemas"]["TransferInstruction"] | components["schemas"]["UnjailInstruction"] | components["schemas"]["VoteInstruction"] | components["schemas"]["VoucherAcceptInstruction"] | components["schemas"]["VoucherReverseInstruction"] | components["schemas"]["VoucherShowInstruction"] | components["schemas"]["VoucherTermsInstruction"] | components["schemas"]["VoucherWithdrawInstruction"];
        /**
         * @description An instruction: its `kind`, and the fields that `InstructionKind` lists for that kind. Any other field is
         *     rejected. Amounts are in minor units, and times are in milliseconds since 1970.
         */
        InstructionFields: {
            /** @description The account to open, change, freeze or check. */
            account?: string;
            /**
             * @description Evidence of equivocation: two conflicting messages signed by one validator. The value is the hex encoding of
             *     `accusation` in `docs/reference/wire-format.md`.
             */
            accusation?: string;
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /** @description The maximum amount of a variable transfer. */
            amount_max?: components["schemas"]["Whole"];
            /** @description The minimum amount of a variable transfer. */
            amount_min?: components["schemas"]["Whole"];
            /** @description The candidates to which the institution delegates its stake, sorted by code. */
            approvals?: string[];
            /** @description Whether the institution votes in favour of the proposal. */
            approves?: boolean;
            /** @description The asset. */
            asset?: string;
            /** @description The asset type. */
            asset_kind?: components["schemas"]["AssetKind"];
            /** @description The auction id: the id of the creating transaction, a colon, and the instruction index. */
            auction?: string;
            /** @description The acting party: an account id or an institution code. */
            by?: string;
            /** @description Whether the issuer may freeze holdings of the asset. */
            can_freeze?: boolean;
            /** @description The vote key and reveal chain to register. */
            candidate?: components["schemas"]["CandidateEntry"];
            /** @description The proposed changes. */
            changes?: components["schemas"]["Change"][];
            /** @description The public key of the redemption code. */
            code?: string;
            /**
             * @description The number of documents (`record-batch`), of sponsored accounts (`sponsor`) or of allowed payments
             *     (`request-create`).
             */
            count?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The asset's number of decimal places.
             */
            decimals?: number;
            /** @description The deposit reserved for each sealed bid, in minor units. */
            deposit?: components["schemas"]["Whole"];
            /** @description A document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits. */
            document?: string;
            /** @description The payer's own id for the payment, passed to the payee unchanged. */
            end_to_end_id?: string;
            /** @description The interval between price drops, in milliseconds. */
            every?: components["schemas"]["Whole"];
            /** @description The minimum time that remains after a bid, in milliseconds. A later bid extends the auction. */
            extension?: components["schemas"]["Whole"];
            /** @description The payer's account. */
            from?: string;
            /** @description The gift's public key, which corresponds to the secret in the gift link. */
            gift?: string;
            /** @description The assets and amounts offered. */
            give?: components["schemas"]["Leg"][];
            /** @description The freeze grade. */
            grade?: components["schemas"]["FreezeGrade"];
            /** @description The institution at which a new account is opened. */
            institution?: string;
            /** @description Whether the offer can be filled partially, at the ratio of `give` to `want`. */
            is_divisible?: boolean;
            /** @description Whether the gift's share amounts are random. */
            is_random?: boolean;
            /** @description Whether the winner pays the second-highest bid. */
            is_second_price?: boolean;
            /** @description The institution that creates the asset. */
            issuer?: string;
            /** @description Transfer the whole available balance except this amount. */
            keep?: components["schemas"]["Whole"];
            /** @description The keys that will control the account. */
            keys?: components["schemas"]["WeightedKey"][];
            /** @enum {string} */
            kind: "account-close" | "account-freeze" | "account-label" | "account-open" | "account-set-keys" | "account-unfreeze" | "accuse" | "agreement-approve" | "agreement-cancel" | "agreement-divide" | "agreement-refund" | "agreement-reveal" | "agreement-run" | "agreement-sign" | "agreement-withdraw" | "alias-add" | "alias-remove" | "asset-burn" | "asset-create" | "asset-freeze-holder" | "asset-mint" | "attestation-publish" | "auction-bid" | "auction-create" | "auction-reveal" | "auction-seal" | "auction-settle" | "authority-suspend" | "campaign-pause" | "campaign-resume" | "contract-call" | "contract-cancel" | "contract-run" | "contract-sign" | "contract-stop" | "contract-upload" | "contract-withdraw" | "delegate" | "distribution-announce" | "distribution-cancel" | "distribution-defer" | "distribution-limit" | "distribution-pay" | "entitlement-claim" | "firm-quote-expire" | "firm-quote-publish" | "fx-pay" | "fx-quote" | "fx-withdraw" | "gift-claim" | "gift-create" | "gift-return" | "hold-capture" | "hold-defer" | "hold-expire" | "hold-increase" | "hold-release" | "hold-reserve" | "idempotency-key" | "key-recovery-complete" | "key-recovery-object" | "key-recovery-start" | "key-recovery-withdraw" | "kyc-attest" | "kyc-consent" | "kyc-rely" | "kyc-revoke" | "kyc-withdraw" | "mandate-amend" | "mandate-announce" | "mandate-ceiling" | "mandate-collect" | "mandate-grant" | "mandate-guarantee" | "mandate-pause" | "mandate-refund" | "mandate-refuse" | "mandate-resume" | "mandate-revoke" | "mandate-surrender" | "offer-create" | "offer-return" | "offer-take" | "payment-return-part" | "payment-return-recall" | "payment-return-send" | "payout-cancel" | "payout-chunk" | "payout-line" | "payout-open" | "policy-abandon" | "policy-allow" | "policy-claw-back" | "policy-declare" | "policy-end-reservation" | "policy-expire" | "policy-pause" | "policy-renounce" | "policy-trust" | "propose" | "ready" | "record-batch" | "record-put" | "refund" | "request-cancel" | "request-create" | "request-pay" | "require" | "restricted-key-grant" | "restricted-key-revoke" | "sealed-attach" | "sealed-register" | "settlement-close" | "settlement-close-out" | "settlement-convert" | "settlement-end-tariff" | "settlement-join" | "settlement-leave" | "settlement-limit" | "settlement-open" | "settlement-owe" | "settlement-reprioritise" | "settlement-tariff" | "settlement-voucher" | "settlement-waive" | "split" | "sponsor" | "stand" | "standing-order-cancel" | "standing-order-create" | "standing-order-resume" | "standing-order-run" | "transfer" | "unjail" | "vote" | "voucher-accept" | "voucher-reverse" | "voucher-show" | "voucher-terms" | "voucher-withdraw";
            /** @description The account's display name. */
            label?: string;
            /** @description The asset's display name. */
            name?: string;
            /** @description A note shown with the gift, offer, auction or payment request. */
            note?: string;
            /** @description The offer id: the id of the creating transaction, a colon, and the instruction index. */
            offer?: string;
            /** @description The order id within the run. */
            order?: string;
            /** @description The payees of a split payment and their shares. */
            parts?: components["schemas"]["SplitPart"][];
            /** @description The id of the transaction that contains the transfer to refund. */
            payment?: string;
            /**
             * Format: int32
             * @description The zero-based index of that transfer in its transaction.
             */
            payment_instruction?: number;
            /** @description The number of a proposal. */
            proposal?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The latest protocol version that the node supports.
             */
            protocol?: number;
            /** @description A free-text reason. */
            reason?: string;
            /** @description The invoice number. */
            reference?: string;
            /** @description The deadline for refunds by the payee. */
            refundable_until?: components["schemas"]["Whole"];
            /** @description Remittance text for the payee. */
            remittance?: string;
            /** @description The payment request id: the id of the creating transaction, a colon, and the instruction index. */
            request?: string;
            /** @description The condition to check. */
            requirement?: components["schemas"]["RequirementKind"];
            /** @description The anchor (last hash) of a new reveal chain. */
            reveal_anchor?: string;
            /** @description The epoch in which the reveal chain is registered. */
            reveal_epoch?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of links in the reveal chain.
             */
            reveal_links?: number;
            /** @description The deadline for revealing sealed bids. */
            reveal_until?: components["schemas"]["Whole"];
            /** @description The run label. With `order`, it forms the payment's idempotency key. */
            run?: string;
            /** @description The merchant's sale number. */
            sale?: string;
            /** @description The 32 random bytes of a sealed bid, in hexadecimal digits. */
            salt?: string;
            /** @description The commitment to a sealed bid: the digest that `docs/reference/wire-format.md` calls the seal. */
            seal?: string;
            /**
             * Format: int32
             * @description The refund's sequence number, starting at 1.
             */
            sequence?: number;
            /**
             * Format: int32
             * @description The number of shares in the gift.
             */
            shares?: number;
            /** @description The starting price of a Dutch auction, in minor units. */
            start?: components["schemas"]["Whole"];
            /** @description The minimum bid increment (English auction) or the size of each price drop (Dutch auction), in minor units. */
            step?: components["schemas"]["Whole"];
            /** @description The hash of the document that this one replaces. */
            supersedes?: string;
            /** @description The asset's supply cap. */
            supply_max?: components["schemas"]["Whole"];
            /** @description The voucher's terms. */
            terms?: components["schemas"]["VoucherTerms"];
            /**
             * Format: int32
             * @description The total key weight required to authorize a transaction.
             */
            threshold?: number;
            /** @description The start time (inclusive). */
            time_from?: components["schemas"]["Whole"];
            /** @description The end time (exclusive). */
            time_until?: components["schemas"]["Whole"];
            /** @description The payee's account. */
            to?: string;
            /** @description The topic of the record. */
            topic?: string;
            /** @description The assets and amounts asked in return. */
            want?: components["schemas"]["Leg"][];
        };
        /**
         * @description The instruction type, and the fields that each type uses. A field followed by a default in parentheses is
         *      optional.
         *
         *     - `account-open`: `account`, `keys`, `threshold` (1), `label` (empty).
         *     - `account-set-keys`: `account`, `keys`, `threshold` (1).
         *     - `account-freeze`: `account`, `grade`, `reason` (empty).
         *     - `account-unfreeze`: `account`.
         *     - `account-close`: `account`.
         *     - `account-label`: `account`, `label`.
         *     - `asset-create`: `asset`, `issuer`, `asset_kind`, `decimals`, `name`, `supply_max` (unbounded), `can_freeze` (false).
         *     - `asset-mint`: `asset`, `to`, `amount`.
         *     - `asset-burn`: `asset`, `from`, `amount`.
         *     - `asset-freeze-holder`: `asset`, `account`, `grade` (omit it to lift the freeze).
         *     - `transfer`: `from`, `to`, `asset`, and one of `amount`, `amount_min` with `amount_max`, or `keep`. Optional: `run` with `order`, `end_to_end_id`, `remittance`, `refundable_until`.
         *     - `split`: `from`, `asset`, `amount`, `parts`.
         *     - `refund`: `payment`, `payment_instruction` (0), `amount`, `sequence`, `reason` (empty).
         *     - `require`: `requirement`, and the fields that it uses out of `account`, `asset`, `amount`, `time_from` and `time_until`.
         *     - `record-put`: `by`, `document`, `topic` (empty), and optionally `supersedes`.
         *     - `record-batch`: `by`, `document`, `count`, `topic` (empty).
         *     - `delegate`: `by` (an institution), `approvals`.
         *     - `propose`: `by` (an institution), `changes`, `reason` (empty).
         *     - `vote`: `by` (an institution), `proposal`, `approves`.
         *     - `stand`: `by` (an institution), `candidate` (omit it to withdraw the candidacy).
         *     - `ready`: `by` (an institution), `protocol`, `reveal_anchor`, `reveal_links`, `reveal_epoch`.
         *     - `unjail`: `by` (an institution).
         *     - `accuse`: `accusation`.
         *     - `gift-create`: `from`, `asset`, `amount`, `shares` (1), `is_random` (false), `gift`, `time_until`, `note` (empty).
         *     - `gift-claim`: `gift`, and either `to`, or `institution` with `keys` and `threshold` (1).
         *     - `gift-return`: `gift`.
         *     - `sponsor`: `by` (an institution), `count`.
         *     - `offer-create`: `from`, `give`, `want`, `to` (any account), `is_divisible` (false), `time_until`, `note` (empty).
         *     - `offer-take`: `offer`, `by` (an account), and `amount` for a partial fill.
         *     - `offer-return`: `offer`.
         *     - `voucher-terms`: `asset`, `terms`.
         *     - `voucher-show`: `from`, `asset`, `amount` (1), `code`, `time_until`.
         *     - `voucher-accept`: `code`, `by` (an account), `amount` (of the purchase), `sale` (empty).
         *     - `voucher-reverse`: `code`.
         *     - `voucher-withdraw`: `code`.
         *     - `auction-create`: `from`, `give` (one entry: the lot), `want` (one entry: the minimum price), `time_until`, `note` (empty). English auctions add `step` and `extension` (0). Dutch auctions add `start`, `step` and `every`. Sealed-bid auctions add `deposit`, `reveal_until` and `is_second_price` (false).
         *     - `auction-bid`: `auction`, `by` (an account), `amount`.
         *     - `auction-settle`: `auction`.
         *     - `auction-seal`: `auction`, `by` (an account), `seal`.
         *     - `auction-reveal`: `auction`, `by` (an account), `amount`, `salt`.
         *     - `request-create`: `to`, `asset`, `amount` (chosen by the payer), `from` (any account), `count` (unlimited), `time_until`, `reference` (empty), `note` (empty).
         *     - `request-pay`: `request`, `by` (an account), `amount`.
         *     - `request-cancel`: `request`.
         * @enum {string}
         */
        InstructionKind: "account-open" | "account-set-keys" | "account-freeze" | "account-unfreeze" | "account-close" | "account-label" | "asset-create" | "asset-mint" | "asset-burn" | "asset-freeze-holder" | "transfer" | "split" | "refund" | "require" | "record-put" | "record-batch" | "delegate" | "propose" | "vote" | "stand" | "ready" | "unjail" | "accuse" | "gift-create" | "gift-claim" | "gift-return" | "sponsor" | "offer-create" | "offer-take" | "offer-return" | "voucher-terms" | "voucher-show" | "voucher-accept" | "voucher-reverse" | "voucher-withdraw" | "auction-create" | "auction-bid" | "auction-settle" | "auction-seal" | "auction-reveal" | "request-create" | "request-pay" | "request-cancel";
        /**
         * @description A power of an issuer.
         * @enum {string}
         */
        IssuerPower: "allow-list" | "pause" | "claw-back";
        /** @description The owner's name for a restricted key, such as `till 3`. At most 64 bytes of UTF-8. */
        KeyLabelText: string;
        /**
         * @description A kind of instructions that a restricted key may sign.
         * @enum {string}
         */
        KeyPermission: "read" | "transfer" | "refund" | "hold" | "gift" | "offer" | "auction" | "request" | "present" | "redeem" | "reverse" | "record" | "campaign";
        /** @description A pending key recovery. */
        KeyRecovery: {
            /** @description From when the new keys can complete it, in milliseconds since 1970. The holder can object until they do. */
            effective: components["schemas"]["Whole"];
            /** @description The new keys. */
            keys: components["schemas"]["WeightedKey"][];
            /**
             * Format: int32
             * @description The weight of the new keys that must sign.
             */
            threshold: number;
            /** @description When it lapses, in milliseconds since 1970. */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Replaces the account's keys once the delay has passed. The new keys sign. Needs protocol 3.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "key-recovery-complete"
         *     }
         */
        KeyRecoveryCompleteInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "key-recovery-complete";
        };
        /**
         * @description Ends a key recovery. The account's present keys sign. Needs protocol 3.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "key-recovery-object"
         *     }
         */
        KeyRecoveryObjectInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "key-recovery-object";
        };
        /**
         * @description Announces new keys for an account whose keys are lost. The account's institution signs. Needs protocol 3.
         * @example {
         *       "account": "AB11-1001",
         *       "delay": "259200000",
         *       "keys": [
         *         {
         *           "key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
         *           "weight": 1
         *         }
         *       ],
         *       "kind": "key-recovery-start",
         *       "threshold": 1
         *     }
         */
        KeyRecoveryStartInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description How long the holder can object, in milliseconds: 3 to 90 days. */
            delay: components["schemas"]["Whole"];
            /** @description The new keys. */
            keys: components["schemas"]["WeightedKey"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "key-recovery-start";
            /**
             * Format: int32
             * @description The weight of the new keys that must sign.
             */
            threshold: number;
        };
        /**
         * @description Ends a key recovery. The account's institution signs. Needs protocol 3.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "key-recovery-withdraw"
         *     }
         */
        KeyRecoveryWithdrawInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "key-recovery-withdraw";
        };
        /** @description A key's signature. */
        KeySignature: {
            /** @description The public key: `ed25519:` and 64 hexadecimal digits. */
            key: string;
            /** @description The signature over `signing_bytes`: `ed25519:` and 128 hexadecimal digits. */
            signature: string;
        };
        /** @description What a restricted key may do. */
        KeyTerms: {
            /** @description For `campaign`: how the codes of its assets must begin. */
            asset_prefix?: components["schemas"]["AssetPrefixText"];
            /** @description What it may pay or reserve per day (UTC), for at most 8 assets. It cannot spend any other asset. */
            daily_limits?: components["schemas"]["DailyAmount"][];
            /** @description The owner's name for it. */
            label?: components["schemas"]["KeyLabelText"];
            /** @description The kinds of instructions that it may sign. */
            permissions: components["schemas"]["KeyPermission"][];
            /** @description When it expires, in milliseconds since 1970. */
            until: components["schemas"]["Whole"];
        };
        /** @description Keys with weights and a threshold. */
        KeysEntry: {
            /** @description The keys. */
            keys: components["schemas"]["WeightedKey"][];
            /**
             * Format: int32
             * @description The total key weight required to authorize a transaction.
             */
            threshold: number;
        };
        /** @description An account's customer check. */
        Kyc: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The check as it was recorded. */
            check?: components["schemas"]["KycCheck"];
            /** @description The holder's consents. */
            consents: components["schemas"]["KycConsent"][];
            /**
             * Format: int32
             * @description The level that counts now; 0 if there is no check, or it or the one that it relies on has ended.
             */
            level: number;
        };
        /**
         * @description Records a customer check. The account's institution signs.
         * @example {
         *       "account": "AB11-1001",
         *       "documents": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "expires": "1798761600000",
         *       "kind": "kyc-attest",
         *       "level": 2
         *     }
         */
        KycAttestInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The salted hash of the documents. */
            documents: components["schemas"]["DigestText"];
            /** @description When it expires, in milliseconds since 1970. */
            expires: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "kyc-attest";
            /**
             * Format: int32
             * @description How thorough the check was, from 1.
             */
            level: number;
        };
        /** @description A customer check. */
        KycCheck: {
            /** @description The salted hash of the documents. */
            documents: components["schemas"]["DigestText"];
            /** @description When it expires. */
            expires: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description Its level.
             */
            level: number;
            /** @description When it was recorded, in milliseconds since 1970. */
            recorded: components["schemas"]["Whole"];
            /** @description The account whose check it adopts. */
            relies_on?: components["schemas"]["AccountText"];
        };
        /** @description A consent that has not expired. */
        KycConsent: {
            /** @description When it expires, in milliseconds since 1970. */
            expires: components["schemas"]["Whole"];
            /** @description The holder's other account. */
            to: components["schemas"]["AccountText"];
        };
        /**
         * @description Lets the institution of the holder's other account have the documents and rely on the check.
         * @example {
         *       "account": "AB11-1001",
         *       "expires": "1798761600000",
         *       "kind": "kyc-consent",
         *       "to": "CD23-2002"
         *     }
         */
        KycConsentInstruction: {
            /** @description The checked account, which signs. */
            account: components["schemas"]["AccountText"];
            /** @description When the consent expires, in milliseconds since 1970. */
            expires: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "kyc-consent";
            /** @description The holder's other account. */
            to: components["schemas"]["AccountText"];
        };
        /**
         * @description Adopts the check of the same customer's other account. The account's institution signs.
         * @example {
         *       "account": "CD23-2002",
         *       "documents": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "kyc-rely",
         *       "on": "AB11-1001"
         *     }
         */
        KycRelyInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The salted hash of the documents that the institution has received. */
            documents: components["schemas"]["DigestText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "kyc-rely";
            /** @description The account whose holder has consented. */
            on: components["schemas"]["AccountText"];
        };
        /**
         * @description Revokes a check. The account's institution signs.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "kyc-revoke"
         *     }
         */
        KycRevokeInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "kyc-revoke";
        };
        /**
         * @description Withdraws a consent.
         * @example {
         *       "account": "AB11-1001",
         *       "kind": "kyc-withdraw",
         *       "to": "CD23-2002"
         *     }
         */
        KycWithdrawInstruction: {
            /** @description The checked account, which signs. */
            account: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "kyc-withdraw";
            /** @description The holder's other account. */
            to: components["schemas"]["AccountText"];
        };
        /** @description A candidate that would not be elected. */
        LeftOut: {
            /** @description The reason and its remedy, in one sentence. */
            advice: string;
            /** @description The institution code. */
            institution: string;
            /** @description The reason, as a code. */
            reason: components["schemas"]["LeftOutReason"];
        };
        /**
         * @description The reason why a candidate would not be elected.
         * @enum {string}
         */
        LeftOutReason: "no-elections" | "suspended" | "barred" | "jailed" | "not-ready" | "old-protocol" | "sitting-go-on" | "no-stake" | "less-stake";
        /** @description An amount of an asset. */
        Leg: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset code. */
            asset: string;
        };
        /** @description A limit, and how much of it the present period has used. */
        LimitUsage: {
            /**
             * Format: int32
             * @description In how many collections.
             */
            collections: number;
            /** @description When the period ends, in milliseconds since 1970. */
            ends: components["schemas"]["Whole"];
            /** @description The limit. */
            limit: components["schemas"]["PeriodicLimit"];
            /** @description What was collected, in minor units. */
            used: components["schemas"]["Whole"];
        };
        /** @description A quote that has not expired. */
        ListedQuote: {
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /** @description The provider's account. */
            provider: components["schemas"]["AccountText"];
            /** @description The quote. */
            quote: components["schemas"]["FxQuote"];
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /** @description A mandate. */
        Mandate: {
            /** @description The collections that are announced. */
            announced: components["schemas"]["AnnouncedCollection"][];
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /** @description The most of one collection, in minor units. */
            each: components["schemas"]["Whole"];
            /** @description When the last collection was made, in milliseconds since 1970. */
            last_collected?: components["schemas"]["Whole"];
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names it between these two. */
            reference: components["schemas"]["IdText"];
            /** @description Whether it can be used. */
            status: components["schemas"]["MandateStatus"];
            /** @description Its terms. */
            terms: components["schemas"]["MandateTerms"];
            /** @description Its limits per period. */
            usage: components["schemas"]["LimitUsage"][];
        };
        /**
         * @description What an event of a mandate says.
         * @enum {string}
         */
        MandateAction: "granted" | "amended" | "announced" | "refused" | "collected" | "paused" | "resumed" | "revoked" | "refunded" | "guaranteed";
        /**
         * @description Changes the limits of a mandate. The payer signs.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-amend",
         *       "limits": {
         *         "each": "4000",
         *         "periodic": [
         *           {
         *             "count": 1,
         *             "period": "month"
         *           }
         *         ]
         *       },
         *       "payer": "AB11-1001",
         *       "reference": "gym-17"
         *     }
         */
        MandateAmendInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-amend";
            /** @description The new limits. */
            limits: components["schemas"]["MandateLimits"];
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description Announces a collection. The creditor signs.
         * @example {
         *       "amount": "3500",
         *       "creditor": "CD23-2002",
         *       "due": "1798761600000",
         *       "kind": "mandate-announce",
         *       "order": "17",
         *       "payer": "AB11-1001",
         *       "reference": "gym-17",
         *       "run": "2026-11"
         *     }
         */
        MandateAnnounceInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /** @description When it is due, in milliseconds since 1970. */
            due: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-announce";
            /** @description The order id. */
            order: components["schemas"]["IdText"];
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
            /** @description The run of the order key. */
            run: components["schemas"]["RunText"];
        };
        /**
         * @description Limits what all mandates of an account collect together per calendar period. The account signs.
         * @example {
         *       "account": "AB11-1001",
         *       "amount": "50000",
         *       "asset": "EUR",
         *       "kind": "mandate-ceiling",
         *       "period": "week"
         *     }
         */
        MandateCeilingInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The most in one period, in minor units. */
            amount?: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-ceiling";
            /** @description The period. Without it and `amount`, the ceiling is removed. */
            period?: components["schemas"]["PeriodText"];
            /**
             * Format: int32
             * @description The offset from UTC at which periods are counted, in minutes.
             */
            utc_offset?: number;
        };
        /**
         * @description Collects an amount, once per creditor and order key. The creditor signs.
         * @example {
         *       "amount": "3500",
         *       "asset": "EUR",
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-collect",
         *       "order": "17",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "reference": "gym-17",
         *       "run": "2026-11"
         *     }
         */
        MandateCollectInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /** @description The creditor's reference. */
            end_to_end_id?: components["schemas"]["IdText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-collect";
            /** @description The order id. */
            order: components["schemas"]["IdText"];
            /** @description Who is paid: the creditor, or a sub-merchant that the mandate names. */
            payee: components["schemas"]["AccountText"];
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
            /** @description A text for the payer. */
            remittance?: components["schemas"]["RemittanceText"];
            /** @description The run of the order key. */
            run: components["schemas"]["RunText"];
        };
        /**
         * @description Lets a creditor collect. The payer signs. Needs protocol 3.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-grant",
         *       "limits": {
         *         "each": "4000"
         *       },
         *       "payer": "AB11-1001",
         *       "reference": "gym-17",
         *       "terms": {
         *         "asset": "EUR",
         *         "from": "1798761600000",
         *         "scheme": "core"
         *       }
         *     }
         */
        MandateGrantInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-grant";
            /** @description The limits. */
            limits: components["schemas"]["MandateLimits"];
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
            /** @description The terms. */
            terms: components["schemas"]["MandateTerms"];
        };
        /**
         * @description Guarantees the refunds that a creditor cannot pay, up to an amount. The creditor's institution signs, and unless the
         *     guarantee is withdrawn also the account that pays.
         * @example {
         *       "account": "AB11-1001",
         *       "amount": "500000",
         *       "asset": "CZK",
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-guarantee"
         *     }
         */
        MandateGuaranteeInstruction: {
            /** @description The account that pays. */
            account: components["schemas"]["AccountText"];
            /** @description The most that it pays from now on, in total; 0 withdraws the guarantee. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The creditor. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-guarantee";
        };
        /** @description The limits of a mandate. */
        MandateLimits: {
            /** @description The most of one collection, in minor units. */
            each: components["schemas"]["Whole"];
            /** @description Up to 4 limits per period. */
            periodic?: components["schemas"]["PeriodicLimit"][];
        };
        /** @description A page of mandates, in no particular order. It can be empty even if more pages follow. */
        MandatePage: {
            /** @description On the first page of a query by `payer` alone: its ceilings. */
            ceilings?: components["schemas"]["Ceiling"][];
            /** @description The mandates. */
            mandates: components["schemas"]["Mandate"][];
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
        };
        /**
         * @description Stops collections for now. The payer signs.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-pause",
         *       "payer": "AB11-1001",
         *       "reference": "gym-17"
         *     }
         */
        MandatePauseInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-pause";
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description Takes a collection back within eight weeks. The payer signs.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-refund",
         *       "payer": "AB11-1001",
         *       "payment": "7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a:0",
         *       "reference": "gym-17"
         *     }
         */
        MandateRefundInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-refund";
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The instruction that collected. */
            payment: components["schemas"]["PaymentText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description Refuses an announced collection. The payer signs.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-refuse",
         *       "order": "17",
         *       "payer": "AB11-1001",
         *       "reference": "gym-17",
         *       "run": "2026-11"
         *     }
         */
        MandateRefuseInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-refuse";
            /** @description The order id. */
            order: components["schemas"]["IdText"];
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
            /** @description The run of the order key. */
            run: components["schemas"]["RunText"];
        };
        /**
         * @description Allows collections again. The payer signs.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-resume",
         *       "payer": "AB11-1001",
         *       "reference": "gym-17"
         *     }
         */
        MandateResumeInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-resume";
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description Ends a mandate. The payer signs.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-revoke",
         *       "payer": "AB11-1001",
         *       "reference": "gym-17"
         *     }
         */
        MandateRevokeInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-revoke";
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description How often the creditor may collect, and whether the payer can take a collection back.
         * @enum {string}
         */
        MandateScheme: "core" | "b2b" | "once";
        /**
         * @description Whether a mandate can be used.
         * @enum {string}
         */
        MandateStatus: "active" | "paused" | "revoked" | "expired" | "dormant" | "used";
        /**
         * @description Ends a mandate. The creditor signs.
         * @example {
         *       "creditor": "CD23-2002",
         *       "kind": "mandate-surrender",
         *       "payer": "AB11-1001",
         *       "reference": "gym-17"
         *     }
         */
        MandateSurrenderInstruction: {
            /** @description The account that collects. */
            creditor: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "mandate-surrender";
            /** @description The account that is debited. */
            payer: components["schemas"]["AccountText"];
            /** @description The reference that names the mandate between these two. */
            reference: components["schemas"]["IdText"];
        };
        /** @description What is fixed when a mandate is granted. Times and durations are in milliseconds. */
        MandateTerms: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description After how long without a collection it lapses; absent for 36 months. */
            dormant_after?: components["schemas"]["Whole"];
            /** @description From when it is valid. */
            from: components["schemas"]["Whole"];
            /** @description The least time between two collections. */
            interval?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The level of customer check that the payer needs at each collection; absent for none.
             */
            kyc_level?: number;
            /** @description How long before it is due a collection must be announced; absent if it need not be. */
            notice?: components["schemas"]["Whole"];
            /** @description Up to 32 sub-merchants. If there are any, only they are paid; otherwise only the creditor is. */
            payees?: components["schemas"]["AccountText"][];
            /** @description What it is for. */
            purpose?: components["schemas"]["ReasonText"];
            /** @description The scheme. */
            scheme: components["schemas"]["MandateScheme"];
            /** @description Until when; absent for no end. */
            until?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The offset from UTC at which days and months are counted, in minutes.
             */
            utc_offset?: number;
        };
        /** @description One amount that moved from one account to another. */
        Movement: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: string;
            /** @description With `direction`: the other account. */
            counterparty?: string;
            /**
             * Format: int32
             * @description The decimals of the asset.
             */
            decimals?: number;
            /** @description In the history or the events of one account: whether that account was credited or debited. */
            direction?: components["schemas"]["Direction"];
            /** @description The end-to-end id of a transfer, the reference of a hold or a payment request, or the sale number of a voucher. */
            end_to_end_id?: string;
            /** @description The debited account; missing for a mint. */
            from?: string;
            /**
             * Format: int32
             * @description The index of the instruction, from 0.
             */
            instruction: number;
            /** @description The order id. */
            order?: string;
            /** @description The remittance information, the reason for a refund, or the note of a gift, offer or request. */
            remittance?: string;
            /** @description The run of the order key. */
            run?: string;
            /** @description The credited account; missing for a burn. */
            to?: string;
        };
        /** @description The name of a parameter, method or log entry. At most 32 bytes of UTF-8. */
        NameText: string;
        /** @description A page of obligations, in the order of their numbers. */
        ObligationPage: {
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: components["schemas"]["Whole"];
            /** @description The obligations. */
            obligations: components["schemas"]["QueuedObligation"][];
        };
        /** @description An offer. */
        Offer: {
            /** @description The account that made the offer. */
            from: string;
            /** @description The total assets and amounts offered. */
            give: components["schemas"]["Leg"][];
            /** @description Whether the offer can be filled partially, at the ratio of `give` to `want`. */
            is_divisible: boolean;
            /** @description The unfilled remainder of `give`, in the same order. */
            left: components["schemas"]["Leg"][];
            /** @description A note from the account that made the offer. */
            note?: string;
            /** @description The id: the id of the creating transaction, a colon, and the instruction index. */
            offer: string;
            /** @description The current status. */
            status: components["schemas"]["OfferStatus"];
            /** @description The account that most recently took the offer or a part of it. */
            taken_by?: string;
            /** @description The only account that may take the offer. If absent, any account may. */
            to?: string;
            /** @description The expiry time (exclusive). */
            until: components["schemas"]["Whole"];
            /** @description The assets and amounts asked in return. */
            want: components["schemas"]["Leg"][];
        };
        /**
         * @description Offers assets for other assets. The maker signs.
         * @example {
         *       "from": "AB11-1001",
         *       "give": [
         *         {
         *           "amount": "500",
         *           "asset": "PTS"
         *         }
         *       ],
         *       "is_divisible": true,
         *       "kind": "offer-create",
         *       "note": "Thank you",
         *       "time_until": "1798761600000",
         *       "to": "CD23-2002",
         *       "want": [
         *         {
         *           "amount": "450",
         *           "asset": "EUR"
         *         }
         *       ]
         *     }
         */
        OfferCreateInstruction: {
            /**
             * Format: account
             * @description The payer's account.
             */
            from: string;
            /** @description The assets and amounts offered. */
            give: components["schemas"]["Leg"][];
            /** @description Whether the offer can be filled partially, at the ratio of `give` to `want`. */
            is_divisible?: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "offer-create";
            /** @description A note shown with the gift, offer, auction or payment request. At most 140 bytes of UTF-8. */
            note?: string;
            /** @description The end time (exclusive). */
            time_until: components["schemas"]["Whole"];
            /**
             * Format: account
             * @description The payee's account.
             */
            to?: string;
            /** @description The assets and amounts asked in return. */
            want: components["schemas"]["Leg"][];
        };
        /** @description The open offers, newest first. */
        OfferList: {
            /** @description At most 1000 entries. */
            offers: components["schemas"]["Offer"][];
        };
        /**
         * @description Returns the untaken rest of an offer. The maker signs until it expires.
         * @example {
         *       "kind": "offer-return",
         *       "offer": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0"
         *     }
         */
        OfferReturnInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "offer-return";
            /**
             * Format: instruction-id
             * @description The offer id: the id of the creating transaction, a colon, and the instruction index.
             */
            offer: string;
        };
        /**
         * @description The status of an offer.
         * @enum {string}
         */
        OfferStatus: "open" | "taken" | "over";
        /**
         * @description Takes an offer, or with `amount` a part of a divisible one. The taker signs.
         * @example {
         *       "amount": "2500",
         *       "by": "AB11-1001",
         *       "kind": "offer-take",
         *       "offer": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0"
         *     }
         */
        OfferTakeInstruction: {
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /**
             * Format: account
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "offer-take";
            /**
             * Format: instruction-id
             * @description The offer id: the id of the creating transaction, a colon, and the instruction index.
             */
            offer: string;
        };
        /** @description A payer and one of its idempotency keys (a run and an order id). */
        OrderQuery: {
            /** @description The order id within the run. */
            id: string;
            /** @description The payer's account. */
            payer: string;
            /** @description The run label. */
            run: string;
        };
        /** @description The payment status of an order. */
        OrderState: {
            /** @description The height of that transaction's block. */
            height?: components["schemas"]["Whole"];
            /** @description The order id within the run. */
            id: string;
            /**
             * Format: int32
             * @description The zero-based index of the transfer in that transaction.
             */
            instruction?: number;
            /** @description Whether the order was paid within the retention period of idempotency keys. */
            is_paid: boolean;
            /** @description The payer's account. */
            payer: string;
            /** @description When the ledger's record of the idempotency key expires, in milliseconds since 1970. */
            remembered_until?: components["schemas"]["Whole"];
            /** @description The run label. */
            run: string;
            /** @description The transaction that paid the order. */
            transaction?: string;
        };
        /** @description The result for each idempotency key, in request order. */
        OrdersAnswer: {
            /** @description The block height at which the state was read. */
            height: components["schemas"]["Whole"];
            /** @description The orders. */
            orders: components["schemas"]["OrderState"][];
        };
        /** @description A lookup of up to 1000 idempotency keys. */
        OrdersRequest: {
            /** @description The idempotency keys to look up. */
            orders: components["schemas"]["OrderQuery"][];
        };
        /** @description A payment that was made, as `GET /v1/bookings` gives it. */
        OriginalPayment: {
            /** @description Its amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description Its end-to-end id, if that has at most 36 bytes. */
            end_to_end_id?: components["schemas"]["IdText"];
            /** @description Who was paid. */
            payee: components["schemas"]["AccountText"];
            /** @description Who paid. */
            payer: components["schemas"]["AccountText"];
            /** @description The instruction that made it. */
            payment: components["schemas"]["PaymentText"];
            /** @description The time of its block, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
        };
        /** @description An order that the ledger paid. */
        PaidOrder: {
            /** @description The amount paid, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: string;
            /** @description The payer's own id for the payment. */
            end_to_end_id?: string;
            /** @description The height of that transaction's block. */
            height: components["schemas"]["Whole"];
            /** @description The order id within the run. */
            id: string;
            /** @description The payee's account. */
            payee: string;
            /** @description The remittance text for the payee. */
            remittance?: string;
            /** @description The run label. */
            run: string;
            /** @description The time of that block, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
            /** @description The transaction that paid the order. */
            transaction: string;
        };
        /** @description A page of an account's paid orders whose idempotency keys are still retained, newest first. */
        PaidOrderPage: {
            /** @description Set if this node lacks history: orders in blocks up to this height may be missing. */
            missing_through?: components["schemas"]["Whole"];
            /** @description Cursor for the next page: pass it as `before`. Absent on the last page. */
            next?: string;
            /** @description The orders. A page can be empty even if more pages follow. */
            orders: components["schemas"]["PaidOrder"][];
        };
        /** @description The consortium's parameters. Durations are in milliseconds. */
        ParametersEntry: {
            /**
             * Format: int32
             * @description The share of the total stake that approvals must exceed for a proposal to pass, in basis points.
             */
            approval_share: number;
            /**
             * Format: int32
             * @description The maximum number of batches in a block.
             */
            block_batches_max: number;
            /** @description The maximum total size of a block's batches, in bytes. */
            block_bytes_max: components["schemas"]["Whole"];
            /** @description How far a block's time may be ahead of a validator's clock. */
            clock_drift_max: components["schemas"]["Whole"];
            /** @description How far a block's time may be behind a validator's clock. */
            clock_lag_max: components["schemas"]["Whole"];
            /** @description The election method. */
            election: components["schemas"]["ElectionEntry"];
            /** @description The epoch length; 0 for a chain with a single epoch. */
            epoch_length: components["schemas"]["Whole"];
            /** @description How many blocks a proposed non-empty block may be ahead of the latest attested block. */
            execution_lag_max: components["schemas"]["Whole"];
            /** @description How long the chain must be idle before an empty block is proposed. */
            idle_interval: components["schemas"]["Whole"];
            /**
             * @description Rate limit per institution: the maximum number of executed, unexpired transactions from its batches. State
             *     entries that these transactions add also count, for one hour.
             */
            ids_per_institution_max: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The share of leader slots that a validator may miss, in basis points. A validator is jailed if it exceeds this
             *     share both over the epoch and over its last 16 slots.
             */
            jail_share: number;
            /** @description How long validators wait for a leader's proposal. */
            leader_timeout: components["schemas"]["Whole"];
            /** @description The cap on the exponential backoff of the leader timeouts. */
            leader_timeout_max: components["schemas"]["Whole"];
            /** @description The timeout for a leader that missed its last leader slot. */
            leader_timeout_short: components["schemas"]["Whole"];
            /** @description The retention period of idempotency keys. */
            order_retention: components["schemas"]["Whole"];
            /** @description The voting period of a proposal. */
            proposal_lifetime: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The protocol version.
             */
            protocol: number;
            /**
             * @description The earliest epoch in which a new protocol version can activate; 0 activates it as soon as enough validators
             *     support it.
             */
            protocol_from?: components["schemas"]["Whole"];
            /**
             * @description The maximum number of state entries (accounts, holdings, orders, records and so on). At this limit, no entries
             *     can be added.
             */
            state_entries_max: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The maximum number of validators.
             */
            validators_max: number;
            /**
             * Format: int32
             * @description The minimum number of validators.
             */
            validators_min: number;
        };
        /** @description One key has signed for a party. */
        PartySignature: {
            /** @description The key. */
            key: components["schemas"]["PublicKeyText"];
            /** @description The party's account. */
            party: components["schemas"]["AccountText"];
        };
        /** @description Why a payment was not made. */
        PaymentFailure: {
            /** @description The account that is missing, closed or frozen. */
            cause?: string;
            /** @description `no_account`, `account_closed`, `account_frozen`, `short`, `order_repeated`, `order_pending` or `payment_not_allowed`. */
            code: string;
            /** @description The transaction that paid the order, or that opened the payout which may still pay it. */
            payment_transaction?: components["schemas"]["DigestText"];
        };
        /** @description An amount that moved from one account to another as part of a payment. */
        PaymentLeg: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The debited account; missing for a mint. */
            from?: components["schemas"]["AccountText"];
            /** @description The credited account; missing for a burn. */
            to?: components["schemas"]["AccountText"];
        };
        /** @description A page of payments. It can be empty even if more pages follow. */
        PaymentPage: {
            /** @description The transactions whose payments are missing from this page, because this node lacks their content. */
            incomplete: components["schemas"]["DigestText"][];
            /** @description Set if this node lacks history in the range: payments in blocks up to this height are missing. */
            missing_through?: components["schemas"]["Whole"];
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
            /** @description The payments. */
            payments: components["schemas"]["PaymentRecord"][];
        };
        /** @description A payment. */
        PaymentRecord: {
            /** @description The amount that the beneficiary received, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset that the beneficiary received. */
            asset: components["schemas"]["AssetText"];
            /** @description The account for which they were meant; missing for a burn. */
            beneficiary?: components["schemas"]["AccountText"];
            /** @description The end-to-end id, or the reference of a hold, request, standing order, agreement or contract. */
            end_to_end_id?: string;
            /** @description The height of its block. */
            height: components["schemas"]["Whole"];
            /** @description Its id, `TRANSACTION:INSTRUCTION.PART`. */
            id: string;
            /**
             * @description Whether an earlier payment of its instruction has the same originator, beneficiary and asset. Its return must then
             *     name its part.
             */
            is_repeat: boolean;
            /** @description Whether payments like it can be returned. Issuance, claw-back, net settlement and a payment to oneself cannot. */
            is_returnable: boolean;
            /** @description Its kind. */
            kind: components["schemas"]["PaymentRecordKind"];
            /** @description Its movements, in order. A credential sees those that debit or credit one of its accounts. */
            legs: components["schemas"]["PaymentLeg"][];
            /** @description The reference of the mandate. */
            mandate?: string;
            /** @description The order id. */
            order?: string;
            /** @description The account whose funds were paid; missing for a mint. */
            originator?: components["schemas"]["AccountText"];
            /** @description The ISO 20022 reason code of a return. */
            reason_code?: string;
            /** @description The remittance information, or the reason for a return. */
            remittance?: string;
            /** @description The payment that it gives back: `TRANSACTION:INSTRUCTION`, and `.PART` if the return names the part. */
            returns?: string;
            /** @description The run of the order key. */
            run?: string;
            /** @description The time of that block, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
        };
        /**
         * @description The kind of a payment.
         * @enum {string}
         */
        PaymentRecordKind: "transfer" | "split" | "request" | "payout" | "standing-order" | "direct-debit" | "direct-debit-refund" | "return" | "hold" | "gift" | "offer" | "auction" | "voucher" | "voucher-reversal" | "agreement" | "contract" | "conversion" | "settlement" | "distribution" | "claw-back" | "mint" | "burn";
        /** @description A payment request. */
        PaymentRequest: {
            /** @description The amount, in minor units; absent if the payer chooses it. */
            amount?: components["schemas"]["Whole"];
            /** @description The asset code. */
            asset: string;
            /**
             * Format: int32
             * @description The asset's number of decimal places.
             */
            decimals: number;
            /** @description The only account that may pay the request. If absent, any account may. */
            from?: string;
            /** @description A note from the payee. */
            note?: string;
            /**
             * Format: int32
             * @description The number of payments so far.
             */
            paid: number;
            /** @description The time of the latest payment. */
            paid_at?: components["schemas"]["Whole"];
            /** @description The account that made the latest payment. */
            paid_by?: string;
            /** @description The invoice number. */
            reference?: string;
            /** @description The id: the id of the creating transaction, a colon, and the instruction index. */
            request: string;
            /** @description The current status. */
            status: components["schemas"]["RequestStatus"];
            /**
             * Format: int32
             * @description The maximum number of payments; absent if unlimited.
             */
            times?: number;
            /** @description The payee's account. */
            to: string;
            /** @description The label of that account, if it has one. */
            to_label?: string;
            /** @description The expiry time (exclusive). */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Gives back some or all of one of several payments that an instruction made between the same accounts in the same asset.
         *     Its payee signs. Needs protocol 4.
         * @example {
         *       "amount": "2500",
         *       "kind": "payment-return-part",
         *       "original": {
         *         "amount": "2500",
         *         "asset": "EUR",
         *         "payee": "CD23-2002",
         *         "payer": "AB11-1001",
         *         "payment": "7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a:0",
         *         "time": "1798761600000"
         *       },
         *       "part": 1,
         *       "sequence": 1
         *     }
         */
        PaymentReturnPartInstruction: {
            /** @description How much to give back, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description Why, as a code. */
            code?: components["schemas"]["ReasonCode"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "payment-return-part";
            /** @description The payment. */
            original: components["schemas"]["OriginalPayment"];
            /**
             * Format: int32
             * @description The payment's index among those of its instruction, from 0: the number after the dot in its id.
             */
            part: number;
            /** @description Why, in words. */
            reason?: components["schemas"]["ReasonText"];
            /**
             * Format: int32
             * @description The number of this return among the payment's returns, from 1.
             */
            sequence: number;
        };
        /**
         * @description Asks the payee to return a payment. Its payer signs. Needs protocol 3.
         * @example {
         *       "code": "DUPL",
         *       "kind": "payment-return-recall",
         *       "original": {
         *         "amount": "2500",
         *         "asset": "EUR",
         *         "payee": "CD23-2002",
         *         "payer": "AB11-1001",
         *         "payment": "7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a:0",
         *         "time": "1798761600000"
         *       }
         *     }
         */
        PaymentReturnRecallInstruction: {
            /** @description Why, as a code. */
            code?: components["schemas"]["ReasonCode"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "payment-return-recall";
            /** @description The payment. */
            original: components["schemas"]["OriginalPayment"];
            /** @description Why, in words. */
            reason?: components["schemas"]["ReasonText"];
        };
        /**
         * @description Gives back some or all of a payment. Its payee signs. Needs protocol 3.
         * @example {
         *       "amount": "2500",
         *       "code": "AM05",
         *       "kind": "payment-return-send",
         *       "original": {
         *         "amount": "2500",
         *         "asset": "EUR",
         *         "payee": "CD23-2002",
         *         "payer": "AB11-1001",
         *         "payment": "7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a:0",
         *         "time": "1798761600000"
         *       },
         *       "sequence": 1
         *     }
         */
        PaymentReturnSendInstruction: {
            /** @description How much to give back, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description Why, as a code. */
            code?: components["schemas"]["ReasonCode"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "payment-return-send";
            /** @description The payment. */
            original: components["schemas"]["OriginalPayment"];
            /** @description Why, in words. */
            reason?: components["schemas"]["ReasonText"];
            /**
             * Format: int32
             * @description The number of this return among the payment's returns and refunds, from 1.
             */
            sequence: number;
        };
        /**
         * Format: payment
         * @description An instruction: its transaction id, a colon, and its index.
         */
        PaymentText: string;
        /** @description A payout. */
        Payout: {
            /** @description Whether no line is paid unless all are. */
            all_or_nothing: boolean;
            /**
             * Format: int32
             * @description The number of lines.
             */
            count: number;
            /**
             * Format: int32
             * @description How many of them were paid.
             */
            paid: number;
            /** @description The instruction that opened it. */
            payout: components["schemas"]["PaymentText"];
            /** @description The run of its order keys. */
            run: components["schemas"]["RunText"];
            /** @description Its status. An open payout accepts no chunk after `until`. */
            status: components["schemas"]["PayoutStatus"];
            /** @description What the lines add up to. */
            totals: components["schemas"]["PayoutTotal"][];
            /** @description The end of its window, in milliseconds since 1970. */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Ends a payout that is not committed. The payer signs; after its window any key may.
         * @example {
         *       "kind": "payout-cancel",
         *       "payer": "AB11-1001",
         *       "payout": "7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a:0"
         *     }
         */
        PayoutCancelInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "payout-cancel";
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The instruction that opened the payout. */
            payout: components["schemas"]["PaymentText"];
        };
        /**
         * @description Runs the lines after it. It must be the first instruction. Any key may sign.
         * @example {
         *       "chunks": 1,
         *       "index": 0,
         *       "kind": "payout-chunk",
         *       "path": [],
         *       "payer": "AB11-1001",
         *       "payout": "7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a7a:0",
         *       "step": "pay"
         *     }
         */
        PayoutChunkInstruction: {
            /**
             * Format: int32
             * @description The number of chunks.
             */
            chunks: number;
            /**
             * Format: int32
             * @description The chunk's number, from 0.
             */
            index: number;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "payout-chunk";
            /** @description The siblings from the chunk's root upwards. */
            path: components["schemas"]["DigestText"][];
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The instruction that opened the payout. */
            payout: components["schemas"]["PaymentText"];
            /** @description What to do with the lines. */
            step: components["schemas"]["PayoutStep"];
        };
        /**
         * @description One payment of the chunk with which its transaction begins.
         * @example {
         *       "amount": "250000",
         *       "asset": "EUR",
         *       "kind": "payout-line",
         *       "order": "17",
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001",
         *       "run": "2026-11"
         *     }
         */
        PayoutLineInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The payer's reference. */
            end_to_end_id?: components["schemas"]["IdText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "payout-line";
            /** @description The order id. */
            order: components["schemas"]["IdText"];
            /** @description The account that is paid. */
            payee: components["schemas"]["AccountText"];
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description A text for the payee. */
            remittance?: components["schemas"]["RemittanceText"];
            /** @description The run of the order key. */
            run: components["schemas"]["RunText"];
        };
        /**
         * @description Authorises many payments by their Merkle root. The payer signs. Needs protocol 3.
         * @example {
         *       "count": 2,
         *       "from": "1798758000000",
         *       "kind": "payout-open",
         *       "payer": "AB11-1001",
         *       "root": "5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e5e",
         *       "run": "2026-11",
         *       "salt": "0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f",
         *       "totals": [
         *         {
         *           "amount": "500000",
         *           "asset": "EUR"
         *         }
         *       ],
         *       "until": "1798761600000"
         *     }
         */
        PayoutOpenInstruction: {
            /** @description Whether no line is paid unless all are. */
            all_or_nothing?: boolean;
            /**
             * Format: int32
             * @description The number of lines.
             */
            count: number;
            /** @description From when chunks are accepted, in milliseconds since 1970. */
            from: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "payout-open";
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The Merkle root over the roots of the chunks. */
            root: components["schemas"]["DigestText"];
            /** @description The run of every line's order key. */
            run: components["schemas"]["RunText"];
            /** @description 32 random hexadecimal digits, from which each line's salt is derived. */
            salt: string;
            /** @description What the lines add up to: up to 8 assets, in ascending order. */
            totals: components["schemas"]["PayoutTotal"][];
            /** @description Until when. */
            until: components["schemas"]["Whole"];
        };
        /** @description A page of payouts, in no particular order. */
        PayoutPage: {
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: components["schemas"]["PaymentText"];
            /** @description The payouts. */
            payouts: components["schemas"]["Payout"][];
        };
        /**
         * @description The status of a payout.
         * @enum {string}
         */
        PayoutStatus: "open" | "committed" | "completed" | "cancelled";
        /**
         * @description What a chunk does with its lines.
         * @enum {string}
         */
        PayoutStep: "pay" | "stage" | "settle";
        /** @description An amount of one asset. */
        PayoutTotal: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
        };
        /** @description Another node of the consortium. */
        Peer: {
            /** @description The peer's address, if known. */
            address?: string;
            /**
             * Format: int32
             * @description The offset of the peer's clock from this node's clock, in milliseconds. Positive means ahead.
             */
            clock_offset_milliseconds?: number;
            /** @description The latest height that the peer reported. */
            height?: components["schemas"]["Whole"];
            /** @description The institution code. */
            institution: string;
            /** @description Whether the peer is connected. */
            is_connected: boolean;
            /** @description Whether the peer is a validator in this epoch. */
            is_validator: boolean;
            /** @description Whether the peer reports that it is voting; absent if it is disconnected or has not reported. */
            is_voting?: boolean;
            /** @description When the peer last reported its status, in milliseconds since 1970. */
            last_heard?: components["schemas"]["Whole"];
            /** @description The validators to which the peer reports a connection; absent if it is disconnected or has not reported. */
            linked_to?: string[];
        };
        /**
         * Format: period
         * @description `day`, `week`, `fortnight`, `month`, `quarter`, `half-year` or `year`.
         */
        PeriodText: string;
        /** @description A limit for each period: an amount, a number of collections, or both. */
        PeriodicLimit: {
            /** @description The most that is collected in one, in minor units. */
            amount?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The most collections in one.
             */
            count?: number;
            /** @description Whether periods count from the start of the mandate, rather than by the calendar. */
            is_anchored?: boolean;
            /** @description The period. */
            period: components["schemas"]["PeriodText"];
        };
        /** @description Points that expire together. */
        PointLot: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description When they expire, in milliseconds since 1970. */
            expires: components["schemas"]["Whole"];
        };
        /** @description The tariff between two kinds of points. */
        PointTariff: {
            /** @description The currency of the price. */
            currency: components["schemas"]["AssetText"];
            /** @description Its terms. */
            tariff: components["schemas"]["SettlementTariff"];
        };
        /** @description When points expire. */
        PointValidity: {
            /** @description The calendar period. */
            period: components["schemas"]["PeriodText"];
            /**
             * Format: int32
             * @description For how many whole periods after the one in which they are minted, at most 36.
             */
            periods: number;
            /**
             * Format: int32
             * @description The offset from UTC at which periods are counted, in minutes.
             */
            utc_offset: number;
        };
        /**
         * @description Burns all available units of an account, even frozen ones, without payment. The account must be closed later in the
         *     same transaction. The holder signs. Needs protocol 4.
         * @example {
         *       "account": "AB11-1001",
         *       "asset": "MILES",
         *       "kind": "policy-abandon"
         *     }
         */
        PolicyAbandonInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-abandon";
        };
        /**
         * @description Changes the allow-list. The issuer signs.
         * @example {
         *       "account": "AB11-1001",
         *       "asset": "BOND30",
         *       "is_allowed": true,
         *       "kind": "policy-allow"
         *     }
         */
        PolicyAllowInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description Whether the account may receive the asset. */
            is_allowed: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-allow";
        };
        /**
         * @description Moves available units without their holder. The issuer signs.
         * @example {
         *       "amount": "5",
         *       "asset": "BOND30",
         *       "from": "AB11-1001",
         *       "kind": "policy-claw-back",
         *       "reason": "court order",
         *       "to": "CD23-2002"
         *     }
         */
        PolicyClawBackInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The account that pays. */
            from: components["schemas"]["AccountText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-claw-back";
            /** @description Why. */
            reason: components["schemas"]["ReasonText"];
            /** @description The account that is paid. */
            to: components["schemas"]["AccountText"];
        };
        /**
         * @description Sets the rules of the asset that the instruction before it creates. The issuer signs.
         * @example {
         *       "asset": "BOND30",
         *       "kind": "policy-declare",
         *       "terms": {
         *         "can_claw_back": false,
         *         "can_pause": false,
         *         "has_allow_list": true,
         *         "is_security": true,
         *         "kyc_level": 0
         *       }
         *     }
         */
        PolicyDeclareInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-declare";
            /** @description The rules. */
            terms: components["schemas"]["PolicyTerms"];
        };
        /**
         * @description Ends a reservation of an account's units. A claw-back from that account must follow in the same transaction. The
         *     issuer signs. Needs protocol 4.
         * @example {
         *       "account": "AB11-1001",
         *       "asset": "BOND30",
         *       "entry": "a1a1a1a1",
         *       "kind": "policy-end-reservation"
         *     }
         */
        PolicyEndReservationInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The entry that reserves the units, as `GET /v1/reserved-units` gives it. */
            entry: components["schemas"]["HexText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-end-reservation";
        };
        /**
         * @description Burns a holder's expired points. Any key may sign; nodes send it by themselves.
         * @example {
         *       "account": "AB11-1001",
         *       "asset": "MILES",
         *       "kind": "policy-expire"
         *     }
         */
        PolicyExpireInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-expire";
        };
        /**
         * @description Stops all transfers, or lets them go on. The issuer signs.
         * @example {
         *       "asset": "BOND30",
         *       "is_paused": true,
         *       "kind": "policy-pause"
         *     }
         */
        PolicyPauseInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description Whether transfers are stopped. */
            is_paused: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-pause";
        };
        /**
         * @description Gives up a power for good. The issuer signs.
         * @example {
         *       "asset": "BOND30",
         *       "kind": "policy-renounce",
         *       "power": "pause"
         *     }
         */
        PolicyRenounceInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-renounce";
            /** @description The power. */
            power: components["schemas"]["IssuerPower"];
        };
        /** @description The rules of an asset. */
        PolicyTerms: {
            /** @description Whether the issuer can take units from a holder. */
            can_claw_back: boolean;
            /** @description Whether the issuer can stop all transfers. */
            can_pause: boolean;
            /** @description Whether only accounts that the issuer has allowed can receive it. */
            has_allow_list: boolean;
            /** @description Whether it is a security. Its `kind` is then `points`. */
            is_security: boolean;
            /**
             * Format: int32
             * @description The level of customer check that an account needs to receive it; 0 for none.
             */
            kyc_level: number;
            /** @description For a security that its issuer can redeem. */
            redemption?: components["schemas"]["RedemptionRight"];
            /** @description For points that expire. */
            validity?: components["schemas"]["PointValidity"];
        };
        /**
         * @description Sets the institutions whose customer checks count for the asset. The issuer signs. Needs protocol 4.
         * @example {
         *       "asset": "BOND30",
         *       "attesters": [
         *         "AB",
         *         "CD"
         *       ],
         *       "kind": "policy-trust"
         *     }
         */
        PolicyTrustInstruction: {
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description From 1 to 64 institutions. */
            attesters: components["schemas"]["InstitutionText"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "policy-trust";
        };
        /** @description One debit or credit. */
        Posting: {
            /** @description The account; absent for the issuer's side of a mint or burn. */
            account?: string;
            /** @description The account's balance after the posting, in minor units. For the issuer's side, the asset's supply. */
            after: components["schemas"]["Whole"];
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: string;
            /** @description Credit or debit. */
            direction: components["schemas"]["Direction"];
            /**
             * Format: int32
             * @description The zero-based index of the instruction that caused the posting.
             */
            instruction: number;
        };
        /** @description An unsigned transaction, with the bytes to sign and a description. */
        PrepareAnswer: {
            /** @description The encoded unsigned content, in hexadecimal digits; send it back with the signatures. */
            content: string;
            /** @description The transaction's id. */
            id: string;
            /** @description A human-readable description of each instruction, derived from `content`. */
            meaning: string[];
            /** @description The transaction's reference. */
            reference?: string;
            /** @description The signers, in the order in which `content` lists them. */
            signers: string[];
            /** @description The 32 bytes that each signer signs with Ed25519, in hexadecimal digits. */
            signing_bytes: string;
            /** @description When the transaction expires, in milliseconds since 1970. */
            valid_until?: components["schemas"]["Whole"];
        };
        /** @description A transaction to be built. */
        PrepareRequest: {
            /** @description The instructions, 1 to 64. */
            instructions: components["schemas"]["InstructionFields"][];
            /**
             * @description The client's reference, 32 hexadecimal digits; random if omitted. If the node has seen a transaction with the
             *     same signers and reference, it returns that transaction, or `reference_reused` if the instructions differ.
             */
            reference?: string;
            /** @description The public keys that will sign, in any order: each `ed25519:` and 64 hexadecimal digits. */
            signers: string[];
            /**
             * Format: int32
             * @description The validity period, in seconds: 1 to 3600 (default 300).
             */
            valid_for_seconds?: number;
            /**
             * @description The expiry time, in milliseconds since 1970, as an alternative to `valid_for_seconds`. Repeating a request with
             *     the `reference` and `valid_until` of an earlier response produces the same transaction on every node.
             */
            valid_until?: components["schemas"]["Whole"];
        };
        /** @description An error response (RFC 9457 problem details). */
        Problem: {
            /** @description The error code. */
            code: components["schemas"]["ProblemKind"];
            /** @description A description of this error, with the values involved. */
            detail: string;
            /** @description The request field that caused the error. */
            field?: string;
            /** @description A suggested remedy. */
            hint?: string;
            /** @description The resource concerned, such as a transaction id or a path. */
            instance?: string;
            /** @description For `refused-dry-run`: the refusal, as it would appear in a receipt. */
            refusal?: components["schemas"]["Refusal"];
            /**
             * Format: int32
             * @description The HTTP status.
             */
            status: number;
            /** @description A short summary of the problem type. */
            title: string;
            /** @description A URI that identifies the problem type: `urn:syndic:problem:` followed by the code. */
            type: string;
        };
        /**
         * @description The error code. Clients should branch on this code, not on the message text.
         * @enum {string}
         */
        ProblemKind: "malformed" | "refused-dry-run" | "duplicate" | "expired" | "too-far-ahead" | "try-later" | "not-found" | "not-ready" | "not-allowed" | "failed";
        /** @description A Merkle proof with the attestations and epoch changes needed to verify it offline. */
        ProofDocument: {
            /** @description Balance proofs: the account. */
            account?: string;
            /** @description Balance proofs: the asset. */
            asset?: string;
            /** @description The indices of the attesting validators. */
            attested_by: number[];
            /** @description Balance proofs: the available balance, in minor units. */
            available?: components["schemas"]["Whole"];
            /** @description The digest of the block at that height. */
            block: string;
            /** @description The chain id. */
            chain: string;
            /** @description State proofs: the hex-encoded key, followed by the hex-encoded value if the entry exists. */
            entry?: string[];
            /** @description The epoch of the attesting validator set. */
            epoch: components["schemas"]["Whole"];
            /** @description For a receipt: its events. Only in format 2. */
            events?: components["schemas"]["ReceiptEvent"][];
            /** @description `syndic proof 1`; `syndic proof 2` for a payout line, and for a receipt with events or a refusal of protocol 3. */
            format: string;
            /** @description Balance proofs: the freeze grade, if the issuer has frozen the holding. */
            frozen?: components["schemas"]["FreezeGrade"];
            /** @description The block height to which the proof applies. */
            height: components["schemas"]["Whole"];
            /** @description Balance proofs: the reserved balance, in minor units. */
            held?: components["schemas"]["Whole"];
            /** @description Payout line proofs: the line. Only in format 2. */
            line?: components["schemas"]["ProvenLine"];
            /**
             * Format: int32
             * @description Receipt proofs: the transaction's zero-based index in the block.
             */
            position?: number;
            /** @description Receipt proofs: the postings. */
            postings?: components["schemas"]["Posting"][];
            /** @description The canonical bytes of the proof, hex-encoded. All other fields are derived from them. */
            proof: string;
            /** @description The Merkle root of the block's receipts. */
            receipts_root: string;
            /** @description Receipt proofs: the refusal, if the transaction was refused. */
            refusal?: components["schemas"]["Refusal"];
            /** @description Receipt proofs: the outcome. */
            state?: components["schemas"]["TransactionState"];
            /** @description The state root after that block. */
            state_root: string;
            /** @description The subject of the proof. */
            subject: components["schemas"]["ProofSubject"];
            /** @description Receipt proofs: the transaction id. */
            transaction?: string;
        };
        /**
         * @description The subject of a proof.
         * @enum {string}
         */
        ProofSubject: "balance" | "receipt" | "state" | "payout-line";
        /** @description A proposal to change the consortium. */
        Proposal: {
            /** @description All changes in structured form, in the order of `differences`. Present only if `changes` leaves some out. */
            all_changes?: components["schemas"]["Change"][];
            /** @description The proposing institution. */
            by: string;
            /** @description The changes in structured form, except `succeed` and `assign-bank-code`, which clients of release 0.2.0 cannot read. */
            changes: components["schemas"]["Change"][];
            /** @description When the proposal was decided. */
            decided?: components["schemas"]["Whole"];
            /** @description A human-readable description of each change. */
            differences: components["schemas"]["Difference"][];
            /**
             * @description A dry run of the next election with the changes applied. Present only for an open proposal that can take effect,
             *     and omitted in lists.
             */
            election?: components["schemas"]["TrialElection"];
            /** @description For a closed proposal: the tally based on the stakes and parameters at the time it closed. */
            final_tally?: components["schemas"]["Tally"];
            /** @description The proposal number, starting at 1. */
            number: components["schemas"]["Whole"];
            /** @description The creation time, in milliseconds since 1970. */
            proposed: components["schemas"]["Whole"];
            /** @description The proposer's reason, if one was given. */
            reason?: string;
            /** @description The stake that voted against. */
            stake_against: components["schemas"]["Whole"];
            /** @description The stake that voted in favour. */
            stake_in_favour: components["schemas"]["Whole"];
            /** @description The stake required to pass. Like `stake_in_favour` and `stake_against`, it is based on the current stakes. */
            stake_needed: components["schemas"]["Whole"];
            /** @description The current status. */
            status: components["schemas"]["ProposalStatus"];
            /** @description The transaction that created the proposal. */
            transaction: string;
            /** @description The voting deadline (exclusive). */
            until: components["schemas"]["Whole"];
            /** @description The votes, sorted by institution code. */
            votes: components["schemas"]["Ballot"][];
            /**
             * @description Risks and unmet prerequisites, for example that the next validator set would have no quorum. Present only for an
             *     open proposal, and omitted in lists.
             */
            warnings: string[];
        };
        /** @description Proposals, newest first. */
        ProposalList: {
            /** @description Cursor for the next page: pass it as `before`. Absent on the last page. */
            next?: string;
            /** @description The proposals. */
            proposals: components["schemas"]["Proposal"][];
        };
        /**
         * @description The status of a proposal.
         * @enum {string}
         */
        ProposalStatus: "open" | "enacted" | "rejected" | "expired" | "void";
        /**
         * @description Makes a governance proposal and approves it. The institution signs.
         * @example {
         *       "by": "AB",
         *       "changes": [
         *         {
         *           "institution": "CD",
         *           "kind": "set-stake",
         *           "stake": "2"
         *         }
         *       ],
         *       "kind": "propose",
         *       "reason": "Case 2026-41"
         *     }
         */
        ProposeInstruction: {
            /**
             * Format: institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /** @description The proposed changes. */
            changes: components["schemas"]["Change"][];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "propose";
            /** @description A free-text reason. At most 140 bytes of UTF-8. */
            reason?: string;
        };
        /** @description The active protocol version and any pending upgrade. */
        ProtocolReport: {
            /**
             * Format: int32
             * @description The active version.
             */
            in_force: number;
            /**
             * Format: int32
             * @description The latest version that this node's binary supports.
             */
            known: number;
            /** @description The candidates whose nodes have not reported support for the pending version. */
            lacking?: string[];
            /**
             * Format: int32
             * @description A version that governance has approved and that is not active yet.
             */
            wanted?: number;
            /**
             * @description The earliest epoch in which the pending version can activate. Activation waits for the epoch set by governance
             *     and for enough validators to support the version.
             */
            wanted_from?: components["schemas"]["Whole"];
            /** @description The earliest start time of that epoch, in milliseconds since 1970. */
            wanted_time?: components["schemas"]["Whole"];
        };
        /** @description A line of a payout, as a proof has it. */
        ProvenLine: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The payer's reference. */
            end_to_end_id?: components["schemas"]["IdText"];
            /** @description Whether it was paid. */
            is_paid: boolean;
            /** @description The order id. */
            order: components["schemas"]["IdText"];
            /** @description The account that is paid. */
            payee: components["schemas"]["AccountText"];
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The transaction that ran it, and its instruction index. */
            payment: components["schemas"]["PaymentText"];
            /** @description The text for the payee. */
            remittance?: components["schemas"]["RemittanceText"];
            /** @description The run of the order key. */
            run: components["schemas"]["RunText"];
            /** @description When, in milliseconds since 1970. */
            time: components["schemas"]["Whole"];
        };
        /**
         * Format: public-key
         * @description A public key: `ed25519:` and 64 hexadecimal digits.
         */
        PublicKeyText: string;
        /** @description A queue and its capacity. */
        Queue: {
            /** @description The number of queued items. */
            length: components["schemas"]["Whole"];
            /** @description The maximum number of queued items. */
            limit: components["schemas"]["Whole"];
            /** @description The queue name. */
            name: string;
        };
        /** @description A place in a queue. */
        QueuePlace: {
            /** @description The number of the obligation among its debtor's, from 1. */
            number: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The priority.
             */
            priority: number;
        };
        /** @description An obligation in a queue. */
        QueuedObligation: {
            /** @description The number of the obligation among its debtor's, from 1. */
            number: components["schemas"]["Whole"];
            /** @description What is owed. */
            obligation: components["schemas"]["SettlementObligation"];
        };
        /** @description A page of quotes. */
        QuotePage: {
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
            /** @description The quotes. */
            quotes: components["schemas"]["ListedQuote"][];
        };
        /** @description How far a payer can rely on a quote. */
        QuoteStatus: {
            /** @description Whether its limit is reserved, and it cannot be withdrawn before it expires. */
            is_firm: boolean;
            /** @description Whether the provider can pay the whole remaining limit now. */
            is_funded: boolean;
        };
        /**
         * @description Declares a candidate's node ready for the next epoch. Its vote key signs.
         * @example {
         *       "by": "AB",
         *       "kind": "ready",
         *       "protocol": 2,
         *       "reveal_anchor": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262",
         *       "reveal_epoch": "3",
         *       "reveal_links": 2
         *     }
         */
        ReadyInstruction: {
            /**
             * Format: institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "ready";
            /**
             * Format: int32
             * @description The latest protocol version that the node supports.
             */
            protocol: number;
            /**
             * Format: hex-32
             * @description The anchor (last hash) of a new reveal chain.
             */
            reveal_anchor: string;
            /** @description The epoch in which the reveal chain is registered. */
            reveal_epoch: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of links in the reveal chain.
             */
            reveal_links: number;
        };
        /** @description An ISO 20022 reason code, such as `AC04`. At most 4 bytes of UTF-8. */
        ReasonCode: string;
        /** @description A reason or a purpose. At most 140 bytes of UTF-8. */
        ReasonText: string;
        /** @description Something that an instruction did and that postings do not show. */
        ReceiptEvent: {
            /** @description What it did. */
            detail: components["schemas"]["EventDetail"];
            /**
             * Format: int32
             * @description The index of the instruction, from 0.
             */
            instruction: number;
        };
        /** @description A notarised document. */
        Record: {
            /** @description The author: an account or an institution's code. */
            author: string;
            /** @description The number of documents that the hash covers; 1 for a single document. */
            count: components["schemas"]["Whole"];
            /** @description The document's hash. */
            document: string;
            /** @description When the document was recorded, in milliseconds since 1970. */
            recorded: components["schemas"]["Whole"];
            /** @description The hash of the document that this one replaces. */
            supersedes?: string;
            /** @description The topic; empty if there is none. */
            topic: string;
            /** @description The transaction that recorded the document. */
            transaction: string;
        };
        /**
         * @description Notarises the root over many documents. The author signs.
         * @example {
         *       "by": "AB11-1001",
         *       "count": "3",
         *       "document": "blake3:af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262",
         *       "kind": "record-batch",
         *       "topic": "Contracts"
         *     }
         */
        RecordBatchInstruction: {
            /**
             * Format: account-or-institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description The number of documents (`record-batch`), of sponsored accounts (`sponsor`) or of allowed payments
             *     (`request-create`).
             */
            count: components["schemas"]["Whole"];
            /**
             * Format: document-hash
             * @description A document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits.
             */
            document: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "record-batch";
            /** @description The topic of the record. At most 70 bytes of UTF-8. */
            topic?: string;
        };
        /**
         * @description Notarises the hash of a document. The author signs.
         * @example {
         *       "by": "AB11-1001",
         *       "document": "blake3:af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262",
         *       "kind": "record-put",
         *       "supersedes": "blake3:af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262",
         *       "topic": "Contracts"
         *     }
         */
        RecordPutInstruction: {
            /**
             * Format: account-or-institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * Format: document-hash
             * @description A document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits.
             */
            document: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "record-put";
            /**
             * Format: document-hash
             * @description The hash of the document that this one replaces.
             */
            supersedes?: string;
            /** @description The topic of the record. At most 70 bytes of UTF-8. */
            topic?: string;
        };
        /** @description The redemption of a voucher. */
        Redemption: {
            /** @description The voucher asset. */
            asset: components["schemas"]["AssetText"];
            /** @description The time of the redemption, in milliseconds since 1970. */
            at: components["schemas"]["Whole"];
            /** @description The public key of the redemption code. */
            code: components["schemas"]["PublicKeyText"];
            /** @description The asset of `spend` and `paid`. */
            currency: components["schemas"]["AssetText"];
            /** @description The customer's account. */
            holder: components["schemas"]["AccountText"];
            /** @description The merchant's account. */
            merchant: components["schemas"]["AccountText"];
            /** @description The voucher's name. */
            name: string;
            /** @description The discount, in minor units. */
            paid: components["schemas"]["Whole"];
            /** @description The deadline for reversing it (exclusive). */
            reversible_until: components["schemas"]["Whole"];
            /** @description The merchant's sale number. */
            sale?: string;
            /** @description The purchase amount, in minor units. */
            spend: components["schemas"]["Whole"];
            /** @description `redeemed` or `reversed`. */
            status: components["schemas"]["ShownStatus"];
        };
        /** @description A page of redemptions, newest first. It can be empty even if more pages follow. */
        RedemptionPage: {
            /** @description Pass it as `before` for the next page. Absent on the last page. */
            next?: string;
            /** @description The redemptions. */
            redemptions: components["schemas"]["Redemption"][];
        };
        /** @description The issuer's right to redeem a security. */
        RedemptionRight: {
            /** @description The currency in which it must pay. */
            currency: components["schemas"]["AssetText"];
            /** @description The earliest record date, in milliseconds since 1970. */
            from: components["schemas"]["Whole"];
            /** @description The least that it pays for each whole unit, in minor units. */
            price: components["schemas"]["Whole"];
        };
        /**
         * @description Returns all or part of a refundable transfer. Its payee signs.
         * @example {
         *       "amount": "2500",
         *       "kind": "refund",
         *       "payment": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262",
         *       "payment_instruction": 1,
         *       "reason": "Case 2026-41",
         *       "sequence": 1
         *     }
         */
        RefundInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "refund";
            /**
             * Format: hex-32
             * @description The id of the transaction that contains the transfer to refund.
             */
            payment: string;
            /**
             * Format: int32
             * @description The zero-based index of that transfer in its transaction.
             */
            payment_instruction?: number;
            /** @description A free-text reason. At most 140 bytes of UTF-8. */
            reason?: string;
            /**
             * Format: int32
             * @description The refund's sequence number, starting at 1.
             */
            sequence: number;
        };
        /** @description Why the ledger refused a transaction. */
        Refusal: {
            /** @description The stable code of the reason, such as `short`; see `docs/reference/refusal-codes.md`. */
            code: components["schemas"]["RefusalCode"];
            /**
             * @description With `first_payment`: which of `payee`, `asset`, `amount`, `end_to_end_id` and `remittance` differ from the
             *     original payment. Empty if the order was repeated unchanged.
             */
            differs?: string[];
            /** @description For `order_repeated` in response to a submission: the original payment, if the node still has that transaction. */
            first_payment?: components["schemas"]["PaidOrder"];
            /**
             * Format: int32
             * @description The zero-based index of the refused instruction.
             */
            instruction: number;
            /** @description A human-readable reason, with the values involved. */
            message: string;
            /**
             * @description For the refusal of a repeat (`order_repeated`, `reference_reused`, `hold_exists`, `idempotency_key_repeated` and
             *     `idempotency_key_conflict`): the earlier transaction.
             */
            payment_transaction?: string;
        };
        /**
         * @description Why the ledger refused a transaction. Later versions add codes.
         * @enum {string}
         */
        RefusalCode: "unauthorised" | "no_institution" | "no_account" | "account_exists" | "account_closed" | "account_frozen" | "not_frozen" | "account_not_empty" | "bad_keys" | "no_asset" | "asset_exists" | "asset_code_reserved" | "too_many_decimals" | "supply_exceeded" | "no_power" | "holding_frozen" | "holding_not_frozen" | "holding_overflow" | "short" | "amount_zero" | "self_transfer" | "amount_bounds" | "order_repeated" | "time_passed" | "time_too_far" | "parts_differ" | "parts_malformed" | "part_zero" | "no_payment" | "refund_sequence" | "refund_exceeds" | "required_balance" | "required_supply" | "required_time" | "record_exists" | "no_record" | "record_count_zero" | "approvals_malformed" | "no_candidate" | "institution_inactive" | "institution_exists" | "too_many_institutions" | "key_in_use" | "candidate_without_node" | "no_change" | "parameter_refused" | "too_few_candidates" | "no_proposal" | "proposal_over" | "no_offence" | "barred_already" | "reveal_malformed" | "gift_exists" | "no_gift" | "no_link" | "shares_malformed" | "gift_claimed" | "gift_over" | "gift_empty" | "not_sponsored" | "claim_not_last" | "offer_malformed" | "no_offer" | "offer_taken" | "offer_over" | "offer_for_another" | "offer_short" | "terms_fixed" | "terms_malformed" | "no_voucher" | "code_used" | "no_code" | "code_over" | "not_yet_valid" | "expired" | "voucher_redeemed" | "no_redeemer" | "spend_too_little" | "not_redeemed" | "one_at_a_time" | "one_per_sale" | "sale_covered" | "budget_spent" | "redeemed_enough" | "passed_enough" | "auction_malformed" | "no_auction" | "auction_over" | "auction_running" | "bid_too_low" | "other_bids" | "no_sealed_bid" | "auction_full" | "price_higher" | "settle_not_last" | "no_request" | "request_paid" | "request_over" | "request_for_another" | "request_amount" | "protocol_not_active" | "too_many_postings" | "state_full" | "invariant_violated" | "idempotency_key_repeated" | "idempotency_key_conflict" | "idempotency_key_malformed" | "hold_reference_empty" | "no_hold" | "hold_exists" | "released_before" | "hold_captured" | "hold_released" | "hold_expired" | "hold_not_expired" | "hold_payee_releases" | "capture_repeated" | "capture_out_of_order" | "capture_exceeds_hold" | "hold_not_increasable" | "hold_total_not_higher" | "account_has_incoming_holds" | "hold_asset_not_paused" | "capture_deferred" | "key_not_permitted" | "key_expired" | "key_daily_limit" | "key_terms_malformed" | "no_restricted_key" | "no_key_recovery" | "key_recovery_pending" | "key_recovery_delay" | "key_recovery_too_early" | "key_recovery_unsigned" | "alias_malformed" | "alias_taken" | "too_many_aliases" | "no_alias" | "foreign_bank_code" | "payout_malformed" | "no_payout" | "payout_chunk_malformed" | "payout_lines_not_signed" | "payout_chunk_repeated" | "payout_not_yet_valid" | "payout_expired" | "payout_cancelled" | "payout_keys_changed" | "payout_totals_differ" | "payout_not_committed" | "payout_final" | "order_pending" | "account_has_incoming_payouts" | "return_too_late" | "return_original_differs" | "already_returned" | "return_sequence" | "return_repeated" | "return_exceeds_payment" | "mandate_malformed" | "mandate_exists" | "no_mandate" | "mandate_revoked" | "mandate_paused" | "mandate_not_yet_valid" | "mandate_expired" | "mandate_dormant" | "mandate_used" | "mandate_other_asset" | "mandate_other_payee" | "notice_too_short" | "collection_announced" | "collection_not_announced" | "collection_not_due" | "collection_refused" | "mandate_collection_limit" | "collection_too_soon" | "mandate_period_limit" | "mandate_count_limit" | "mandate_ceiling" | "collection_not_refundable" | "refund_unfunded" | "collection_due_too_late" | "mandate_change_with_collection" | "standing_order_malformed" | "standing_order_exists" | "no_standing_order" | "standing_order_not_due" | "attestation_topic_empty" | "attestation_exists" | "agreement_malformed" | "no_agreement" | "agreement_no_role" | "agreement_step_repeated" | "agreement_already_signed" | "agreement_not_signed" | "agreement_ended" | "agreement_clause_closed" | "agreement_wrong_secret" | "agreement_not_due" | "agreement_attested_before" | "agreement_payment_expected" | "agreement_division_uneven" | "agreement_not_only_payee" | "account_has_agreements" | "settlement_malformed" | "no_clearing" | "no_clearing_member" | "clearing_full" | "clearing_obligations_open" | "settlement_queue_full" | "no_obligation" | "settlement_not_due" | "no_tariff" | "tariff_not_met" | "credit_line_exceeded" | "nothing_to_close_out" | "fx_malformed" | "no_quote" | "quote_limit_exceeded" | "fx_amount_out_of_range" | "fx_rate_worse" | "policy_malformed" | "policy_no_power" | "holder_not_allowed" | "asset_paused" | "asset_redeemed" | "asset_restricted" | "no_expired_points" | "points_expired" | "no_reservation" | "policy_instruction_misplaced" | "attesters_malformed" | "attester_not_trusted" | "delivery_expired" | "delivery_unusable" | "distribution_malformed" | "no_security" | "distribution_exists" | "no_distribution" | "distribution_not_due" | "distribution_in_progress" | "distribution_not_last" | "security_not_redeemable" | "distribution_over_limit" | "distribution_delay_malformed" | "kyc_malformed" | "no_kyc_check" | "no_kyc_consent" | "kyc_documents_differ" | "kyc_level_too_low" | "sealed_note_misplaced" | "contract_code_invalid" | "contract_code_exists" | "no_contract_code" | "contract_malformed" | "no_contract" | "contract_no_party" | "contract_step_repeated" | "contract_already_signed" | "contract_not_signed" | "contract_ended" | "contract_not_due" | "contract_deposits_full" | "contract_failed" | "campaign_paused" | "campaign_not_paused" | "consent_suspended" | "institution_not_removed" | "no_claim" | "claim_units_not_free" | "principal_due" | "no_firm_quote" | "quote_is_firm" | "reference_reused";
        /** @description Remittance information for the payee. */
        RemittanceText: string;
        /**
         * @description Cancels a request. The payee signs.
         * @example {
         *       "kind": "request-cancel",
         *       "request": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0"
         *     }
         */
        RequestCancelInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "request-cancel";
            /**
             * Format: instruction-id
             * @description The payment request id: the id of the creating transaction, a colon, and the instruction index.
             */
            request: string;
        };
        /**
         * @description Requests a payment. The payee signs.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "count": "3",
         *       "from": "AB11-1001",
         *       "kind": "request-create",
         *       "note": "Thank you",
         *       "reference": "117",
         *       "time_until": "1798761600000",
         *       "to": "CD23-2002"
         *     }
         */
        RequestCreateInstruction: {
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /**
             * @description The number of documents (`record-batch`), of sponsored accounts (`sponsor`) or of allowed payments
             *     (`request-create`).
             */
            count?: components["schemas"]["Whole"];
            /**
             * Format: account
             * @description The payer's account.
             */
            from?: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "request-create";
            /** @description A note shown with the gift, offer, auction or payment request. */
            note?: string;
            /** @description The invoice number. At most 36 bytes of UTF-8. */
            reference?: string;
            /** @description The end time (exclusive). */
            time_until: components["schemas"]["Whole"];
            /**
             * Format: account
             * @description The payee's account.
             */
            to: string;
        };
        /** @description The open payment requests from or to an account, newest first. */
        RequestList: {
            /** @description At most 1000 entries. */
            requests: components["schemas"]["PaymentRequest"][];
        };
        /**
         * @description Pays a request. The payer signs.
         * @example {
         *       "amount": "2500",
         *       "by": "AB11-1001",
         *       "kind": "request-pay",
         *       "request": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262:0"
         *     }
         */
        RequestPayInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: account
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "request-pay";
            /**
             * Format: instruction-id
             * @description The payment request id: the id of the creating transaction, a colon, and the instruction index.
             */
            request: string;
        };
        /**
         * @description The status of a payment request.
         * @enum {string}
         */
        RequestStatus: "open" | "paid" | "over";
        /**
         * @description Refuses the transaction unless a condition holds.
         * @example {
         *       "account": "AB11-1001",
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "kind": "require",
         *       "requirement": "balance-at-least"
         *     }
         */
        RequireInstruction: {
            /**
             * Format: account
             * @description The account to open, change, freeze or check.
             */
            account?: string;
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset?: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "require";
            /** @description The condition to check. */
            requirement: components["schemas"]["RequirementKind"];
            /** @description The start time (inclusive). */
            time_from?: components["schemas"]["Whole"];
            /** @description The end time (exclusive). */
            time_until?: components["schemas"]["Whole"];
        };
        /**
         * @description The condition that a `require` instruction checks.
         *
         *     - `balance-at-least`: `account` has at least `amount` of `asset` available.
         *     - `balance-at-most`: `account` has at most `amount` of `asset` available.
         *     - `account-active`: `account` is open and not frozen.
         *     - `supply-is`: the supply of `asset` is exactly `amount`.
         *     - `time`: the block time `t` satisfies `time_from <= t < time_until`.
         * @enum {string}
         */
        RequirementKind: "balance-at-least" | "balance-at-most" | "account-active" | "supply-is" | "time";
        /** @description An open gift, offer, auction, presented voucher, hold, agreement or the like. */
        Reservation: {
            /** @description A description for people, such as `offer ID`. */
            name: string;
            /** @description The instruction that ends it. Its `kind` and fields identify the reservation. */
            release: components["schemas"]["InstructionFields"];
            /** @description Its deadline, in milliseconds since 1970. One without a deadline, such as a claim, has the largest 64-bit number. */
            until: components["schemas"]["Whole"];
        };
        /** @description A page of reservations. */
        ReservationPage: {
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
            /** @description Up to 1000 reservations. A page can be short or empty without being the last. */
            reservations: components["schemas"]["Reservation"][];
        };
        /** @description Units that one entry reserves. */
        ReservedUnits: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The entry's encoded state key in hexadecimal digits, for `policy-end-reservation`. */
            entry: string;
            /** @description A description for people, such as `offer ID`. */
            name: string;
        };
        /** @description A page of reserved units. */
        ReservedUnitsPage: {
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: string;
            /** @description The entries. A page can be empty although more follow. */
            reservations: components["schemas"]["ReservedUnits"][];
        };
        /** @description An account that is frozen or closed. */
        RestrictedAccount: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description How far it is frozen. */
            freeze_grade?: components["schemas"]["FreezeGrade"];
            /** @description Its status. */
            status: components["schemas"]["AccountStatus"];
        };
        /** @description A restricted key that can sign now. */
        RestrictedKey: {
            /** @description The public key. */
            key: components["schemas"]["PublicKeyText"];
            /** @description What it has spent today (UTC), for each of its limits. */
            spent_today: components["schemas"]["DailyAmount"][];
            /** @description What it may do. */
            terms: components["schemas"]["KeyTerms"];
        };
        /**
         * @description Lets a further key sign some kinds of instructions for its owner, or replaces that key's terms. Needs protocol 3.
         * @example {
         *       "key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
         *       "kind": "restricted-key-grant",
         *       "owner": "AB11-1001",
         *       "terms": {
         *         "daily_limits": [
         *           {
         *             "amount": "5000",
         *             "asset": "EUR"
         *           }
         *         ],
         *         "permissions": [
         *           "transfer"
         *         ],
         *         "until": "1830000000000"
         *       }
         *     }
         */
        RestrictedKeyGrantInstruction: {
            /** @description The restricted key. */
            key: components["schemas"]["PublicKeyText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "restricted-key-grant";
            /** @description The account or institution, whose own keys must sign. */
            owner: components["schemas"]["ActorText"];
            /** @description What it may do. */
            terms: components["schemas"]["KeyTerms"];
        };
        /** @description A page of restricted keys. */
        RestrictedKeyPage: {
            /** @description The keys, in ascending order. */
            keys: components["schemas"]["RestrictedKey"][];
            /** @description The `after` for the next page, if there is one. */
            next?: components["schemas"]["PublicKeyText"];
        };
        /**
         * @description Revokes a restricted key. Needs protocol 3.
         * @example {
         *       "key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
         *       "kind": "restricted-key-revoke",
         *       "owner": "AB11-1001"
         *     }
         */
        RestrictedKeyRevokeInstruction: {
            /** @description The restricted key. */
            key: components["schemas"]["PublicKeyText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "restricted-key-revoke";
            /** @description The account or institution, whose own keys must sign. */
            owner: components["schemas"]["ActorText"];
        };
        /** @description The run label of an order key. At most 35 bytes of UTF-8. */
        RunText: string;
        /**
         * @description Attaches a note to the transfer before it. The payer signs.
         * @example {
         *       "kind": "sealed-attach",
         *       "note": {
         *         "commitment": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *         "envelopes": [
         *           {
         *             "ciphertext": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *             "reader": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
         *           }
         *         ]
         *       },
         *       "payee": "CD23-2002",
         *       "payer": "AB11-1001"
         *     }
         */
        SealedAttachInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "sealed-attach";
            /** @description The note. */
            note: components["schemas"]["SealedNote"];
            /** @description The account that is paid. */
            payee: components["schemas"]["AccountText"];
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
        };
        /** @description A note, encrypted for one reader. */
        SealedEnvelope: {
            /** @description The encapsulated key of HPKE, followed by the ciphertext. */
            ciphertext: components["schemas"]["HexText"];
            /** @description The reader's X25519 public key. */
            reader: components["schemas"]["HexText"];
        };
        /** @description The names and remittance text of a payment, encrypted. */
        SealedNote: {
            /** @description The hash of the salted plaintext. */
            commitment: components["schemas"]["DigestText"];
            /** @description One for each reader, at most 4. */
            envelopes: components["schemas"]["SealedEnvelope"][];
        };
        /**
         * @description Publishes an institution's sealing key. Its operator keys sign.
         * @example {
         *       "institution": "AB",
         *       "key": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
         *       "kind": "sealed-register"
         *     }
         */
        SealedRegisterInstruction: {
            /** @description That of its auditor. */
            auditor?: components["schemas"]["HexText"];
            /** @description The institution. */
            institution: components["schemas"]["InstitutionText"];
            /** @description Its X25519 public key. */
            key: components["schemas"]["HexText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "sealed-register";
        };
        /** @description The sealing keys of all institutions that have published one. */
        SealingKeyList: {
            /** @description The keys. */
            institutions: components["schemas"]["SealingKeys"][];
        };
        /** @description The keys to which an institution's payments and documents are sealed. */
        SealingKeys: {
            /** @description That of its auditor. */
            auditor?: components["schemas"]["HexText"];
            /** @description The institution. */
            institution: components["schemas"]["InstitutionText"];
            /** @description Its X25519 public key. */
            key: components["schemas"]["HexText"];
        };
        /**
         * @description Closes a cycle whose cut-off has come. Any key may sign; nodes send it by themselves.
         * @example {
         *       "currency": "EUR",
         *       "cycle": "1",
         *       "kind": "settlement-close"
         *     }
         */
        SettlementCloseInstruction: {
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The number of the cycle, from 1. */
            cycle: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-close";
        };
        /**
         * @description Sets off a member's obligations with a removed one. The member pays its net debt, and all net creditors share the
         *     defaulter's available funds. The rest stays owed. The member's settlement account signs. Needs protocol 4.
         * @example {
         *       "by": "AB",
         *       "currency": "EUR",
         *       "defaulter": "CD",
         *       "kind": "settlement-close-out"
         *     }
         */
        SettlementCloseOutInstruction: {
            /** @description The member. */
            by: components["schemas"]["InstitutionText"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The removed member. */
            defaulter: components["schemas"]["InstitutionText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-close-out";
        };
        /**
         * @description Converts points at a tariff. The holder signs.
         * @example {
         *       "account": "AB11-1001",
         *       "amount": "200",
         *       "from_asset": "STARS",
         *       "kind": "settlement-convert",
         *       "receive": "100",
         *       "to_asset": "MILES"
         *     }
         */
        SettlementConvertInstruction: {
            /** @description The account. */
            account: components["schemas"]["AccountText"];
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-convert";
            /** @description The least that the holder accepts, in minor units. */
            receive: components["schemas"]["Whole"];
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /**
         * @description Ends a tariff.
         * @example {
         *       "by": "AB",
         *       "from_asset": "STARS",
         *       "kind": "settlement-end-tariff",
         *       "to_asset": "MILES"
         *     }
         */
        SettlementEndTariffInstruction: {
            /** @description One of the two issuers, which signs. */
            by: components["schemas"]["InstitutionText"];
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-end-tariff";
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /**
         * @description Joins a clearing, or changes the settlement account. The institution and the account sign.
         * @example {
         *       "account": "AB11-1001",
         *       "currency": "EUR",
         *       "kind": "settlement-join"
         *     }
         */
        SettlementJoinInstruction: {
            /** @description The settlement account. */
            account: components["schemas"]["AccountText"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-join";
        };
        /**
         * @description Leaves a clearing. The institution signs.
         * @example {
         *       "currency": "EUR",
         *       "institution": "AB",
         *       "kind": "settlement-leave"
         *     }
         */
        SettlementLeaveInstruction: {
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The institution. */
            institution: components["schemas"]["InstitutionText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-leave";
        };
        /**
         * @description Sets a member's limits towards another. Its settlement account signs.
         * @example {
         *       "by": "AB",
         *       "counterparty": "CD",
         *       "credit_line": "100000",
         *       "currency": "EUR",
         *       "kind": "settlement-limit"
         *     }
         */
        SettlementLimitInstruction: {
            /** @description The member. */
            by: components["schemas"]["InstitutionText"];
            /** @description The other member. */
            counterparty: components["schemas"]["InstitutionText"];
            /** @description Up to what debt of it voucher redemptions and point conversions are cleared. */
            credit_line: components["schemas"]["Whole"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-limit";
            /** @description The most that one cycle pays to it, net; absent for no limit. */
            net_debit?: components["schemas"]["Whole"];
        };
        /** @description What an institution owes another. */
        SettlementObligation: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The institution that is owed. */
            creditor: components["schemas"]["InstitutionText"];
            /**
             * Format: int32
             * @description Lower numbers settle first. The usual priority is 5.
             */
            priority: number;
            /** @description The debtor's reference; empty for none. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description Opens the clearing of a currency, or changes its cut-offs. The issuer signs.
         * @example {
         *       "anchor": "0",
         *       "currency": "EUR",
         *       "interval": "3600000",
         *       "kind": "settlement-open"
         *     }
         */
        SettlementOpenInstruction: {
            /** @description One of the cut-offs, in milliseconds since 1970. */
            anchor: components["schemas"]["Whole"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description How far apart they are, in milliseconds. */
            interval: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-open";
        };
        /**
         * @description Queues obligations. The debtor's settlement account signs.
         * @example {
         *       "currency": "EUR",
         *       "debtor": "AB",
         *       "kind": "settlement-owe",
         *       "obligations": [
         *         {
         *           "amount": "50000",
         *           "creditor": "CD",
         *           "priority": 5,
         *           "reference": "batch-7"
         *         }
         *       ]
         *     }
         */
        SettlementOweInstruction: {
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The institution that owes. */
            debtor: components["schemas"]["InstitutionText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-owe";
            /** @description At most 1,000 obligations. */
            obligations: components["schemas"]["SettlementObligation"][];
        };
        /** @description What a cycle does for one member. Amounts are in minor units. */
        SettlementPosition: {
            /** @description Its settlement account. */
            account: components["schemas"]["AccountText"];
            /** @description Whether it takes no part, because it is suspended or its account cannot both pay and receive. */
            is_excluded: boolean;
            /** @description The number of its last obligation at the cut-off. */
            last_number: components["schemas"]["Whole"];
            /** @description The sum of its obligations that are settled. */
            paid: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description How many stay queued.
             */
            queued: number;
            /** @description The sum of the settled obligations to it. */
            received: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description How many of its obligations are settled.
             */
            settled: number;
            /** @description Its queue is settled up to and including this place, except for obligations to excluded members. */
            settled_through?: components["schemas"]["QueuePlace"];
        };
        /**
         * @description Changes the priority of a queued obligation. The debtor's settlement account signs.
         * @example {
         *       "currency": "EUR",
         *       "debtor": "AB",
         *       "kind": "settlement-reprioritise",
         *       "number": "1",
         *       "priority": 9
         *     }
         */
        SettlementReprioritiseInstruction: {
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The institution that owes. */
            debtor: components["schemas"]["InstitutionText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-reprioritise";
            /** @description The number of the obligation among its debtor's, from 1. */
            number: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description Lower numbers settle first.
             */
            priority: number;
        };
        /** @description The terms on which two issuers convert points. */
        SettlementTariff: {
            /** @description One block gives so many minor units of the other points. */
            gives: components["schemas"]["Whole"];
            /** @description For each block the first issuer owes the second so many minor units of the currency. */
            price: components["schemas"]["Whole"];
            /** @description Points are converted in blocks of so many minor units. */
            takes: components["schemas"]["Whole"];
        };
        /**
         * @description Sets the tariff from one kind of points to another. Both issuers sign.
         * @example {
         *       "currency": "EUR",
         *       "from_asset": "STARS",
         *       "kind": "settlement-tariff",
         *       "tariff": {
         *         "gives": "50",
         *         "price": "40",
         *         "takes": "100"
         *       },
         *       "to_asset": "MILES"
         *     }
         */
        SettlementTariffInstruction: {
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The asset that is given. */
            from_asset: components["schemas"]["AssetText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-tariff";
            /** @description The terms. */
            tariff: components["schemas"]["SettlementTariff"];
            /** @description The asset that is received. */
            to_asset: components["schemas"]["AssetText"];
        };
        /**
         * @description Has a voucher's redemptions at other institutions cleared. The settlement account of its fund's institution signs.
         * @example {
         *       "by": "AB",
         *       "currency": "EUR",
         *       "is_cleared": true,
         *       "kind": "settlement-voucher",
         *       "voucher": "COFFEE"
         *     }
         */
        SettlementVoucherInstruction: {
            /** @description The institution of the voucher's fund. */
            by: components["schemas"]["InstitutionText"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description Whether its redemptions are cleared from now on. */
            is_cleared: boolean;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-voucher";
            /** @description The voucher. */
            voucher: components["schemas"]["AssetText"];
        };
        /**
         * @description Gives up a queued obligation. The creditor's settlement account signs.
         * @example {
         *       "creditor": "CD",
         *       "currency": "EUR",
         *       "debtor": "AB",
         *       "kind": "settlement-waive",
         *       "number": "1"
         *     }
         */
        SettlementWaiveInstruction: {
            /** @description The institution that is owed. */
            creditor: components["schemas"]["InstitutionText"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The institution that owes. */
            debtor: components["schemas"]["InstitutionText"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "settlement-waive";
            /** @description The number of the obligation among its debtor's, from 1. */
            number: components["schemas"]["Whole"];
        };
        /** @description A merchant that redeems a voucher. */
        Shop: {
            /** @description The merchant's account. */
            account: string;
            /**
             * @description The account's name, if it has one. Outside the caller's scope it is shown only for the funding account, and for one
             *     that has a campaign key from its institution or has granted a key that redeems vouchers.
             */
            label?: string;
        };
        /**
         * @description The status of a redemption code.
         * @enum {string}
         */
        ShownStatus: "open" | "redeemed" | "reversed" | "withdrawn";
        /** @description A voucher that its holder has presented with a redemption code. */
        ShownVoucher: {
            /** @description The amount presented, in minor units: 1, except for a stored-balance voucher. */
            amount: components["schemas"]["Whole"];
            /** @description The voucher asset. */
            asset: string;
            /** @description The public key of the redemption code. */
            code: string;
            /**
             * Format: int32
             * @description The number of decimal places of `amount`.
             */
            decimals?: number;
            /** @description The holder's account. */
            from: string;
            /** @description The voucher's name. */
            name?: string;
            /** @description The amount paid to the merchant, in minor units of the currency. */
            paid?: components["schemas"]["Whole"];
            /** @description The time of the redemption. */
            redeemed_at?: components["schemas"]["Whole"];
            /** @description The merchant's account, if the voucher was redeemed. */
            redeemed_by?: string;
            /** @description The merchant's sale number. */
            sale?: string;
            /** @description The merchants that redeem it, with their names. */
            shops?: components["schemas"]["Shop"][];
            /** @description The purchase amount, in minor units of the currency. */
            spend?: components["schemas"]["Whole"];
            /** @description The current status. */
            status: components["schemas"]["ShownStatus"];
            /** @description The voucher's terms. */
            terms: components["schemas"]["VoucherTerms"];
            /** @description The expiry time of the code (exclusive). */
            until: components["schemas"]["Whole"];
        };
        /**
         * @description Divides one payment among several payees. The payer signs.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "from": "AB11-1001",
         *       "kind": "split",
         *       "parts": [
         *         {
         *           "rest": true,
         *           "to": "CD23-2002"
         *         }
         *       ]
         *     }
         */
        SplitInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /**
             * Format: account
             * @description The payer's account.
             */
            from: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "split";
            /** @description The payees of a split payment and their shares. */
            parts: components["schemas"]["SplitPart"][];
        };
        /** @description One part of a split payment. Set exactly one of `amount`, `basis_points` and `rest`. */
        SplitPart: {
            /** @description A fixed amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description A share of the total, in basis points.
             */
            basis_points?: number;
            /** @description If true, this part receives the remainder after the other parts. */
            rest?: boolean;
            /** @description The payee's account. */
            to: string;
        };
        /**
         * @description Sets how many accounts gifts may open at an institution. The institution signs.
         * @example {
         *       "by": "AB",
         *       "count": "3",
         *       "kind": "sponsor"
         *     }
         */
        SponsorInstruction: {
            /**
             * Format: institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description The number of documents (`record-batch`), of sponsored accounts (`sponsor`) or of allowed payments
             *     (`request-create`).
             */
            count: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "sponsor";
        };
        /**
         * @description The stage of an agreement or a contract.
         * @enum {string}
         */
        Stage: "draft" | "expired" | "active" | "completed" | "cancelled";
        /** @description The stake that an institution delegates to a validator. */
        StakeShare: {
            /** @description The delegating institution. */
            by: string;
            /**
             * Format: int32
             * @description Hundredths of a unit of stake beyond `stake`, rounded down: protocol 3 divides stake in fractions.
             */
            hundredths?: number;
            /** @description The part of its stake that goes to this validator. */
            stake: components["schemas"]["Whole"];
        };
        /**
         * @description Registers a candidate, or without `candidate` withdraws it. The institution signs.
         * @example {
         *       "by": "AB",
         *       "candidate": {
         *         "reveal_anchor": "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262",
         *         "reveal_links": 1024,
         *         "vote_key": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"
         *       },
         *       "kind": "stand"
         *     }
         */
        StandInstruction: {
            /**
             * Format: institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /** @description The vote key and reveal chain to register. */
            candidate?: components["schemas"]["CandidateEntry"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "stand";
        };
        /** @description A standing order that has not ended. */
        StandingOrder: {
            /**
             * Format: int32
             * @description How many payments failed.
             */
            failed: number;
            /** @description When that is due, in milliseconds since 1970. */
            next_due: components["schemas"]["Whole"];
            /**
             * Format: int32
             * @description The number of the next payment, from 1.
             */
            next_sequence: number;
            /** @description The payer's reference for it. */
            reference: components["schemas"]["IdText"];
            /** @description What is paid, and when. */
            terms: components["schemas"]["StandingOrderTerms"];
        };
        /**
         * @description Ends a standing order. The payer signs.
         * @example {
         *       "kind": "standing-order-cancel",
         *       "payer": "AB11-1001",
         *       "reference": "rent"
         *     }
         */
        StandingOrderCancelInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "standing-order-cancel";
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The payer's reference for the standing order. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description Sets up a standing order. The payer signs. Needs protocol 3.
         * @example {
         *       "kind": "standing-order-create",
         *       "payer": "AB11-1001",
         *       "reference": "rent",
         *       "terms": {
         *         "amount": "90000",
         *         "asset": "EUR",
         *         "first": "1798761600000",
         *         "payee": "CD23-2002",
         *         "period": "month"
         *       }
         *     }
         */
        StandingOrderCreateInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "standing-order-create";
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The payer's reference for the standing order. */
            reference: components["schemas"]["IdText"];
            /** @description What is paid, and when. */
            terms: components["schemas"]["StandingOrderTerms"];
        };
        /**
         * @description What an event of a standing order says.
         * @enum {string}
         */
        StandingOrderOutcome: "created" | "paid" | "failed" | "ended";
        /** @description A page of standing orders, in no particular order. */
        StandingOrderPage: {
            /** @description Pass it as `after` for the next page. Absent on the last page. */
            next?: components["schemas"]["DigestText"];
            /** @description The standing orders. */
            standing_orders: components["schemas"]["StandingOrder"][];
        };
        /**
         * @description Confirms a standing order that the payer has suspended. Dates that passed meanwhile are not paid. The payer signs.
         *     Needs protocol 4.
         * @example {
         *       "kind": "standing-order-resume",
         *       "payer": "AB11-1001",
         *       "reference": "rent"
         *     }
         */
        StandingOrderResumeInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "standing-order-resume";
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The payer's reference for the standing order. */
            reference: components["schemas"]["IdText"];
        };
        /**
         * @description Makes a payment that is due. Any key may sign; nodes send it by themselves.
         * @example {
         *       "kind": "standing-order-run",
         *       "payer": "AB11-1001",
         *       "reference": "rent",
         *       "sequence": 1,
         *       "terms": {
         *         "amount": "90000",
         *         "asset": "EUR",
         *         "first": "1798761600000",
         *         "payee": "CD23-2002",
         *         "period": "month"
         *       }
         *     }
         */
        StandingOrderRunInstruction: {
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "standing-order-run";
            /** @description The account that pays. */
            payer: components["schemas"]["AccountText"];
            /** @description The payer's reference for the standing order. */
            reference: components["schemas"]["IdText"];
            /**
             * Format: int32
             * @description The number of the payment, from 1.
             */
            sequence: number;
            /** @description The terms, as they were signed. */
            terms: components["schemas"]["StandingOrderTerms"];
        };
        /** @description What a standing order pays, and when. */
        StandingOrderTerms: {
            /** @description The amount of each payment, in minor units. */
            amount: components["schemas"]["Whole"];
            /** @description The asset. */
            asset: components["schemas"]["AssetText"];
            /**
             * Format: int32
             * @description The number of dates; absent for no end.
             */
            count?: number;
            /** @description When the first payment is due, in milliseconds since 1970. */
            first: components["schemas"]["Whole"];
            /** @description The account that is paid. */
            payee: components["schemas"]["AccountText"];
            /** @description How far apart the payments are. */
            period: components["schemas"]["PeriodText"];
            /** @description A text for the payee. */
            remittance?: components["schemas"]["RemittanceText"];
            /**
             * Format: int32
             * @description The offset from UTC at which months are counted, in minutes.
             */
            utc_offset?: number;
        };
        /** @description The status of a node. */
        Status: {
            /** @description The latest attested height. */
            attested_height: components["schemas"]["Whole"];
            /** @description The digest of the block at that height. */
            block: string;
            /** @description The epoch of that block. */
            block_epoch: components["schemas"]["Whole"];
            /** @description The time of that block, in milliseconds since 1970. */
            block_time: components["schemas"]["Whole"];
            /** @description The chain id. */
            chain: string;
            /**
             * Format: int32
             * @description The offset of the node's clock from the median of its peers' clocks, in milliseconds. Positive means ahead.
             */
            clock_offset_milliseconds?: number;
            /** @description The caller's role and scope; absent for a visitor of the public listener. */
            credential?: components["schemas"]["CallerCredential"];
            /** @description Disk usage of the data directory, by component. */
            disk: components["schemas"]["DiskPart"][];
            /** @description Free space on the disk of the data directory, in bytes. */
            disk_free_bytes?: components["schemas"]["Whole"];
            /** @description The current epoch. */
            epoch: components["schemas"]["Whole"];
            /** @description The latest final height, which may be slightly ahead of the executed height. */
            final_height: components["schemas"]["Whole"];
            /** @description The latest executed height. */
            height: components["schemas"]["Whole"];
            /** @description The institution that runs this node. */
            institution: string;
            /**
             * @description Institutions whose nodes have signed invalid batches. One batch from each is kept as evidence under
             *     `invalid-batches` in the data directory.
             */
            invalid_batches_of?: string[];
            /** @description Whether the node has executed every block that it knows to be final, and reports no `problem`. */
            is_synced: boolean;
            /**
             * @description The data that the node needs to catch up, or that all validators need to continue, and how to supply it. Absent
             *     if no intervention is needed.
             */
            lacks?: string;
            /** @description The name of the consortium. */
            name: string;
            /** @description The node's own clock, in milliseconds since 1970. */
            node_time: components["schemas"]["Whole"];
            /** @description The other nodes of the consortium. */
            peers: components["schemas"]["Peer"][];
            /**
             * @description The reason why the node is not making progress: it has no peers or no connected quorum, the chain is halted or
             *     ahead of the node's clock, or the node's threads are stalled.
             */
            problem?: string;
            /** @description The active protocol version and any pending upgrade. */
            protocol: components["schemas"]["ProtocolReport"];
            /** @description The URL of the node's public listener, which links and QR codes begin with. */
            public_url?: string;
            /** @description The node's internal queues. */
            queues: components["schemas"]["Queue"][];
            /** @description The number of state entries. Each uses about 100 bytes of the node's memory. */
            state_entries: components["schemas"]["Whole"];
            /**
             * @description The parameter `state_entries_max`: each institution's daily state quota, or before protocol 3 the maximum number of
             *     state entries.
             */
            state_entries_max: components["schemas"]["Whole"];
            /** @description The state root after that block. */
            state_root: string;
            /** @description The version of the software. */
            version: string;
            /** @description The current consensus view. */
            view: components["schemas"]["Whole"];
            /** @description The most recent consensus views, newest first. */
            views: components["schemas"]["ViewReport"][];
            /** @description Whether the node votes, and if not, why. */
            voting: components["schemas"]["Voting"];
            /** @description Conditions that need an operator's attention but do not stop the node yet. */
            warnings?: string[];
        };
        /**
         * @description The outcomes, in request order. A response holds about 20,000 postings at most, and outcomes that do not fit are
         *     reported as `unknown`. Repeat the query with only the `unknown` ids.
         */
        StatusesAnswer: {
            /** @description The outcomes, without the transactions' content. */
            transactions: components["schemas"]["TransactionStatus"][];
        };
        /** @description A query for the outcomes of up to 1000 transactions. */
        StatusesRequest: {
            /** @description The transaction ids. */
            ids: string[];
            /**
             * Format: int32
             * @description How long to wait for all outcomes before returning those that are known, in milliseconds. Capped at 60000.
             */
            wait?: number;
        };
        /** @description An epoch-change proof: signed steps from one validator set to later ones. */
        StepList: {
            /**
             * @description The hex-encoded steps, in order. A response may be partial: repeat the request from the last epoch reached until
             *     the list is empty.
             */
            steps: string[];
        };
        /** @description One transaction: either `transaction`, or `content` with `signatures`. */
        SubmitRequest: {
            /** @description The encoded unsigned content, in hexadecimal digits, as returned by `/v1/transactions/prepare`. */
            content?: string;
            /** @description One signature for each signer listed in the content, in any order. */
            signatures?: components["schemas"]["KeySignature"][];
            /** @description The encoded signed transaction, in hexadecimal digits. */
            transaction?: string;
        };
        /** @description A removed institution and its successor. */
        Succession: {
            /** @description The removed institution. */
            institution: string;
            /** @description The institution that governance has named. If that was removed too, its own successor signs. */
            successor: string;
        };
        /** @description The successors of removed institutions. */
        Successors: {
            /** @description One entry for each removed institution that has a successor, sorted by its code. */
            successors: components["schemas"]["Succession"][];
        };
        /** @description The votes on a proposal, weighted by the stakes at one point in time. */
        Tally: {
            /** @description The stake that voted against. */
            stake_against: components["schemas"]["Whole"];
            /** @description The stake that voted in favour. */
            stake_in_favour: components["schemas"]["Whole"];
            /** @description The stake required to pass. */
            stake_needed: components["schemas"]["Whole"];
            /** @description The votes, with the stake of each. */
            votes: components["schemas"]["Ballot"][];
        };
        /** @description A text document. */
        Text: string;
        /** @description What an attestation is about. At most 70 bytes of UTF-8. */
        TopicText: string;
        /** @description The content of a transaction. */
        TransactionContent: {
            /** @description The instructions, if one of them needs protocol 4 or later, which clients of release 0.2.0 cannot read. */
            all_instructions?: components["schemas"]["InstructionFields"][];
            /** @description The instructions. Empty if `all_instructions` is present. */
            instructions: components["schemas"]["InstructionFields"][];
            /** @description A human-readable description of each instruction. */
            meaning: string[];
            /** @description The client's reference, 32 hexadecimal digits. */
            reference: string;
            /** @description The keys that signed. */
            signers: string[];
            /** @description The expiry time, in milliseconds since 1970. */
            valid_until: components["schemas"]["Whole"];
        };
        /** @description What proves the bookings of one transaction, hex-encoded. */
        TransactionEvidence: {
            /** @description Its block, which has the time. */
            block: string;
            /** @description Its unsigned content, which has the references, if the node still has it. */
            content?: string;
            /** @description The proof of its receipt, from the validator set of the proof before it. */
            proof: string;
        };
        /**
         * @description The outcome of a transaction. Every state except `unknown` is final.
         * @enum {string}
         */
        TransactionState: "applied" | "refused" | "expired" | "unknown";
        /** @description The status of a transaction. */
        TransactionStatus: {
            /** @description The digest of its block. */
            block?: string;
            /** @description The transaction's content, if this node still has it. */
            content?: components["schemas"]["TransactionContent"];
            /** @description What its instructions did beyond postings, such as reserving a hold. */
            events?: components["schemas"]["ReceiptEvent"][];
            /** @description The height of its block. */
            height?: components["schemas"]["Whole"];
            /** @description The transaction id. */
            id: string;
            /** @description Always true: resubmitting the same signed transaction is idempotent. */
            is_safe_to_repeat: boolean;
            /**
             * Format: int32
             * @description The transaction's zero-based index in the block.
             */
            position?: number;
            /** @description The debits and credits, in order. */
            postings?: components["schemas"]["Posting"][];
            /** @description The reason for the refusal, if the transaction was refused. */
            refusal?: components["schemas"]["Refusal"];
            /** @description The outcome. */
            state: components["schemas"]["TransactionState"];
            /** @description The time of its block, in milliseconds since 1970. */
            time?: components["schemas"]["Whole"];
        };
        /**
         * @description Pays `amount`, or between `amount_min` and `amount_max`, or all but `keep`. The payer signs.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "end_to_end_id": "117",
         *       "from": "AB11-1001",
         *       "kind": "transfer",
         *       "order": "117",
         *       "refundable_until": "1798761600000",
         *       "remittance": "Invoice 117",
         *       "run": "2026-11",
         *       "to": "CD23-2002"
         *     }
         */
        TransferInstruction: {
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /** @description The maximum amount of a variable transfer. */
            amount_max?: components["schemas"]["Whole"];
            /** @description The minimum amount of a variable transfer. */
            amount_min?: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /** @description The payer's own id for the payment, passed to the payee unchanged. At most 36 bytes of UTF-8. */
            end_to_end_id?: string;
            /**
             * Format: account
             * @description The payer's account.
             */
            from: string;
            /** @description Transfer the whole available balance except this amount. */
            keep?: components["schemas"]["Whole"];
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "transfer";
            /** @description The order id within the run. At most 36 bytes of UTF-8. */
            order?: string;
            /** @description The deadline for refunds by the payee. */
            refundable_until?: components["schemas"]["Whole"];
            /** @description Remittance text for the payee. */
            remittance?: string;
            /** @description The run label. With `order`, it forms the payment's idempotency key. At most 35 bytes of UTF-8. */
            run?: string;
            /**
             * Format: account
             * @description The payee's account.
             */
            to: string;
        };
        /** @description The result of a proposal dry run against the current state. */
        TrialAnswer: {
            /** @description A dry run of the next election with the changes applied; absent if they cannot take effect. */
            election?: components["schemas"]["TrialElection"];
            /** @description Whether the proposer's own stake is enough to pass the proposal, so that it would take effect immediately. */
            is_decided_alone: boolean;
            /** @description Risks and unmet prerequisites. */
            warnings: string[];
        };
        /**
         * @description A dry run of the next election, on the latest state with any assumed changes. A connected node counts as ready while
         *     it still has time to report ready.
         */
        TrialElection: {
            /** @description The epoch for which the validators would be elected. */
            epoch: components["schemas"]["Whole"];
            /** @description The reason why the election would fail. */
            failure?: string;
            /** @description Whether the connected weight is a quorum: more than two thirds of the total. */
            is_quorum: boolean;
            /** @description The candidates that would not be elected, sorted by institution code. */
            left_out: components["schemas"]["LeftOut"][];
            /**
             * @description Whether the election would fail, for example for lack of ready candidates, so that the current validator set
             *     stays in place.
             */
            sitting_go_on: boolean;
            /** @description The validators that would be elected, sorted by institution code. */
            validators: components["schemas"]["Elected"][];
            /** @description The voting weight of those that are connected to this node, including this node itself. */
            weight_heard: components["schemas"]["Whole"];
            /** @description Their total voting weight. */
            weight_total: components["schemas"]["Whole"];
        };
        /** @description A proposal to check in a dry run. */
        TrialRequest: {
            /** @description The proposing institution. */
            by: string;
            /** @description The proposed changes, at most 16. */
            changes: components["schemas"]["Change"][];
        };
        /**
         * @description Returns a jailed validator to elections. The institution signs.
         * @example {
         *       "by": "AB",
         *       "kind": "unjail"
         *     }
         */
        UnjailInstruction: {
            /**
             * Format: institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "unjail";
        };
        /** @description What a holder can claim under the distributions of one security. */
        UnpaidClaim: {
            /** @description Its holder. */
            account: components["schemas"]["AccountText"];
            /** @description The security. */
            asset: components["schemas"]["AssetText"];
            /** @description The unpaid coupons and dividends, in minor units of the currency. */
            coupons: components["schemas"]["Whole"];
            /** @description The currency. */
            currency: components["schemas"]["AssetText"];
            /** @description The account in which the funds are reserved. */
            payer: components["schemas"]["AccountText"];
            /** @description The principal of these units, with the last coupon. It is paid to whoever has them when they are free. */
            principal: components["schemas"]["Whole"];
            /** @description The holder's redeemed units that are not burned yet, including reserved ones, in minor units of the security. */
            units: components["schemas"]["Whole"];
        };
        /** @description A validator. */
        Validator: {
            /**
             * Format: int32
             * @description The validator's index in the set.
             */
            index: number;
            /** @description The institution code. */
            institution: string;
            /**
             * @description The number of missed slots among the validator's last 16. A validator is jailed if it misses more than
             *     `jail_share` both of these and of all its slots in the epoch.
             */
            recent_missed?: components["schemas"]["Whole"];
            /** @description The stake delegated to the validator, sorted by institution code. */
            stake_behind: components["schemas"]["StakeShare"][];
            /**
             * @description The validator's leader slots in this epoch, up to the last executed block. Absent until this node has executed a
             *     block since it started.
             */
            views_led?: components["schemas"]["Whole"];
            /** @description The number of those slots that ended without a block. */
            views_missed?: components["schemas"]["Whole"];
            /** @description The key with which the validator signs consensus messages. */
            vote_key: string;
            /** @description The validator's voting weight. */
            weight: components["schemas"]["Whole"];
        };
        /** @description The validators of an epoch. */
        ValidatorList: {
            /** @description The digest of the validator set. */
            digest: string;
            /** @description The epoch. */
            epoch: components["schemas"]["Whole"];
            /**
             * @description Whether the voting weights follow from the stakes and delegations shown here, with each weight capped below a
             *     third of the total. If false, stakes or delegations have changed since the election, or the previous validator
             *     set stayed in place.
             */
            is_explained: boolean;
            /** @description The leaders of the current view and of the next views. */
            next_leaders: string[];
            /** @description The validators, by index. */
            validators: components["schemas"]["Validator"][];
            /** @description The total voting weight. */
            weight_total: components["schemas"]["Whole"];
        };
        /**
         * @description The outcome of a consensus view.
         * @enum {string}
         */
        ViewOutcome: "open" | "notarized" | "finalized" | "nullified";
        /** @description A recent consensus view. */
        ViewReport: {
            /** @description The leader of the view. */
            leader: string;
            /** @description The validators whose votes were not received. */
            missing: string[];
            /** @description The outcome of the view. */
            outcome: components["schemas"]["ViewOutcome"];
            /** @description The view. */
            view: components["schemas"]["Whole"];
        };
        /**
         * @description Votes on a proposal. The institution signs.
         * @example {
         *       "approves": true,
         *       "by": "AB",
         *       "kind": "vote",
         *       "proposal": "3"
         *     }
         */
        VoteInstruction: {
            /** @description Whether the institution votes in favour of the proposal. */
            approves: boolean;
            /**
             * Format: institution
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "vote";
            /** @description The number of a proposal. */
            proposal: components["schemas"]["Whole"];
        };
        /** @description The voting status of a node. */
        Voting: {
            /** @description The latest view in which the node voted. */
            last_vote_view?: components["schemas"]["Whole"];
            /** @description The reason for this state, and any action that the operator should take. */
            reason: string;
            /** @description Whether the node is voting. */
            state: components["schemas"]["VotingState"];
            /** @description The vote key that the node holds. */
            vote_key?: string;
            /** @description The voting weight of the validators connected to this node, including this node itself. */
            weight_heard: components["schemas"]["Whole"];
            /** @description The total voting weight. A quorum requires more than two thirds of it. */
            weight_total: components["schemas"]["Whole"];
        };
        /**
         * @description Whether a node votes.
         * @enum {string}
         */
        VotingState: "voting" | "not-voting" | "observer";
        /** @description A voucher asset, with its terms and redemption totals. */
        Voucher: {
            /** @description The asset whose units are the vouchers. */
            asset: string;
            /**
             * Format: int32
             * @description Number of decimal places: 0, except for a stored-balance voucher.
             */
            decimals: number;
            /** @description The issuing institution. */
            issuer: string;
            /** @description The display name. */
            name: string;
            /** @description The total paid to merchants, in minor units of the currency. */
            paid: components["schemas"]["Whole"];
            /** @description The number of redemptions, excluding reversed ones. */
            redeemed: components["schemas"]["Whole"];
            /** @description The merchants that redeem it, with their names. */
            shops?: components["schemas"]["Shop"][];
            /** @description The current supply, in minor units. */
            supply: components["schemas"]["Whole"];
            /** @description The voucher's terms. */
            terms: components["schemas"]["VoucherTerms"];
        };
        /**
         * @description Redeems a presented voucher for a purchase of `amount`. The merchant and the code's key sign.
         * @example {
         *       "amount": "2500",
         *       "by": "AB11-1001",
         *       "code": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *       "kind": "voucher-accept",
         *       "sale": "till-2-0117"
         *     }
         */
        VoucherAcceptInstruction: {
            /** @description The amount, in minor units. */
            amount: components["schemas"]["Whole"];
            /**
             * Format: account
             * @description The acting party: an account id or an institution code.
             */
            by: string;
            /**
             * Format: public-key
             * @description The public key of the redemption code.
             */
            code: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "voucher-accept";
            /** @description The merchant's sale number. At most 35 bytes of UTF-8. */
            sale?: string;
        };
        /** @description A page of voucher assets, sorted by code. */
        VoucherList: {
            /** @description Cursor for the next page: pass it as `after`. Absent on the last page. */
            next?: string;
            /** @description The vouchers. */
            vouchers: components["schemas"]["Voucher"][];
        };
        /**
         * @description Reverses a redemption. The merchant signs.
         * @example {
         *       "code": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *       "kind": "voucher-reverse"
         *     }
         */
        VoucherReverseInstruction: {
            /**
             * Format: public-key
             * @description The public key of the redemption code.
             */
            code: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "voucher-reverse";
        };
        /**
         * @description Presents a voucher with a redemption code. The holder signs.
         * @example {
         *       "amount": "2500",
         *       "asset": "EUR",
         *       "code": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *       "from": "AB11-1001",
         *       "kind": "voucher-show",
         *       "time_until": "1798761600000"
         *     }
         */
        VoucherShowInstruction: {
            /** @description The amount, in minor units. */
            amount?: components["schemas"]["Whole"];
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /**
             * Format: public-key
             * @description The public key of the redemption code.
             */
            code: string;
            /**
             * Format: account
             * @description The payer's account.
             */
            from: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "voucher-show";
            /** @description The end time (exclusive). */
            time_until: components["schemas"]["Whole"];
        };
        /** @description The terms of a voucher asset. They apply to all its vouchers and cannot be changed. */
        VoucherTerms: {
            /**
             * Format: int32
             * @description The share of the purchase that the voucher covers, in basis points, up to `worth`. Absent for a fixed-value
             *     voucher.
             */
            basis_points?: number;
            /** @description The maximum total that the fund pays out, in minor units. */
            budget?: components["schemas"]["Whole"];
            /** @description The asset in which merchants are paid. */
            currency: string;
            /** @description The start of the redemption period. */
            from: components["schemas"]["Whole"];
            /** @description The account from which merchants are paid. */
            fund: string;
            /** @description The voucher's group, if it has one. A sale accepts at most one voucher from each group. */
            group?: string;
            /**
             * Format: int32
             * @description The transfer limit: how often a voucher may change hands. Absent if unlimited.
             */
            passes?: number;
            /**
             * Format: int32
             * @description The maximum number of redemptions per holder. Absent if unlimited.
             */
            per_holder?: number;
            /** @description The accounts of the merchants that may redeem the voucher, in ascending order. */
            redeemers: string[];
            /** @description How long a redemption can be reversed, in milliseconds. */
            reversible: components["schemas"]["Whole"];
            /** @description The minimum purchase amount, in minor units. */
            spend_min: components["schemas"]["Whole"];
            /** @description The end of the redemption period (exclusive). */
            until: components["schemas"]["Whole"];
            /**
             * @description The maximum value of one voucher, in minor units. Absent for a stored-balance voucher, from which each purchase
             *     deducts the amount needed.
             */
            worth?: components["schemas"]["Whole"];
        };
        /**
         * @description Sets the terms of a voucher asset. The issuer and the funding account sign.
         * @example {
         *       "asset": "EUR",
         *       "kind": "voucher-terms",
         *       "terms": {
         *         "currency": "EUR",
         *         "from": "0",
         *         "fund": "AB11-1001",
         *         "redeemers": [
         *           "CD23-2002"
         *         ],
         *         "reversible": "0",
         *         "spend_min": "0",
         *         "until": "1798761600000",
         *         "worth": "500"
         *       }
         *     }
         */
        VoucherTermsInstruction: {
            /**
             * Format: asset
             * @description The asset.
             */
            asset: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "voucher-terms";
            /** @description The voucher's terms. */
            terms: components["schemas"]["VoucherTerms"];
        };
        /**
         * @description Withdraws a presented voucher. The holder signs until the code expires.
         * @example {
         *       "code": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
         *       "kind": "voucher-withdraw"
         *     }
         */
        VoucherWithdrawInstruction: {
            /**
             * Format: public-key
             * @description The public key of the redemption code.
             */
            code: string;
            /**
             * @description discriminator enum property added by openapi-typescript
             * @enum {string}
             */
            kind: "voucher-withdraw";
        };
        /** @description The accounts of a wallet's key. */
        Wallet: {
            /** @description The accounts that gift claims opened for the key, and that it still controls. */
            accounts: components["schemas"]["AccountText"][];
        };
        /** @description A public key and its signing weight. */
        WeightedKey: {
            /** @description The public key: `ed25519:` and 64 hexadecimal digits. */
            key: string;
            /**
             * Format: int32
             * @description The weight that this key's signature contributes towards the threshold.
             */
            weight: number;
        };
        /** @description An unsigned 64-bit integer, encoded as a string of decimal digits. */
        Whole: string;
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    get_live: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The node is live. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": components["schemas"]["Text"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_ready: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The node is ready. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": components["schemas"]["Text"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_metrics: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The metrics. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": components["schemas"]["Text"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_openapi: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An OpenAPI document. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Text"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_accounts: {
        parameters: {
            query?: {
                /** @description Return only accounts of this institution. */
                institution?: string;
                /** @description Return only accounts after this one. Pass `next` from the previous page. */
                after?: string;
                /** @description Maximum number of accounts to return (default 100). Values are clamped to the range 1 to 1000. */
                limit?: number;
                /** @description Return only accounts whose name contains this text, in any case. A page can then be empty even if more follow. */
                label?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of accounts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AccountPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    query_accounts: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AccountsRequest"];
            };
        };
        responses: {
            /** @description The accounts that are not known to be active. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AccountsAnswer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_account: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The account, such as `YZ17-87144583`. */
                account: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The account. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Account"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_balances: {
        parameters: {
            query?: {
                /** @description The pagination cursor. Pass `next` from the previous page. */
                after?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The account. */
                account: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Up to 1000 balances, all read at the same height. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Balances"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_history: {
        parameters: {
            query?: {
                /** @description Return only entries older than this cursor. Pass `next` from the previous page. */
                before?: string;
                /** @description Maximum number of entries to return (default 100). Values are clamped to the range 1 to 1000. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The account. */
                account: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of transactions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HistoryPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_key_recovery: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The account. */
                account: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The key recovery. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["KeyRecovery"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_paid_orders: {
        parameters: {
            query?: {
                /** @description Return only entries older than this cursor. Pass `next` from the previous page. */
                before?: string;
                /** @description Maximum number of entries to return (default 100). Values are clamped to the range 1 to 1000. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The payer's account. */
                account: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of orders. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PaidOrderPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_agreements: {
        parameters: {
            query?: {
                /** @description Only the one with this id. */
                id?: components["schemas"]["DigestText"];
                /** @description Only those that name this account. */
                account?: components["schemas"]["AccountText"];
                /** @description The `next` of the page before. */
                after?: components["schemas"]["DigestText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of agreements. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgreementPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_aliases: {
        parameters: {
            query: {
                /** @description The account or institution. */
                owner: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The aliases. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Aliases"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    query_aliases: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Aliases"];
            };
        };
        responses: {
            /** @description The owners of each alias. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AliasOwners"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_assets: {
        parameters: {
            query?: {
                /** @description The pagination cursor. Pass `next` from the previous page. */
                after?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Up to 1000 assets. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AssetList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_asset: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The asset's code, such as `CZK`. */
                asset: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The asset. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Asset"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_holders: {
        parameters: {
            query?: {
                /** @description The most holders to return, up to 1000. The default is 100. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The asset's code, such as `CZK`. */
                asset: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The largest holders. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AssetHolders"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_attestation: {
        parameters: {
            query: {
                /** @description The institution. */
                institution: components["schemas"]["InstitutionText"];
                /** @description What the attestation is about. */
                topic: components["schemas"]["TopicText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The attestation. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Attestation"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_attesters: {
        parameters: {
            query: {
                /** @description The asset. */
                asset: components["schemas"]["AssetText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The trusted institutions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Attesters"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_auctions: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Up to 1000 open auctions, earliest end first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AuctionList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_auction: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The id, as `transaction:instruction-index`. */
                auction: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The auction. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Auction"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_audit: {
        parameters: {
            query?: {
                /** @description Also audit the history: every block, receipt and order. */
                history?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The audit result. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Audit"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_blocks: {
        parameters: {
            query?: {
                /** @description Return only entries older than this cursor. Pass `next` from the previous page. */
                before?: string;
                /** @description Maximum number of entries to return (default 100). Values are clamped to the range 1 to 1000. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of blocks. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BlockPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_block: {
        parameters: {
            query?: {
                /** @description Return transactions from this index onwards. Pass `next` from the previous page. */
                from?: number;
                /** @description Maximum number of transactions to return (default 100). Values are clamped to the range 1 to 1000. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The block's height, or `latest`. */
                height: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The block and its transactions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BlockDetail"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_bookings: {
        parameters: {
            query?: {
                /** @description Only those of this account. */
                account?: components["schemas"]["AccountText"];
                /** @description Only those of this institution's accounts. */
                institution?: string;
                /** @description Only those of this transaction. */
                transaction?: components["schemas"]["DigestText"];
                /** @description Only those with exactly this end-to-end id. */
                end_to_end_id?: string;
                /** @description Only those with exactly this order id. */
                order?: string;
                /** @description Only those of this run. */
                run?: string;
                /** @description Only those from or to this account. */
                counterparty?: components["schemas"]["AccountText"];
                /** @description Only those in this asset. */
                asset?: components["schemas"]["AssetText"];
                /** @description Only those of exactly this amount, in minor units. */
                amount?: components["schemas"]["Whole"];
                /** @description Only those from this time on, in milliseconds since 1970. */
                from?: components["schemas"]["Whole"];
                /** @description Only those before this time. */
                until?: components["schemas"]["Whole"];
                /** @description Whether the newest come first. */
                newest_first?: boolean;
                /** @description The `next` of the page before. */
                after?: string;
                /** @description About how many a page has, at most 10000; the default is 100. A page never ends within a transaction. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of bookings. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BookingPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_campaigns: {
        parameters: {
            query: {
                /** @description The merchant's account. */
                account: components["schemas"]["AccountText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The permission and the pauses. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Campaigns"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_claims: {
        parameters: {
            query: {
                /** @description The holder. */
                account: components["schemas"]["AccountText"];
                /** @description The `next` of the previous page. */
                after?: string;
                /** @description The page size. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of claims. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClaimPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    query_collections: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrdersRequest"];
            };
        };
        responses: {
            /** @description The status of each collection, in request order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrdersAnswer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_consents: {
        parameters: {
            query: {
                /** @description The account. */
                account: components["schemas"]["AccountText"];
                /** @description The `next` of the previous page. */
                after?: string;
                /** @description The page size. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of consents. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ConsentPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_contracts: {
        parameters: {
            query?: {
                /** @description Only the one with this id. */
                id?: components["schemas"]["DigestText"];
                /** @description Only those that name this account. */
                account?: components["schemas"]["AccountText"];
                /** @description The `next` of the page before. */
                after?: components["schemas"]["DigestText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of contracts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ContractPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_module: {
        parameters: {
            query: {
                /** @description Its hash. */
                module: components["schemas"]["DigestText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The module. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ContractModule"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_contract_record: {
        parameters: {
            query: {
                /** @description The id of the contract. */
                contract: components["schemas"]["DigestText"];
                /** @description The account. */
                account: components["schemas"]["AccountText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The record. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ContractRecord"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_distribution: {
        parameters: {
            query: {
                /** @description The asset. */
                asset: components["schemas"]["AssetText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The distribution. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Distribution"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_funding: {
        parameters: {
            query: {
                /** @description The asset. */
                asset: components["schemas"]["AssetText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The funding of the next date. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Funding"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    hold_election: {
        parameters: {
            query?: {
                /** @description Assume that this institution withdraws its candidacy. */
                withdraws?: string;
                /** @description Assume that this institution registers a new vote key, and that its node has not yet reported ready with it. */
                renews?: string;
                /** @description Assume that this institution delegates its stake to the candidates in `to`. */
                delegates?: string;
                /** @description With `delegates`: comma-separated candidate codes. If omitted, the institution delegates to no candidate. */
                to?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The candidates that would and would not be elected. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TrialElection"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    stream_events: {
        parameters: {
            query?: {
                /**
                 * @description Resume after this cursor. If omitted, the stream starts with the next block. A `Last-Event-ID` header takes
                 *     precedence.
                 */
                after?: string;
                /** @description Also send an event for each transaction (default false). */
                transactions?: boolean;
                /** @description Send transaction events only for this account. Implies `transactions`. */
                account?: string;
                /** @description The chain id that the cursor belongs to. A node of another chain refuses the stream. */
                chain?: string;
                /**
                 * @description Give transaction events `kinds`, `accounts`, `bookings` and `refusal` instead of `meaning` and `payments`. Implies
                 *     `transactions`.
                 */
                details?: boolean;
            };
            header?: {
                /** @description The cursor of the last event that was received. */
                "Last-Event-ID"?: string;
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A stream of events. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": components["schemas"]["Event"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_genesis: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The genesis file. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GenesisFile"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_gift: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The gift's public key. */
                gift: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The gift. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Gift"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_holder: {
        parameters: {
            query: {
                /** @description The account. */
                account: components["schemas"]["AccountText"];
                /** @description The asset. */
                asset: components["schemas"]["AssetText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What the policy records of the account. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Holder"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_holds: {
        parameters: {
            query?: {
                /** @description Only holds of this payer. */
                payer?: components["schemas"]["AccountText"];
                /** @description Only holds in favour of this payee. */
                payee?: components["schemas"]["AccountText"];
                /** @description Whether to list closed holds and fences too; false if missing. */
                closed?: boolean;
                /** @description The `next` of the previous page. */
                after?: string;
                /** @description The page size. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of holds. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HoldPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_hold: {
        parameters: {
            query: {
                /** @description The payer's account. */
                payer: components["schemas"]["AccountText"];
                /** @description The payee's account. */
                payee: components["schemas"]["AccountText"];
                /** @description The reference. */
                reference: components["schemas"]["HoldReference"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The hold. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Hold"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_institutions: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All institutions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["InstitutionList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_kyc: {
        parameters: {
            query: {
                /** @description The account. */
                account: components["schemas"]["AccountText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The check. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Kyc"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_mandates: {
        parameters: {
            query?: {
                /** @description Only those that debit this account. */
                payer?: components["schemas"]["AccountText"];
                /** @description Only those of this creditor. */
                creditor?: components["schemas"]["AccountText"];
                /** @description Only those with this reference. */
                reference?: components["schemas"]["IdText"];
                /** @description The `next` of the page before. */
                after?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of mandates. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MandatePage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_offers: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Up to 1000 open offers, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OfferList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_offer: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The id, as `transaction:instruction-index`. */
                offer: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The offer. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Offer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_order: {
        parameters: {
            query: {
                /** @description The payer's account. */
                payer: string;
                /** @description The run label. */
                run: string;
                /** @description The order id within the run. */
                id: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The payment status of the order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderState"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    query_orders: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrdersRequest"];
            };
        };
        responses: {
            /** @description The payment status of each order, in request order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrdersAnswer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_parameters: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All parameters. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ParametersEntry"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_payments: {
        parameters: {
            query?: {
                /** @description Only those of this account. */
                account?: components["schemas"]["AccountText"];
                /** @description Only those of this institution's accounts. */
                institution?: string;
                /** @description Only those of this transaction. */
                transaction?: components["schemas"]["DigestText"];
                /** @description Only those with exactly this end-to-end id. */
                end_to_end_id?: string;
                /** @description Only those with exactly this order id. */
                order?: string;
                /** @description Only those of this run. */
                run?: string;
                /** @description Only those from or to this account. */
                counterparty?: components["schemas"]["AccountText"];
                /** @description Only those in this asset. */
                asset?: components["schemas"]["AssetText"];
                /** @description Only those of exactly this amount, in minor units. */
                amount?: components["schemas"]["Whole"];
                /** @description Only those from this time on, in milliseconds since 1970. */
                from?: components["schemas"]["Whole"];
                /** @description Only those before this time. */
                until?: components["schemas"]["Whole"];
                /** @description Whether the newest come first. */
                newest_first?: boolean;
                /** @description The `next` of the page before. */
                after?: string;
                /** @description About how many a page has, at most 10000; the default is 100. A page never ends within a transaction. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of payments. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PaymentPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_payouts: {
        parameters: {
            query: {
                /** @description The account that pays. */
                payer: components["schemas"]["AccountText"];
                /** @description Only those of this run. */
                run?: components["schemas"]["RunText"];
                /** @description The `next` of the page before. */
                after?: components["schemas"]["PaymentText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of payouts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PayoutPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    prove_balance: {
        parameters: {
            query: {
                /** @description The account. */
                account: string;
                /** @description The asset. */
                asset: string;
                /**
                 * @description The epoch of the validator set that the verifier trusts, as given in its checkpoint. Defaults to the genesis
                 *     epoch.
                 */
                since?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The proof. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProofDocument"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    prove_line: {
        parameters: {
            query: {
                /** @description The transaction that paid or refused the line, a colon, and the line's instruction index. */
                payment: components["schemas"]["PaymentText"];
                /** @description The epoch of the validator set that the verifier trusts. Defaults to the genesis epoch. */
                since?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The proof. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProofDocument"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    prove_receipt: {
        parameters: {
            query: {
                /** @description The transaction id. */
                transaction: string;
                /**
                 * @description The epoch of the validator set that the verifier trusts, as given in its checkpoint. Defaults to the genesis
                 *     epoch.
                 */
                since?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The proof. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProofDocument"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_steps: {
        parameters: {
            query: {
                /** @description The epoch of the trusted validator set. */
                since: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The steps. A long proof is returned in parts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StepList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    prove_transactions: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EvidenceRequest"];
            };
        };
        responses: {
            /** @description The evidence. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Evidence"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_proposals: {
        parameters: {
            query?: {
                /** @description Return only entries older than this cursor. Pass `next` from the previous page. */
                before?: string;
                /** @description Maximum number of entries to return (default 100). Values are clamped to the range 1 to 1000. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of proposals, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProposalList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    try_proposal: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TrialRequest"];
            };
        };
        responses: {
            /** @description The effects that the proposal would have. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TrialAnswer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_proposal: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The proposal number, starting at 1. */
                proposal: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The proposal. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Proposal"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_quote_status: {
        parameters: {
            query: {
                /** @description The asset that is given. */
                from_asset: components["schemas"]["AssetText"];
                /** @description The asset that is received. */
                to_asset: components["schemas"]["AssetText"];
                /** @description The provider's account. */
                provider: components["schemas"]["AccountText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The status of the quote. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["QuoteStatus"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_quotes: {
        parameters: {
            query?: {
                /** @description Only those that take this asset. */
                from_asset?: components["schemas"]["AssetText"];
                /** @description Only those of this provider. If it is in the caller's scope, quotes that cannot be used now are listed too. */
                provider?: components["schemas"]["AccountText"];
                /** @description The `next` of the page before. */
                after?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of quotes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["QuotePage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_record: {
        parameters: {
            query: {
                /** @description The author: an account or an institution's code. */
                author: string;
                /** @description The document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits. */
                document: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The record. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Record"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_redemptions: {
        parameters: {
            query: {
                /** @description The merchant that accepted them, or the account that funds them. */
                account: components["schemas"]["AccountText"];
                /** @description Only those with this sale number. */
                sale?: string;
                /** @description Only those of this voucher. */
                asset?: components["schemas"]["AssetText"];
                /** @description Only those from this time on, in milliseconds since 1970. */
                from?: components["schemas"]["Whole"];
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description The approximate size of a page, at most 1000. The default is 100. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of redemptions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RedemptionPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_requests: {
        parameters: {
            query: {
                /** @description The account, as payee or as payer. */
                account: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Up to 1000 open payment requests, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RequestList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_request: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The id, as `transaction:instruction-index`. */
                request: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The request. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PaymentRequest"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_reservations: {
        parameters: {
            query: {
                /** @description The account that made them or is a party to them. */
                account: components["schemas"]["AccountText"];
                /** @description Whether to list claims, firm quotes and deferred captures too; false if missing. */
                all?: boolean;
                /** @description The `next` of the previous page. */
                after?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of reservations. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReservationPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_reserved_units: {
        parameters: {
            query: {
                /** @description The account. */
                account: components["schemas"]["AccountText"];
                /** @description The asset. */
                asset: components["schemas"]["AssetText"];
                /** @description The `next` of the previous page. */
                after?: string;
                /** @description The page size. */
                limit?: number;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of reserved units. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReservedUnitsPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_restricted_keys: {
        parameters: {
            query: {
                /** @description The account or institution. */
                owner: components["schemas"]["ActorText"];
                /** @description The `next` of the previous page. */
                after?: components["schemas"]["PublicKeyText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of restricted keys. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RestrictedKeyPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_sealing_keys: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The keys. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SealingKeyList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_clearing: {
        parameters: {
            query: {
                /** @description The currency. */
                currency: components["schemas"]["AssetText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The clearing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Clearing"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_obligations: {
        parameters: {
            query: {
                /** @description The currency. */
                currency: components["schemas"]["AssetText"];
                /** @description The institution that owes. */
                debtor: components["schemas"]["InstitutionText"];
                /** @description The `next` of the page before. */
                after?: components["schemas"]["Whole"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of obligations. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ObligationPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_report: {
        parameters: {
            query: {
                /** @description The currency. */
                currency: components["schemas"]["AssetText"];
                /** @description Its number; absent for the last one that closed. */
                cycle?: components["schemas"]["Whole"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CycleReport"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_tariff: {
        parameters: {
            query: {
                /** @description The asset that is given. */
                from_asset: components["schemas"]["AssetText"];
                /** @description The asset that is received. */
                to_asset: components["schemas"]["AssetText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The tariff. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PointTariff"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_shown: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The public key of the redemption code. */
                code: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The voucher. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ShownVoucher"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_standing_orders: {
        parameters: {
            query: {
                /** @description The account that pays. */
                payer: components["schemas"]["AccountText"];
                /** @description The `next` of the page before. */
                after?: components["schemas"]["DigestText"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of standing orders. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StandingOrderPage"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_status: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The node status. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Status"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_successors: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The successors. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Successors"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    submit_transaction: {
        parameters: {
            query?: {
                /** @description How long to wait for the outcome before returning `unknown`, in milliseconds. Capped at 60000. */
                wait?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SubmitRequest"];
                "application/octet-stream": components["schemas"]["EncodedTransaction"];
            };
        };
        responses: {
            /** @description The outcome is known. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TransactionStatus"];
                };
            };
            /** @description The outcome is not known yet; it is safe to resubmit. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TransactionStatus"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    submit_batch: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BatchRequest"];
                "application/octet-stream": components["schemas"]["EncodedTransactions"];
            };
        };
        responses: {
            /** @description One result per transaction, in request order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BatchAnswer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    prepare_transaction: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PrepareRequest"];
            };
        };
        responses: {
            /** @description The unsigned transaction and the bytes to sign. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PrepareAnswer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    query_transactions: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StatusesRequest"];
            };
        };
        responses: {
            /** @description The outcomes, in request order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StatusesAnswer"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_transaction: {
        parameters: {
            query?: {
                /** @description How long to wait for the outcome before returning `unknown`, in milliseconds. Capped at 60000. */
                wait?: number;
                /**
                 * @description The transaction's `valid_until`, in milliseconds since 1970. It lets the node distinguish `expired` from
                 *     `unknown` for a transaction that was submitted to another node.
                 */
                valid_until?: components["schemas"]["Whole"];
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The transaction's id. */
                transaction: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The transaction status. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TransactionStatus"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_validators: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The validators, by index. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ValidatorList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_vouchers: {
        parameters: {
            query?: {
                /** @description The pagination cursor. Pass `next` from the previous page. */
                after?: string;
            };
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Up to 1000 voucher assets. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["VoucherList"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_voucher: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The asset whose units are the vouchers. */
                asset: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The voucher. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Voucher"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    get_wallet: {
        parameters: {
            query?: never;
            header?: {
                /** @description Wait up to 10 seconds until the node has executed this block; otherwise return 503. */
                "Syndic-Min-Height"?: string;
            };
            path: {
                /** @description The public key. */
                key: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The accounts, if any. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Wallet"];
                };
            };
            /** @description `malformed`: the request is invalid. */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the credential is missing, invalid, expired or revoked. */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-allowed`: the role, the scope or the Host header does not allow the request, or it is cross-origin. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-found`: the resource does not exist. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the path does not support this method. */
            405: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body did not arrive in time. */
            408: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `duplicate`: the transaction was already executed. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `expired`: the transaction was not executed and never will be. */
            410: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the body is too large. */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `malformed`: the media type is not supported. */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `refused-dry-run` or `too-far-ahead`: the transaction cannot be applied now; nothing was queued. */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `try-later`: the node is overloaded or a rate limit was reached; the same request may succeed later. */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: an internal error occurred. */
            500: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `not-ready` or `try-later`: the node is not ready, or has too many connections. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `failed`: the request timed out. */
            504: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
}
