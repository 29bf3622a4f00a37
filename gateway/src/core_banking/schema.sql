-- The tables of syndic-gateway for a core banking system. Only the gateway writes to them, and it deletes nothing.
-- This file is the schema of release 0.3.0, and never changes.

-- One row. Every writer locks it first, so positions become visible in order.
CREATE TABLE state (
    is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only),
    version integer NOT NULL,
    bank text NOT NULL,
    -- The last event of the shared ledger that needs no further work.
    progress text,
    -- After a restore, no new UETR is taken until the core system has reported the rejections that it knows.
    awaits_rejections boolean NOT NULL DEFAULT false
);

-- A hash chain with an entry for each write.
CREATE TABLE journal (
    position bigint PRIMARY KEY,
    digest bytea NOT NULL
);
INSERT INTO journal VALUES (0, decode(repeat('00', 32), 'hex'));

-- Outgoing payments and returns. A return has a UETR of its own, which only the two banks' gateways use.
CREATE TABLE inbox (
    uetr text PRIMARY KEY,
    -- Tells a repeated transaction from another one with the same UETR.
    fingerprint bytea NOT NULL,
    -- The references of the core system. They are empty for a return that the gateway made.
    message_name text NOT NULL,
    message_id text NOT NULL,
    instruction_id text NOT NULL,
    transaction_id text NOT NULL,
    -- These three are null for a transaction that was rejected when it arrived, or whose rejection the core system reported.
    currency text,
    amount numeric,
    line bytea,
    status text NOT NULL CHECK (status IN ('ACTC', 'ACSC', 'RJCT')),
    reason text NOT NULL DEFAULT '',
    reason_text text NOT NULL DEFAULT '',
    -- Whether the other bank has returned this payment after settlement.
    is_returned boolean NOT NULL DEFAULT false
);

-- The order in which the inbox is sent. A return that fails for a temporary reason is queued again.
CREATE TABLE queue (
    position bigint PRIMARY KEY,
    uetr text NOT NULL REFERENCES inbox,
    currency text NOT NULL,
    to_bank text NOT NULL,
    lane_key integer NOT NULL,
    queued_milliseconds bigint NOT NULL,
    is_settled boolean,
    shared_transaction text
);
CREATE INDEX queue_waiting ON queue (currency, to_bank) WHERE is_settled IS NULL;

-- Every line that this bank has accepted.
CREATE TABLE credits (
    channel text NOT NULL,
    sequence bigint NOT NULL,
    line_index smallint NOT NULL,
    uetr text NOT NULL,
    currency text NOT NULL,
    amount numeric NOT NULL,
    line bytea NOT NULL,
    disposition text NOT NULL CHECK (disposition IN ('delivered', 'refunded', 'returned', 'suspense')),
    shared_transaction text NOT NULL,
    PRIMARY KEY (channel, sequence, line_index)
);
CREATE UNIQUE INDEX credits_delivered ON credits (uetr) WHERE disposition = 'delivered';

-- The messages for the core system.
CREATE TABLE outbox (
    position bigint PRIMARY KEY,
    message_name text NOT NULL,
    message_id text NOT NULL UNIQUE,
    uetr text NOT NULL,
    document text NOT NULL
);

-- The accounts that can be paid, as the core system last reported them. After a restore, each is stale until its next report.
CREATE TABLE accounts (
    account text PRIMARY KEY,
    status text NOT NULL CHECK (status IN ('open', 'blocked', 'closed', 'stale')),
    names text[] NOT NULL,
    currencies text[] NOT NULL
);
