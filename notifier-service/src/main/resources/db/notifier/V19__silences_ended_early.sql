-- Distinguishes a silence that a user ended from one that timed out and may have been extended in Alertmanager.
ALTER TABLE notifier.silences ADD COLUMN ended_early boolean NOT NULL DEFAULT false;
