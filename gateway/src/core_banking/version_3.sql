-- What line version 3 needs. A gateway of an earlier release ignores these tables.

-- The IBANs that an account number alone does not identify. `id` is the IBAN id, `account` the key of the table accounts, and
-- `number` the id that one of the bank's patterns gives to the IBAN.
CREATE TABLE ibans (
    id text PRIMARY KEY,
    iban text NOT NULL,
    account text NOT NULL,
    number text
);
CREATE INDEX ibans_number ON ibans (number) WHERE number IS NOT NULL;

-- The payments that were recalled before they had an outcome.
CREATE TABLE cancellations (uetr text PRIMARY KEY);

-- The ids by which the core system knows each payment that it sent or received, up to a position of the journal.
CREATE TABLE payment_ids (
    is_credit boolean NOT NULL,
    uetr text NOT NULL,
    ids text[] NOT NULL,
    PRIMARY KEY (is_credit, uetr)
);
CREATE INDEX payment_ids_ids ON payment_ids USING gin (ids);
CREATE TABLE payment_ids_progress (position bigint NOT NULL);
INSERT INTO payment_ids_progress VALUES (0);
