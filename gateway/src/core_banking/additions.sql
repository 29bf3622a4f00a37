-- What the tables of release 0.3.0 lack. Its gateways keep working with these additions, none of which reads a row.
SELECT 1 FROM state FOR UPDATE;

-- How much of a payment has come back, in minor units, until `is_returned` is set.
ALTER TABLE inbox ADD COLUMN returned_units numeric NOT NULL DEFAULT 0;

-- The rows of the inbox that return a credit or a part of it. Release 0.3.0 does not list its returns here.
CREATE TABLE credit_returns (
    credit text NOT NULL,
    uetr text NOT NULL,
    PRIMARY KEY (credit, uetr)
);

-- A notice is a recall or its refusal.
ALTER TABLE credits DROP CONSTRAINT credits_disposition_check, ADD CONSTRAINT credits_disposition_check
    CHECK (disposition IN ('delivered', 'refunded', 'returned', 'suspense', 'notice')) NOT VALID;
