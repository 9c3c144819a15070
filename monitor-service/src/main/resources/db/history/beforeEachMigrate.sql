-- V32 drops replication_status, which fails if users' views depend on it and discards its grants. Until V32 has run,
-- keep the view under another name and let V32 drop a substitute. V36 restores it.
DO $$
BEGIN
    IF to_regclass('repmgr.replication_status') IS NOT NULL
       AND to_regclass('repmgr.samples_before') IS NULL
       AND to_regclass('repmgr.replication_status_before') IS NULL THEN
        ALTER VIEW repmgr.replication_status RENAME TO replication_status_before;
        CREATE VIEW repmgr.replication_status AS SELECT * FROM repmgr.replication_status_before;
    END IF;
END $$;
