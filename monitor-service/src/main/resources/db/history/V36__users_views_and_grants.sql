-- V32 renamed two tables and gave their names to new relations. Users' grants and views stayed with the old tables.

-- The statement that repairs each view of an old table. A view that also reads the new table is left as written.
CREATE VIEW repmgr.outdated_views AS
SELECT DISTINCT format('%I.%I', n.nspname, v.relname) AS name,
       CASE v.relkind
           WHEN 'm' THEN format('DROP MATERIALIZED VIEW %1$I.%2$I; CREATE MATERIALIZED VIEW %1$I.%2$I', n.nspname, v.relname)
           ELSE format('CREATE OR REPLACE VIEW %I.%I', n.nspname, v.relname)
       END || coalesce(' WITH (' || array_to_string(v.reloptions, ', ') || ')', '') || ' AS' ||
       regexp_replace(regexp_replace(pg_get_viewdef(v.oid), '\msamples_before\M', 'monitoring_history', 'g'),
                      '\mevents_before\M', 'events', 'g') AS repair
  FROM (VALUES ('repmgr.samples_before', 'repmgr.samples'), ('repmgr.events_before', 'repmgr.events')) AS t (former, current)
  JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.refobjid = to_regclass(t.former)
  JOIN pg_rewrite r ON r.oid = d.objid
  JOIN pg_class v ON v.oid = r.ev_class AND v.relkind IN ('v', 'm')
  JOIN pg_namespace n ON n.oid = v.relnamespace
 WHERE NOT EXISTS (SELECT FROM pg_depend o WHERE o.objid = r.oid AND o.refobjid = to_regclass(t.current));

DO $$
DECLARE
    command text;
    path    text := current_setting('search_path');
BEGIN
    -- Definitions must name their schemas.
    SET LOCAL search_path = pg_catalog;

    IF to_regclass('repmgr.replication_status_before') IS NOT NULL THEN
        EXECUTE 'CREATE OR REPLACE VIEW repmgr.replication_status_before AS' || pg_get_viewdef('repmgr.replication_status');
        DROP VIEW repmgr.replication_status;
        ALTER VIEW repmgr.replication_status_before RENAME TO replication_status;
    END IF;

    FOR command IN
        SELECT format('GRANT %s %s ON %s TO %s %s', g.privilege_type, granted.columns, t.current,
                      CASE g.grantee WHEN 0 THEN 'PUBLIC' ELSE g.grantee::regrole::text END,
                      CASE WHEN g.is_grantable THEN 'WITH GRANT OPTION' END)
          FROM (VALUES ('repmgr.samples_before', 'repmgr.monitoring_history'),
                       ('repmgr.events_before', 'repmgr.events')) AS t (former, current),
               LATERAL (SELECT relacl, '' FROM pg_class WHERE oid = to_regclass(t.former)
                        UNION ALL
                        SELECT attacl, format('(%I)', attname) FROM pg_attribute
                         WHERE attrelid = to_regclass(t.former) AND NOT attisdropped) AS granted (acl, columns),
               aclexplode(granted.acl) AS g
    LOOP
        EXECUTE command;
    END LOOP;

    -- Only its owner can replace a view, and a materialized view would lose its rows. The monitor reports what remains.
    FOR command IN SELECT repair FROM repmgr.outdated_views WHERE repair LIKE 'CREATE%' LOOP
        BEGIN
            EXECUTE command;
        EXCEPTION WHEN syntax_error_or_access_rule_violation OR feature_not_supported THEN
            RAISE WARNING 'Failed to update a view: %', SQLERRM;
        END;
    END LOOP;

    PERFORM set_config('search_path', path, true);
END $$;
