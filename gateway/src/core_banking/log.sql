-- The log of waiting and held payments, which only the gateway can read. An entry takes a range of the journal.
CREATE TABLE waiting_log (
    number bigint PRIMARY KEY,
    first_position bigint NOT NULL,
    last_position bigint NOT NULL,
    content bytea NOT NULL
);

-- The payments that arrived in a file, and so wait out an outage.
CREATE TABLE filed (uetr text PRIMARY KEY);
