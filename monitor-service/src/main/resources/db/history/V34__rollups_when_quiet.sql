-- A history that catches up gives a minute its rows over some time: it is rolled up when none have come for a while.
ALTER TABLE repmgr.rollups_due ADD COLUMN noted timestamptz NOT NULL DEFAULT '-infinity';
ALTER TABLE repmgr.rollups_due ALTER COLUMN noted SET DEFAULT now();
