-- Example reports on the PostgreSQL mirror. Run them with: psql -f reports.sql
SET search_path = syndic;

-- Customer balances by institution and asset.
SELECT institution, asset, count(*) AS accounts, round(sum(balance) / 10::numeric ^ decimals, decimals) AS total
FROM balances JOIN accounts USING (account) JOIN assets USING (asset)
WHERE balance > 0
GROUP BY institution, asset, decimals
ORDER BY institution, asset;

-- Daily payments from each institution to each other one (days in UTC).
SELECT (time AT TIME ZONE 'UTC')::date AS day, asset, payer.institution AS from_institution,
       substring(counterparty FROM '^[A-Z]+') AS to_institution, count(*) AS payments,
       round(-sum(amount) / 10::numeric ^ decimals, decimals) AS total
FROM postings JOIN accounts AS payer USING (account) JOIN assets USING (asset)
WHERE amount < 0 AND substring(counterparty FROM '^[A-Z]+') <> payer.institution
GROUP BY 1, 2, 3, 4, decimals
ORDER BY 1, 2, 3, 4;

-- The ten accounts that received the most in the last 30 days.
SELECT account, label, asset, round(sum(amount) / 10::numeric ^ decimals, decimals) AS received
FROM postings JOIN accounts USING (account) JOIN assets USING (asset)
WHERE amount > 0 AND time > now() - interval '30 days'
GROUP BY account, label, asset, decimals
ORDER BY received DESC
LIMIT 10;

-- Refused transactions by reason.
SELECT refusal, count(*) AS transactions
FROM transactions
WHERE state = 'refused'
GROUP BY refusal
ORDER BY transactions DESC;
