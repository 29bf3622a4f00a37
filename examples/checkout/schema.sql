CREATE TABLE IF NOT EXISTS orders (
    id        TEXT PRIMARY KEY,            -- Also the order and the reference on the ledger, so it is no secret.
    customer  TEXT NOT NULL,               -- From the session cookie.
    name      TEXT NOT NULL,               -- Copied from the product, whose name and price can change.
    amount    TEXT NOT NULL,
    is_weekly INTEGER NOT NULL,
    status    TEXT NOT NULL DEFAULT 'new', -- Then open, and then paid, subscribed, expired or cancelled.
    version   INTEGER NOT NULL DEFAULT 0,  -- Counts the changes of the row.
    shipped   INTEGER NOT NULL DEFAULT 0,
    due       INTEGER NOT NULL DEFAULT 0,  -- A subscription's next collection, in milliseconds of the node's clock.
    payer     TEXT NOT NULL DEFAULT '',    -- The subscriber. A subscription can outlast the node's memory of its order.
    request   TEXT NOT NULL DEFAULT '',    -- Both only for a link that the shop of release 0.4.0 made, without an order.
    link      TEXT NOT NULL DEFAULT ''
);

-- The warehouse's work list.
CREATE TABLE IF NOT EXISTS shipments (
    id       INTEGER PRIMARY KEY,
    order_id TEXT NOT NULL REFERENCES orders,
    payment  TEXT NOT NULL
);
