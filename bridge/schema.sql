-- The tables of the PostgreSQL mirror. syndic-bridge creates them in its schema, which is `syndic` by default.
-- Amounts are in minor units: divide by 10 ^ assets.decimals.

-- One row: the last event whose rows are in these tables.
CREATE TABLE IF NOT EXISTS cursor (
    chain   text PRIMARY KEY,
    cursor  text NOT NULL,
    height  bigint NOT NULL,
    version integer NOT NULL DEFAULT 1
);

CREATE TABLE IF NOT EXISTS assets (
    asset    text PRIMARY KEY,
    name     text NOT NULL,
    decimals integer NOT NULL
);

CREATE TABLE IF NOT EXISTS accounts (
    account     text PRIMARY KEY,
    institution text NOT NULL,
    label       text NOT NULL,
    status      text NOT NULL -- active, frozen or closed
);

CREATE TABLE IF NOT EXISTS transactions (
    id       text COLLATE "C" NOT NULL,
    height   bigint NOT NULL,
    position integer NOT NULL,
    time     timestamptz NOT NULL,
    state    text NOT NULL,   -- applied or refused
    kinds    text[] NOT NULL, -- the kind of each instruction
    refusal  text,            -- the refusal code
    PRIMARY KEY (height, position)
);
CREATE INDEX IF NOT EXISTS transactions_by_id ON transactions (id);

-- One row for each debit and credit of an account.
CREATE TABLE IF NOT EXISTS postings (
    height        bigint NOT NULL,
    position      integer NOT NULL,
    line          integer NOT NULL,        -- the order within the transaction
    transaction   text NOT NULL,
    instruction   integer NOT NULL,
    time          timestamptz NOT NULL,
    account       text COLLATE "C" NOT NULL,
    asset         text NOT NULL,
    amount        numeric(20) NOT NULL,    -- negative for a debit
    balance       numeric(20) NOT NULL,    -- afterwards, including what is reserved
    kind          text NOT NULL,           -- such as transfer, payout or direct-debit
    counterparty  text,
    run           text,
    order_id      text,
    end_to_end_id text,
    remittance    text,
    PRIMARY KEY (height, position, line)
);
CREATE INDEX IF NOT EXISTS postings_by_account ON postings (account, height);

CREATE TABLE IF NOT EXISTS balances (
    account text NOT NULL,
    asset   text NOT NULL,
    balance numeric(20) NOT NULL, -- including what is reserved
    height  bigint NOT NULL,      -- the block at which it was read or last changed
    PRIMARY KEY (account, asset)
);
