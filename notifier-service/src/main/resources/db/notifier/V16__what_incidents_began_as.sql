-- Receivers know an incident again by what it began as. The alerts of those that are open have no labels of their cluster,
-- and keep none.
ALTER TABLE incidents
    ADD COLUMN severity text NOT NULL DEFAULT 'WARNING',
    ADD COLUMN labels jsonb NOT NULL DEFAULT '{}';
