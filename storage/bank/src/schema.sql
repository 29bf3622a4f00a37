-- Version 1 of the bank store. Times are milliseconds since 1970; 0 and '' stand for none.
-- A `place` is a time of 20 digits and an id, by which a list is ordered and paged.
CREATE TABLE settings (name TEXT PRIMARY KEY, value TEXT NOT NULL);

-- `names` and `listed` are JSON arrays.
CREATE TABLE customers (
    account TEXT PRIMARY KEY, names TEXT NOT NULL, listed TEXT NOT NULL, contact TEXT NOT NULL,
    since BIGINT NOT NULL, changed BIGINT NOT NULL, closed BIGINT NOT NULL, erased BIGINT NOT NULL
);
CREATE TABLE name_terms (term TEXT NOT NULL, account TEXT NOT NULL, PRIMARY KEY (term, account));
CREATE INDEX name_terms_by_account ON name_terms (account);

-- `state` is 0 while undecided, 1 if declined, and 2 if it is kept with the customer's record.
CREATE TABLE requests (
    reference TEXT PRIMARY KEY, place TEXT NOT NULL, account TEXT NOT NULL, class TEXT NOT NULL, sender TEXT NOT NULL,
    expires BIGINT NOT NULL, kept_until BIGINT NOT NULL, state BIGINT NOT NULL, document TEXT NOT NULL, outcome TEXT NOT NULL
);
CREATE INDEX requests_by_place ON requests (place);
CREATE INDEX requests_by_state ON requests (state, place);
CREATE INDEX requests_by_account ON requests (account, place);
-- An older copy of a sign-up names no account, so it needs a tombstone of its own.
CREATE TABLE erased_requests (reference TEXT PRIMARY KEY);

-- An amount is in minor units, and can exceed a BIGINT.
CREATE TABLE cases (
    id TEXT PRIMARY KEY, place TEXT NOT NULL, height BIGINT NOT NULL, kind TEXT NOT NULL, account TEXT NOT NULL,
    transaction_id TEXT NOT NULL, opened BIGINT NOT NULL, asset TEXT NOT NULL, amount TEXT NOT NULL, reference TEXT NOT NULL,
    is_open BIGINT NOT NULL, payment TEXT NOT NULL
);
CREATE INDEX cases_by_place ON cases (place);
CREATE INDEX cases_by_state ON cases (is_open, place);
CREATE INDEX cases_by_account ON cases (account, place);
CREATE INDEX cases_by_reference ON cases (reference);
CREATE INDEX cases_by_payment ON cases (payment);
-- `case_id` is a case's id or its payment. `credits` has the account, asset and amount of each credit in a return.
CREATE TABLE case_steps (
    case_id TEXT NOT NULL, kind TEXT NOT NULL, time BIGINT NOT NULL, actor TEXT NOT NULL, transaction_id TEXT NOT NULL,
    height BIGINT NOT NULL, note TEXT NOT NULL, credits TEXT NOT NULL, PRIMARY KEY (case_id, kind, time, actor, transaction_id)
);

-- `content` is a transaction in the wire format, in hexadecimal. A `subject` is an account or a signer.
CREATE TABLE actions (
    place TEXT PRIMARY KEY, height BIGINT NOT NULL, time BIGINT NOT NULL, kind TEXT NOT NULL, actor TEXT NOT NULL,
    object TEXT NOT NULL, content TEXT NOT NULL
);
CREATE TABLE action_subjects (subject TEXT NOT NULL, place TEXT NOT NULL, PRIMARY KEY (subject, place));
CREATE TABLE desks (actor TEXT NOT NULL, time BIGINT NOT NULL, name TEXT NOT NULL, PRIMARY KEY (actor, time));
-- The ranges of blocks from which cases and actions were copied, without `high`.
CREATE TABLE scanned (low BIGINT NOT NULL, high BIGINT NOT NULL, PRIMARY KEY (low, high));

-- A row of the kind `visit` indexes the sales by customer: its `account` is `visits of CUSTOMER`, and its `till` is the shop.
CREATE TABLE till_records (
    account TEXT NOT NULL, till TEXT NOT NULL, kind TEXT NOT NULL, id TEXT NOT NULL, version BIGINT NOT NULL,
    time BIGINT NOT NULL, body TEXT NOT NULL, place TEXT NOT NULL, PRIMARY KEY (account, till, kind, id)
);
CREATE INDEX till_records_by_account ON till_records (account, place);
CREATE INDEX till_records_by_time ON till_records (time);

-- `proof` is the hash of a token, or the name of a client certificate.
CREATE TABLE revocations (proof TEXT NOT NULL, time BIGINT NOT NULL, PRIMARY KEY (proof, time));
