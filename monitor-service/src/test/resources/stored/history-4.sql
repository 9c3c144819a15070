-- The schema repmgr in format 4, from pg_dump after the monitor of commit 10a44804 had run. Do not edit it.
SET check_function_bodies = false;
SET search_path = '';
CREATE SCHEMA repmgr;
CREATE FUNCTION repmgr.add_partition(parent text, name text, low timestamp with time zone, high timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF to_regclass('repmgr.' || quote_ident(name)) IS NOT NULL THEN
        RETURN false;
    END IF;
    PERFORM pg_advisory_xact_lock(hashtext('repmgr.add_partition'));
    IF to_regclass('repmgr.' || quote_ident(name)) IS NOT NULL THEN
        RETURN false;
    END IF;
    -- attached afterwards: so nobody who reads or writes the others has to wait
    EXECUTE format('CREATE TABLE repmgr.%I (LIKE repmgr.%I INCLUDING DEFAULTS)', name, parent);
    EXECUTE format('ALTER TABLE repmgr.%I ATTACH PARTITION repmgr.%I FOR VALUES FROM (%L) TO (%L)', parent, name, low, high);
    RETURN true;
EXCEPTION WHEN invalid_object_definition THEN
    RETURN false; -- a larger one has that time
END $$;
CREATE FUNCTION repmgr.audit_append() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
    last_position bigint;
    last_hash     text;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('repmgr.audit'));
    SELECT position, hash INTO last_position, last_hash FROM repmgr.audit ORDER BY position DESC LIMIT 1;
    NEW.position := coalesce(last_position, 0) + 1;
    NEW.hash := encode(sha256(convert_to(coalesce(last_hash, '') || E'\n' || NEW.event, 'UTF8')), 'hex');
    RETURN NEW;
END $$;
CREATE FUNCTION repmgr.audit_stays() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    RAISE EXCEPTION 'repmgr.audit is only ever added to';
END $$;


SET default_tablespace = '';

SET default_table_access_method = heap;
CREATE TABLE repmgr.audit (
    "position" bigint NOT NULL,
    event_id text NOT NULL,
    event text NOT NULL,
    hash text NOT NULL
);
COMMENT ON COLUMN repmgr.audit.event IS 'the event as JSON, to the letter';
COMMENT ON COLUMN repmgr.audit.hash IS 'SHA-256 of the hash before, a line feed and event: pgbaton audit verify';
CREATE VIEW repmgr.audit_events AS
 SELECT audit."position",
    (((audit.event)::jsonb ->> 'at'::text))::timestamp with time zone AS event_timestamp,
    ((audit.event)::jsonb ->> 'cluster'::text) AS cluster,
    ((audit.event)::jsonb #>> '{subject,kind}'::text[]) AS event,
    ((audit.event)::jsonb #>> '{outcome,data,principal}'::text[]) AS principal,
    ((audit.event)::jsonb #>> '{outcome,data,address}'::text[]) AS address,
    ((audit.event)::jsonb #>> '{outcome,details}'::text[]) AS details
   FROM repmgr.audit;
CREATE TABLE repmgr.events (
    cluster text NOT NULL,
    node_id integer NOT NULL,
    event text NOT NULL,
    successful boolean DEFAULT true NOT NULL,
    event_timestamp timestamp with time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    details text,
    event_id text NOT NULL,
    repmgr_event text DEFAULT ''::text NOT NULL,
    severity text NOT NULL,
    term bigint NOT NULL,
    request text,
    data jsonb DEFAULT '{}'::jsonb NOT NULL,
    logged timestamp with time zone NOT NULL,
    "position" bigint NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL
)
PARTITION BY RANGE (logged);
COMMENT ON COLUMN repmgr.events.node_id IS '0 for an event about the cluster as a whole';
COMMENT ON COLUMN repmgr.events.repmgr_event IS 'repmgr''s name for the same thing; empty when it has none';
COMMENT ON COLUMN repmgr.events.logged IS 'when the bus took it, by the broker''s clock';
COMMENT ON COLUMN repmgr.events."position" IS 'tells those of one instant apart: in the order in which they were read';
CREATE SEQUENCE repmgr.events_position
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE repmgr.events_position OWNED BY repmgr.events."position";
CREATE TABLE repmgr.events_202702 (
    cluster text NOT NULL,
    node_id integer NOT NULL,
    event text NOT NULL,
    successful boolean DEFAULT true NOT NULL,
    event_timestamp timestamp with time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    details text,
    event_id text NOT NULL,
    repmgr_event text DEFAULT ''::text NOT NULL,
    severity text NOT NULL,
    term bigint NOT NULL,
    request text,
    data jsonb DEFAULT '{}'::jsonb NOT NULL,
    logged timestamp with time zone NOT NULL,
    "position" bigint DEFAULT nextval('repmgr.events_position'::regclass) NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL
);
CREATE TABLE repmgr.events_before (
    cluster text NOT NULL,
    node_id integer NOT NULL,
    event text NOT NULL,
    successful boolean DEFAULT true NOT NULL,
    event_timestamp timestamp with time zone DEFAULT CURRENT_TIMESTAMP NOT NULL,
    details text,
    event_id text NOT NULL,
    repmgr_event text DEFAULT ''::text NOT NULL,
    severity text NOT NULL,
    term bigint NOT NULL,
    request text,
    data jsonb DEFAULT '{}'::jsonb NOT NULL,
    logged timestamp with time zone NOT NULL,
    "position" bigint DEFAULT NULL NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL
);
COMMENT ON COLUMN repmgr.events_before.node_id IS '0 for an event about the cluster as a whole';
COMMENT ON COLUMN repmgr.events_before.repmgr_event IS 'repmgr''s name for the same thing; empty when it has none';
COMMENT ON COLUMN repmgr.events_before.logged IS 'when the bus took it, by the broker''s clock';
COMMENT ON COLUMN repmgr.events_before."position" IS 'tells those of one instant apart: in the order in which they were read';
CREATE TABLE repmgr.findings (
    finding_id text NOT NULL,
    cluster text NOT NULL,
    finding text NOT NULL,
    node_id integer NOT NULL,
    thing text NOT NULL,
    severity text NOT NULL,
    details text NOT NULL,
    figure double precision,
    threshold double precision,
    opened timestamp with time zone NOT NULL,
    resolved timestamp with time zone
);
COMMENT ON COLUMN repmgr.findings.node_id IS '0 for the cluster as a whole';
COMMENT ON COLUMN repmgr.findings.thing IS 'tells apart two of one kind at one node: the slot, the setting; else empty';
CREATE TABLE repmgr.history_begins (
    relation text NOT NULL,
    since timestamp with time zone NOT NULL
);
CREATE TABLE repmgr.lag_by_hour (
    cluster text NOT NULL,
    standby_node_id integer NOT NULL,
    since timestamp with time zone NOT NULL,
    primary_node_id integer NOT NULL,
    samples bigint NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag_min bigint,
    replication_lag_max bigint,
    replication_lag_avg bigint,
    replication_lag_last bigint,
    apply_lag_min bigint,
    apply_lag_max bigint,
    apply_lag_avg bigint,
    apply_lag_last bigint
)
PARTITION BY RANGE (since);
COMMENT ON COLUMN repmgr.lag_by_hour.since IS 'the beginning of the hour';
CREATE TABLE repmgr.lag_by_hour_202701 (
    cluster text NOT NULL,
    standby_node_id integer NOT NULL,
    since timestamp with time zone NOT NULL,
    primary_node_id integer NOT NULL,
    samples bigint NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag_min bigint,
    replication_lag_max bigint,
    replication_lag_avg bigint,
    replication_lag_last bigint,
    apply_lag_min bigint,
    apply_lag_max bigint,
    apply_lag_avg bigint,
    apply_lag_last bigint
);
CREATE TABLE repmgr.lag_by_hour_202702 (
    cluster text NOT NULL,
    standby_node_id integer NOT NULL,
    since timestamp with time zone NOT NULL,
    primary_node_id integer NOT NULL,
    samples bigint NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag_min bigint,
    replication_lag_max bigint,
    replication_lag_avg bigint,
    replication_lag_last bigint,
    apply_lag_min bigint,
    apply_lag_max bigint,
    apply_lag_avg bigint,
    apply_lag_last bigint
);
CREATE TABLE repmgr.lag_by_minute (
    cluster text NOT NULL,
    standby_node_id integer NOT NULL,
    since timestamp with time zone NOT NULL,
    primary_node_id integer NOT NULL,
    samples bigint NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag_min bigint,
    replication_lag_max bigint,
    replication_lag_avg bigint,
    replication_lag_last bigint,
    apply_lag_min bigint,
    apply_lag_max bigint,
    apply_lag_avg bigint,
    apply_lag_last bigint
)
PARTITION BY RANGE (since);
COMMENT ON COLUMN repmgr.lag_by_minute.since IS 'the beginning of the minute';
CREATE TABLE repmgr.lag_by_minute_20270103 (
    cluster text NOT NULL,
    standby_node_id integer NOT NULL,
    since timestamp with time zone NOT NULL,
    primary_node_id integer NOT NULL,
    samples bigint NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag_min bigint,
    replication_lag_max bigint,
    replication_lag_avg bigint,
    replication_lag_last bigint,
    apply_lag_min bigint,
    apply_lag_max bigint,
    apply_lag_avg bigint,
    apply_lag_last bigint
);
CREATE TABLE repmgr.lag_by_minute_20270104 (
    cluster text NOT NULL,
    standby_node_id integer NOT NULL,
    since timestamp with time zone NOT NULL,
    primary_node_id integer NOT NULL,
    samples bigint NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag_min bigint,
    replication_lag_max bigint,
    replication_lag_avg bigint,
    replication_lag_last bigint,
    apply_lag_min bigint,
    apply_lag_max bigint,
    apply_lag_avg bigint,
    apply_lag_last bigint
);
CREATE TABLE repmgr.samples (
    cluster text NOT NULL,
    primary_node_id integer NOT NULL,
    standby_node_id integer NOT NULL,
    last_monitor_time timestamp with time zone NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag bigint,
    apply_lag bigint
)
PARTITION BY RANGE (last_monitor_time);
CREATE TABLE repmgr.samples_before (
    cluster text NOT NULL,
    primary_node_id integer NOT NULL,
    standby_node_id integer NOT NULL,
    last_monitor_time timestamp with time zone NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag bigint,
    apply_lag bigint
);
CREATE VIEW repmgr.monitoring_history AS
 SELECT samples.cluster,
    samples.primary_node_id,
    samples.standby_node_id,
    samples.last_monitor_time,
    samples.last_apply_time,
    samples.last_wal_primary_location,
    samples.last_wal_standby_location,
    samples.replication_lag,
    samples.apply_lag
   FROM repmgr.samples
UNION ALL
 SELECT samples_before.cluster,
    samples_before.primary_node_id,
    samples_before.standby_node_id,
    samples_before.last_monitor_time,
    samples_before.last_apply_time,
    samples_before.last_wal_primary_location,
    samples_before.last_wal_standby_location,
    samples_before.replication_lag,
    samples_before.apply_lag
   FROM repmgr.samples_before
UNION ALL
 SELECT lag_by_minute.cluster,
    lag_by_minute.primary_node_id,
    lag_by_minute.standby_node_id,
    lag_by_minute.since AS last_monitor_time,
    lag_by_minute.last_apply_time,
    lag_by_minute.last_wal_primary_location,
    lag_by_minute.last_wal_standby_location,
    lag_by_minute.replication_lag_max AS replication_lag,
    lag_by_minute.apply_lag_max AS apply_lag
   FROM repmgr.lag_by_minute
  WHERE ((lag_by_minute.since < ( SELECT b.since
           FROM repmgr.history_begins b
          WHERE (b.relation = 'samples'::text))) AND (lag_by_minute.since >= ( SELECT b.since
           FROM repmgr.history_begins b
          WHERE (b.relation = 'rollups'::text))))
UNION ALL
 SELECT lag_by_hour.cluster,
    lag_by_hour.primary_node_id,
    lag_by_hour.standby_node_id,
    lag_by_hour.since AS last_monitor_time,
    lag_by_hour.last_apply_time,
    lag_by_hour.last_wal_primary_location,
    lag_by_hour.last_wal_standby_location,
    lag_by_hour.replication_lag_max AS replication_lag,
    lag_by_hour.apply_lag_max AS apply_lag
   FROM repmgr.lag_by_hour
  WHERE ((lag_by_hour.since < ( SELECT b.since
           FROM repmgr.history_begins b
          WHERE (b.relation = 'lag_by_minute'::text))) AND (lag_by_hour.since >= ( SELECT b.since
           FROM repmgr.history_begins b
          WHERE (b.relation = 'rollups'::text))));
COMMENT ON VIEW repmgr.monitoring_history IS 'samples as long as they are kept, then the worst of each minute, then of each hour, at its beginning';
CREATE TABLE repmgr.newest_samples (
    cluster text NOT NULL,
    primary_node_id integer NOT NULL,
    standby_node_id integer NOT NULL,
    last_monitor_time timestamp with time zone NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag bigint,
    apply_lag bigint
)
WITH (fillfactor='50');
CREATE TABLE repmgr.nodes (
    cluster text NOT NULL,
    node_id integer NOT NULL,
    upstream_node_id integer,
    active boolean DEFAULT true NOT NULL,
    node_name text NOT NULL,
    type text NOT NULL,
    location text DEFAULT 'default'::text NOT NULL,
    priority integer DEFAULT 100 NOT NULL,
    conninfo text NOT NULL,
    repluser character varying(63) NOT NULL,
    slot_name text,
    config_file text NOT NULL,
    CONSTRAINT nodes_type_check CHECK ((type = ANY (ARRAY['primary'::text, 'standby'::text, 'witness'::text, 'bdr'::text])))
);
CREATE VIEW repmgr.outdated_views AS
 SELECT DISTINCT format('%I.%I'::text, n.nspname, v.relname) AS name,
    (((
        CASE v.relkind
            WHEN 'm'::"char" THEN format('DROP MATERIALIZED VIEW %1$I.%2$I; CREATE MATERIALIZED VIEW %1$I.%2$I'::text, n.nspname, v.relname)
            ELSE format('CREATE OR REPLACE VIEW %I.%I'::text, n.nspname, v.relname)
        END || COALESCE(((' WITH ('::text || array_to_string(v.reloptions, ', '::text)) || ')'::text), ''::text)) || ' AS'::text) || regexp_replace(regexp_replace(pg_get_viewdef(v.oid), '\msamples_before\M'::text, 'monitoring_history'::text, 'g'::text), '\mevents_before\M'::text, 'events'::text, 'g'::text)) AS repair
   FROM ((((( VALUES ('repmgr.samples_before'::text,'repmgr.samples'::text), ('repmgr.events_before'::text,'repmgr.events'::text)) t(former, current)
     JOIN pg_depend d ON (((d.classid = ('pg_rewrite'::regclass)::oid) AND (d.refobjid = (to_regclass(t.former))::oid))))
     JOIN pg_rewrite r ON ((r.oid = d.objid)))
     JOIN pg_class v ON (((v.oid = r.ev_class) AND (v.relkind = ANY (ARRAY['v'::"char", 'm'::"char"])))))
     JOIN pg_namespace n ON ((n.oid = v.relnamespace)))
  WHERE (NOT (EXISTS ( SELECT
           FROM pg_depend o
          WHERE ((o.objid = r.oid) AND (o.refobjid = (to_regclass(t.current))::oid)))));
CREATE TABLE repmgr.pgbaton_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE repmgr.positions (
    topic text NOT NULL,
    partition integer NOT NULL,
    next_offset bigint NOT NULL
)
WITH (fillfactor='50');
CREATE VIEW repmgr.replication_status AS
 SELECT m.cluster,
    m.primary_node_id,
    m.standby_node_id,
    n.node_name AS standby_name,
    n.type AS node_type,
    n.active,
    m.last_monitor_time,
        CASE
            WHEN (n.type = 'standby'::text) THEN m.last_wal_primary_location
            ELSE NULL::pg_lsn
        END AS last_wal_primary_location,
    m.last_wal_standby_location,
        CASE
            WHEN (n.type = 'standby'::text) THEN pg_size_pretty(m.replication_lag)
            ELSE NULL::text
        END AS replication_lag,
        CASE
            WHEN (n.type = 'standby'::text) THEN
            CASE
                WHEN (m.replication_lag > 0) THEN GREATEST((m.last_monitor_time - m.last_apply_time), '00:00:00'::interval)
                ELSE '00:00:00'::interval
            END
            ELSE NULL::interval
        END AS replication_time_lag,
        CASE
            WHEN (n.type = 'standby'::text) THEN pg_size_pretty(m.apply_lag)
            ELSE NULL::text
        END AS apply_lag,
    (now() - m.last_monitor_time) AS communication_time_lag
   FROM (repmgr.nodes n
     JOIN repmgr.newest_samples m ON (((m.cluster = n.cluster) AND (m.standby_node_id = n.node_id))));
CREATE TABLE repmgr.rollups_due (
    since timestamp with time zone NOT NULL,
    span interval NOT NULL,
    noted timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE repmgr.samples_20270103_10 (
    cluster text NOT NULL,
    primary_node_id integer NOT NULL,
    standby_node_id integer NOT NULL,
    last_monitor_time timestamp with time zone NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag bigint,
    apply_lag bigint
);
CREATE TABLE repmgr.samples_20270103_11 (
    cluster text NOT NULL,
    primary_node_id integer NOT NULL,
    standby_node_id integer NOT NULL,
    last_monitor_time timestamp with time zone NOT NULL,
    last_apply_time timestamp with time zone,
    last_wal_primary_location pg_lsn NOT NULL,
    last_wal_standby_location pg_lsn,
    replication_lag bigint,
    apply_lag bigint
);
CREATE TABLE repmgr.server_samples (
    cluster text NOT NULL,
    node_id integer NOT NULL,
    at timestamp with time zone NOT NULL,
    disk_free bigint,
    disk_size bigint,
    retained_wal bigint
)
PARTITION BY RANGE (at);
COMMENT ON COLUMN repmgr.server_samples.disk_free IS 'bytes, of the file system that holds the data directory';
COMMENT ON COLUMN repmgr.server_samples.retained_wal IS 'bytes of log that the replication slot furthest behind holds back';
CREATE TABLE repmgr.server_samples_20270103 (
    cluster text NOT NULL,
    node_id integer NOT NULL,
    at timestamp with time zone NOT NULL,
    disk_free bigint,
    disk_size bigint,
    retained_wal bigint
);
CREATE TABLE repmgr.server_samples_20270104 (
    cluster text NOT NULL,
    node_id integer NOT NULL,
    at timestamp with time zone NOT NULL,
    disk_free bigint,
    disk_size bigint,
    retained_wal bigint
);
CREATE VIEW repmgr.show_nodes AS
 SELECT n.cluster,
    n.node_id,
    n.node_name,
    n.active,
    n.upstream_node_id,
    u.node_name AS upstream_node_name,
    n.type,
    n.priority,
    n.conninfo
   FROM (repmgr.nodes n
     LEFT JOIN repmgr.nodes u ON (((u.cluster = n.cluster) AND (u.node_id = n.upstream_node_id))));
CREATE TABLE repmgr.topic_logs (
    topic text NOT NULL,
    topic_id text NOT NULL,
    position_key text NOT NULL,
    first_seen timestamp with time zone DEFAULT now() NOT NULL
);
COMMENT ON COLUMN repmgr.topic_logs.position_key IS 'repmgr.positions.topic of this log: the topic name for the first log, name@id for each later one';
CREATE TABLE repmgr.unsent_events (
    "position" bigint NOT NULL,
    event_id text NOT NULL,
    event json NOT NULL
);
ALTER TABLE repmgr.unsent_events ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME repmgr.unsent_events_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE ONLY repmgr.events ATTACH PARTITION repmgr.events_202702 FOR VALUES FROM ('2027-02-01 00:00:00+00') TO ('2027-03-01 00:00:00+00');
ALTER TABLE ONLY repmgr.events ATTACH PARTITION repmgr.events_before FOR VALUES FROM (MINVALUE) TO ('2027-02-01 00:00:00+00');
ALTER TABLE ONLY repmgr.lag_by_hour ATTACH PARTITION repmgr.lag_by_hour_202701 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-02-01 00:00:00+00');
ALTER TABLE ONLY repmgr.lag_by_hour ATTACH PARTITION repmgr.lag_by_hour_202702 FOR VALUES FROM ('2027-02-01 00:00:00+00') TO ('2027-03-01 00:00:00+00');
ALTER TABLE ONLY repmgr.lag_by_minute ATTACH PARTITION repmgr.lag_by_minute_20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY repmgr.lag_by_minute ATTACH PARTITION repmgr.lag_by_minute_20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY repmgr.samples ATTACH PARTITION repmgr.samples_20270103_10 FOR VALUES FROM ('2027-01-03 10:00:00+00') TO ('2027-01-03 11:00:00+00');
ALTER TABLE ONLY repmgr.samples ATTACH PARTITION repmgr.samples_20270103_11 FOR VALUES FROM ('2027-01-03 11:00:00+00') TO ('2027-01-03 12:00:00+00');
ALTER TABLE ONLY repmgr.server_samples ATTACH PARTITION repmgr.server_samples_20270103 FOR VALUES FROM ('2027-01-03 00:00:00+00') TO ('2027-01-04 00:00:00+00');
ALTER TABLE ONLY repmgr.server_samples ATTACH PARTITION repmgr.server_samples_20270104 FOR VALUES FROM ('2027-01-04 00:00:00+00') TO ('2027-01-05 00:00:00+00');
ALTER TABLE ONLY repmgr.events ALTER COLUMN "position" SET DEFAULT nextval('repmgr.events_position'::regclass);
INSERT INTO repmgr.audit VALUES (1, '75b71db2-8f8d-4c22-861d-0df97e349acc', '{"id":"75b71db2-8f8d-4c22-861d-0df97e349acc","at":"2027-01-03T10:45:53.355773464Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"register-primary\",\"node\":1}","data":{"rights":"admin of *","request":"a2c7b258-265a-48a8-b332-612acee58a64","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"register-primary\",\"node\":1}"}},"logged":"2027-01-03T10:45:53.669Z"}', 'da842d9bc047e692cfdea2bf0eb8617af98a55c752e64082f0a08fccad85eded');
INSERT INTO repmgr.audit VALUES (2, '82a100ed-07f5-4a4d-8c76-8fa7b85cf43c', '{"id":"82a100ed-07f5-4a4d-8c76-8fa7b85cf43c","at":"2027-01-03T10:45:55.131650110Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"clone-standby\",\"node\":2}","data":{"rights":"admin of *","request":"b5a3b121-d3b4-45a2-920d-c5c3262a9725","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"clone-standby\",\"node\":2}"}},"logged":"2027-01-03T10:45:55.161Z"}', '0c24c41c5c1e131c9ad2f889677935699f52457a1e5676113aaa8b3c0a7973ed');
INSERT INTO repmgr.audit VALUES (3, '08ea248d-f0be-4840-be4b-1a8cd6b43710', '{"id":"08ea248d-f0be-4840-be4b-1a8cd6b43710","at":"2027-01-03T10:45:55.221425399Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"clone-standby\",\"node\":3}","data":{"rights":"admin of *","request":"52f214a7-7bed-4b29-ba98-a33590069654","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"clone-standby\",\"node\":3}"}},"logged":"2027-01-03T10:45:55.242Z"}', '8e2be06580d33a63ad509a719a469ce73e45c04eeb89896ea7d1fcb3e59d8459');
INSERT INTO repmgr.audit VALUES (4, '959b30b2-fcfc-4b52-a68d-80431bac80b8', '{"id":"959b30b2-fcfc-4b52-a68d-80431bac80b8","at":"2027-01-03T10:46:08.093742703Z","cluster":"pgbaton-fleet","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: POST /api/v1/session/link","data":{"proof":"token 6bcf01ebd502d15fa62f3982580b1739","rights":"admin of *","action":"POST /api/v1/session/link","address":"127.0.0.1","principal":"admin"}},"logged":"2027-01-03T10:46:08.356Z"}', '07a5e6d23be94b3b74428a7139e947781d02ec4490002aa763f47c3273cbede5');
INSERT INTO repmgr.audit VALUES (5, '680b7426-353f-4fe7-bce3-0d10582190a5', '{"id":"680b7426-353f-4fe7-bce3-0d10582190a5","at":"2027-01-03T10:46:14.301001651Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"label-cluster\",\"labels\":{\"team\":\"payments\",\"tier\":\"1\"}}","data":{"rights":"admin of *","request":"cb10d32d-27f5-4144-a5cd-0aaf8f544bf7","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"label-cluster\",\"labels\":{\"team\":\"payments\",\"tier\":\"1\"}}"}},"logged":"2027-01-03T10:46:14.304Z"}', '97b182802c0ce2632408c22b0a3fb1b4f376ea3ec8c48eea70ffac7f7dcc92d9');
INSERT INTO repmgr.audit VALUES (6, '1207b77b-518c-4ae0-99c9-6d439cfb638e', '{"id":"1207b77b-518c-4ae0-99c9-6d439cfb638e","at":"2027-01-03T10:46:15.133660499Z","cluster":"pgbaton-fleet","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: POST /api/v1/operations","data":{"proof":"token 6bcf01ebd502d15fa62f3982580b1739","rights":"admin of *","action":"POST /api/v1/operations","address":"127.0.0.1","principal":"admin"}},"logged":"2027-01-03T10:46:15.137Z"}', '4e10753286e83194598378cd1cde70ce2ce74e75a511bf8e81a8a42392112e2b');
INSERT INTO repmgr.audit VALUES (7, 'd3506a33-859a-4de7-ae3d-6ee504c66001', '{"id":"d3506a33-859a-4de7-ae3d-6ee504c66001","at":"2027-01-03T10:46:15.182269529Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: start operation 616c3695-c230 (clusters: 1): change work_mem","data":{"rights":"admin of *","request":"616c3695-c230.start","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"start operation 616c3695-c230 (clusters: 1): change work_mem"}},"logged":"2027-01-03T10:46:15.191Z"}', '865c00bb154f5b698182766a4e32d4a7f94f260476b8cc2f90317d5f0499ce63');
INSERT INTO repmgr.audit VALUES (8, '617dc3ce-46d6-4658-8316-5a4581cbfcff', '{"id":"617dc3ce-46d6-4658-8316-5a4581cbfcff","at":"2027-01-03T10:46:18.737850123Z","cluster":"pgbaton-fleet","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: POST /api/v1/operations","data":{"proof":"token 6bcf01ebd502d15fa62f3982580b1739","rights":"admin of *","action":"POST /api/v1/operations","address":"127.0.0.1","principal":"admin"}},"logged":"2027-01-03T10:46:18.746Z"}', '623ecdde96b5e21dfbf9a5233bc1ad3c4d4b25472fe2aca4fdd33da23561d87e');
INSERT INTO repmgr.audit VALUES (9, '6bf293a5-3abb-4049-ad2e-afb5edd1a512', '{"id":"6bf293a5-3abb-4049-ad2e-afb5edd1a512","at":"2027-01-03T10:46:18.765094924Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: start operation 2b2f8d73-69f1 (clusters: 1): set the policy lease=5s, maximum_lag=64MB, minimum_failover_interval=0s, permanent_slots=receivewal, synchronous_mode=on","data":{"rights":"admin of *","request":"2b2f8d73-69f1.start","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"start operation 2b2f8d73-69f1 (clusters: 1): set the policy lease=5s, maximum_lag=64MB, minimum_failover_interval=0s, permanent_slots=receivewal, synchronous_mode=on"}},"logged":"2027-01-03T10:46:18.773Z"}', '791e671c2ec410456f6111bc028e0d6104757c8c38500374ee27851dc866ba90');
INSERT INTO repmgr.audit VALUES (10, '838dd3a3-17e1-43e9-87e3-321cba09f45c', '{"id":"838dd3a3-17e1-43e9-87e3-321cba09f45c","at":"2027-01-03T10:46:21.796999972Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"tag-node\",\"node\":3,\"tags\":{\"noloadbalance\":\"true\"}}","data":{"rights":"admin of *","request":"dc1b46d6-159e-4f34-a6b9-a840793d8a51","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"tag-node\",\"node\":3,\"tags\":{\"noloadbalance\":\"true\"}}"}},"logged":"2027-01-03T10:46:21.804Z"}', 'aeddb889ada0162cd1fb3df520f8f0b0e7ae9cd263f93b69f9fe7c8f37990726');
INSERT INTO repmgr.audit VALUES (11, 'cc26ca29-9020-4c0b-b625-193979a91bc7', '{"id":"cc26ca29-9020-4c0b-b625-193979a91bc7","at":"2027-01-03T10:46:22.603682021Z","cluster":"pgbaton-fleet","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: POST /api/v1/operations","data":{"proof":"token 6bcf01ebd502d15fa62f3982580b1739","rights":"admin of *","action":"POST /api/v1/operations","address":"127.0.0.1","principal":"admin"}},"logged":"2027-01-03T10:46:22.610Z"}', '93a342533a6141e6f04194eb987b5f96a96982aa30db4922c9e0a6d3d80e6ccf');
INSERT INTO repmgr.audit VALUES (12, 'cfee1225-af46-40ae-b7e8-050ab7f18c21', '{"id":"cfee1225-af46-40ae-b7e8-050ab7f18c21","at":"2027-01-03T10:46:22.627394595Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: start operation 35b9d3c6-0c30 (clusters: 1): change client access","data":{"rights":"admin of *","request":"35b9d3c6-0c30.start","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"start operation 35b9d3c6-0c30 (clusters: 1): change client access"}},"logged":"2027-01-03T10:46:22.658Z"}', '12718e55a8cd94aa41b43ded8d444cf4c27c988ed557203865af1e4ba0330bda');
INSERT INTO repmgr.audit VALUES (13, '11da23b4-1968-41f1-9fd6-b3327420b928', '{"id":"11da23b4-1968-41f1-9fd6-b3327420b928","at":"2027-01-03T10:46:25.314409153Z","cluster":"pgbaton-fleet","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: POST /api/v1/silences","data":{"proof":"token 6bcf01ebd502d15fa62f3982580b1739","rights":"admin of *","action":"POST /api/v1/silences","address":"127.0.0.1","principal":"admin"}},"logged":"2027-01-03T10:46:25.409Z"}', '270ac2950826092c6060e3d89acb9b19437cf30257c0f14b7ed18c38cfb07626');
INSERT INTO repmgr.audit VALUES (14, 'a029aa68-fdb1-4b2e-9748-6c1d9db111be', '{"id":"a029aa68-fdb1-4b2e-9748-6c1d9db111be","at":"2027-01-03T10:46:39.153069131Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"acknowledge\"}","data":{"rights":"admin of *","request":"f6c3174f-2dbc-4f83-b776-efdf5d8301cb","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"acknowledge\"}"}},"logged":"2027-01-03T10:46:39.156Z"}', '27a66ecbd03a084282f815edc14400005a51b2f97e1b152698a614386bd80819');
INSERT INTO repmgr.audit VALUES (15, '8aa36bcd-f471-443e-9fda-b5dfee82ec21', '{"id":"8aa36bcd-f471-443e-9fda-b5dfee82ec21","at":"2027-01-03T10:46:40.057123876Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"switchover\",\"to\":1}","data":{"rights":"admin of *","request":"503c3542-426b-4f2a-a5dc-67e218f0f99e","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"switchover\",\"to\":1}"}},"logged":"2027-01-03T10:46:40.059Z"}', '0c6b5763a96aa4c5817cc1bebd8b486b0d46bfabcac9cbe6bf433a5a7196d979');
INSERT INTO repmgr.audit VALUES (16, '20ef787c-87bf-492d-a2ac-1dc3165dfbb3', '{"id":"20ef787c-87bf-492d-a2ac-1dc3165dfbb3","at":"2027-01-03T10:46:50.284738210Z","cluster":"pgbaton-fleet","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: POST /api/v1/operations","data":{"proof":"token 6bcf01ebd502d15fa62f3982580b1739","rights":"admin of *","action":"POST /api/v1/operations","address":"127.0.0.1","principal":"admin"}},"logged":"2027-01-03T10:46:50.288Z"}', '6fb83363586b2dddc79dcd8488b510bfa62f122a4bd59942dd6269f04c695b60');
INSERT INTO repmgr.audit VALUES (17, 'b92b9639-f019-4465-bb1f-aa58db83cb82', '{"id":"b92b9639-f019-4465-bb1f-aa58db83cb82","at":"2027-01-03T10:46:50.298820355Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: start operation 39046a20-7997 (clusters: 1): rotate the agents'' passwords","data":{"rights":"admin of *","request":"39046a20-7997.start","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"start operation 39046a20-7997 (clusters: 1): rotate the agents'' passwords"}},"logged":"2027-01-03T10:46:50.319Z"}', 'd0cef44feceb605e218da23c874e51dd1b5f2ac6452587a6b7f19c36972bf093');
INSERT INTO repmgr.audit VALUES (18, '37851e68-ee22-4a88-954e-8bda9c545a49', '{"id":"37851e68-ee22-4a88-954e-8bda9c545a49","at":"2027-01-03T10:46:53.539751207Z","cluster":"pgbaton-fleet","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: POST /api/v1/operations","data":{"proof":"token 6bcf01ebd502d15fa62f3982580b1739","rights":"admin of *","action":"POST /api/v1/operations","address":"127.0.0.1","principal":"admin"}},"logged":"2027-01-03T10:46:53.544Z"}', '9cb1a36990a7e94a5d07f1d74f4b8bea536680e8ae4827a32f0021a6277c5e70');
INSERT INTO repmgr.audit VALUES (19, '6e34989b-d6ab-4ee7-a660-c5965a22b546', '{"id":"6e34989b-d6ab-4ee7-a660-c5965a22b546","at":"2027-01-03T10:46:53.543181889Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: start operation ac53dae4-34de (clusters: 1): drill","data":{"rights":"admin of *","request":"ac53dae4-34de.start","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"start operation ac53dae4-34de (clusters: 1): drill"}},"logged":"2027-01-03T10:46:53.554Z"}', 'b2244cc0589a1b4870f2590a81204c66e6236f222599f9e19748162ea4ae1edb');
INSERT INTO repmgr.audit VALUES (20, 'f1eed46f-cc40-4574-817e-df1ec70d75b1', '{"id":"f1eed46f-cc40-4574-817e-df1ec70d75b1","at":"2027-01-03T10:47:16.812803521Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"pause\",\"reason\":\"network maintenance\",\"until\":\"2027-01-03T12:47:16Z\"}","data":{"rights":"admin of *","request":"6eb23cd2-eb27-4727-ba65-b4c9b6d88a1c","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"pause\",\"reason\":\"network maintenance\",\"until\":\"2027-01-03T12:47:16Z\"}"}},"logged":"2027-01-03T10:47:16.814Z"}', 'b1fd003560e6758a5e9e61469860bd1d5525033958066bae4c834ad0794b73b2');
INSERT INTO repmgr.audit VALUES (21, '5043252f-5b2d-4460-aace-5cdde0452e8d', '{"id":"5043252f-5b2d-4460-aace-5cdde0452e8d","at":"2027-01-03T10:47:17.409215202Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"resume\"}","data":{"rights":"admin of *","request":"b8171500-c58c-4ee9-8b03-e873dd9acfb7","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"resume\"}"}},"logged":"2027-01-03T10:47:17.412Z"}', '98fc92039ea855256140e9d2f50b7a46bad4bf1b7840787529ae319d4a00d763');
INSERT INTO repmgr.audit VALUES (22, '66cada73-7b9b-42bd-b74c-b88349ca36dd', '{"id":"66cada73-7b9b-42bd-b74c-b88349ca36dd","at":"2027-01-03T10:47:17.994254611Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"detach-cluster\"}","data":{"rights":"admin of *","request":"39d04b13-8915-47df-9e05-96bfa6092d3c","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"detach-cluster\"}"}},"logged":"2027-01-03T10:47:17.996Z"}', '5a83c36320512c96fb327478e3bbf0bb19de9bc93e173ffde15941770e4e36e9');
INSERT INTO repmgr.audit VALUES (23, '61873bc7-94de-4295-b9ec-8f41ed11185a', '{"id":"61873bc7-94de-4295-b9ec-8f41ed11185a","at":"2027-01-03T10:47:21.576719375Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"attach-cluster\"}","data":{"rights":"admin of *","request":"8f666782-b444-4d2c-9292-72b0118ebe24","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"attach-cluster\"}"}},"logged":"2027-01-03T10:47:21.584Z"}', '26880d5877a83fcd7431548e22e7022bd06363a8f0547c378edce64a4d0f4a41');
INSERT INTO repmgr.audit VALUES (24, '6a0c65da-42aa-4552-b9af-c78c9158bd75', '{"id":"6a0c65da-42aa-4552-b9af-c78c9158bd75","at":"2027-01-03T10:48:14.687169186Z","cluster":"orders","subject":{"kind":"access_granted","term":0},"outcome":{"successful":true,"severity":"INFO","details":"Access granted to admin: {\"type\":\"clone-standby\",\"node\":3,\"options\":{\"replace\":true}}","data":{"rights":"admin of *","request":"60d76a0a-5571-4731-b2ef-1f79ec2c142d","address":"127.0.0.1","proof":"token 6bcf01ebd502d15fa62f3982580b1739","principal":"admin","action":"{\"type\":\"clone-standby\",\"node\":3,\"options\":{\"replace\":true}}"}},"logged":"2027-01-03T10:48:14.690Z"}', '7ab1957939c07c90b0a45bee0a3621eab5135d64c6304f7835cc83a78676195d');
INSERT INTO repmgr.events_before VALUES ('orders', 3, 'agent_start', true, '2027-01-03 10:45:44.029068+00', 'Agent of node n3 started', '4ed1090f-2afb-4d0a-adc8-a2a7ad88e11a', 'repmgrd_start', 'INFO', 0, NULL, '{"node_name": "n3"}', '2027-01-03 10:45:46.934+00', 2, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'server_up', true, '2027-01-03 10:45:46.629281+00', 'PostgreSQL is running as STANDBY', 'cb415126-24b3-40c0-98d2-34b98b5e1637', 'repmgrd_local_reconnect', 'NOTICE', 0, NULL, '{"node_name": "n1"}', '2027-01-03 10:45:47.2+00', 5, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'access_granted', true, '2027-01-03 10:45:53.355773+00', 'Access granted to admin: {"type":"register-primary","node":1}', '75b71db2-8f8d-4c22-861d-0df97e349acc', '', 'INFO', 0, NULL, '{"proof": "token 6bcf01ebd502d15fa62f3982580b1739", "action": "{\"type\":\"register-primary\",\"node\":1}", "rights": "admin of *", "address": "127.0.0.1", "request": "a2c7b258-265a-48a8-b332-612acee58a64", "principal": "admin"}', '2027-01-03 10:45:53.669+00', 6, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'request_accepted', true, '2027-01-03 10:45:53.52351+00', 'admin (sandbox) requested: promote n1 as the first primary', '8f5d80bb-89ab-397c-8ad0-6350fcb8c543', '', 'INFO', 0, 'a2c7b258-265a-48a8-b332-612acee58a64', '{"dry_run": "false", "traceparent": "00-f0d797ea391c3db9a836b030bacac5de-802ab446a5cd3cdf-01"}', '2027-01-03 10:45:53.812+00', 7, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'standby_promote', true, '2027-01-03 10:45:54.650604+00', 'Primary in term 1 on timeline 2', 'daa00e86-49ba-424b-9dd8-7233185b39ec', 'standby_promote', 'NOTICE', 1, NULL, '{"lsn": "0/1501230", "millis": "401", "timeline": "2", "node_name": "n1", "traceparent": "00-f0d797ea391c3db9a836b030bacac5de-802ab446a5cd3cdf-01"}', '2027-01-03 10:45:54.692+00', 8, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'primary_register', true, '2027-01-03 10:45:54.752351+00', 'n1 is registered as the primary', '3cd7afe2-9ed2-3b02-9a7a-c57128e83b37', 'primary_register', 'NOTICE', 1, 'a2c7b258-265a-48a8-b332-612acee58a64', '{"reason": "PRIMARY_REGISTERED", "timeline": "2", "node_name": "n1", "traceparent": "00-f0d797ea391c3db9a836b030bacac5de-802ab446a5cd3cdf-01"}', '2027-01-03 10:45:54.855+00', 9, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 3, 'standby_register', true, '2027-01-03 10:46:00.867919+00', 'n3 joined as a standby', 'b8ef9bca-77c4-39ee-869e-186a1de0139b', 'standby_register', 'NOTICE', 1, NULL, '{"reason": "NODE_REGISTERED", "primary": "1", "node_name": "n3", "primary_name": "n1", "primary_conninfo": "host=127.0.0.1 port=27101 user=pgbaton dbname=postgres"}', '2027-01-03 10:46:00.93+00', 14, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 3, 'standby_follow', true, '2027-01-03 10:46:01.441611+00', 'Streaming from n1', '1c4276c5-7bb4-4dac-a69f-bc95119ac262', 'standby_follow', 'NOTICE', 1, NULL, '{"upstream": "1", "node_name": "n3", "traceparent": "00-f0d797ea391c3db9a836b030bacac5de-802ab446a5cd3cdf-01", "upstream_name": "n1", "upstream_conninfo": "host=127.0.0.1 port=27101 user=pgbaton dbname=postgres"}', '2027-01-03 10:46:01.463+00', 16, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 3, 'standby_clone', true, '2027-01-03 10:46:01.466476+00', 'Cloned from n1: base backup taken; the standby is streaming', 'bc3ad8a6-6e10-31ea-98c1-245f5b0912ec', 'standby_clone', 'NOTICE', 1, NULL, '{"node_name": "n3"}', '2027-01-03 10:46:01.484+00', 17, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'child_node_new_connect', true, '2027-01-03 10:46:01.958804+00', 'standby n3 connected', 'ca42c684-260d-4e5d-a36e-db682a9e49f1', 'child_node_new_connect', 'INFO', 1, NULL, '{"node_name": "n1", "standby_node": "3"}', '2027-01-03 10:46:02.051+00', 20, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'cluster_labelled', true, '2027-01-03 10:46:14.317099+00', 'admin (root) set the cluster''s labels to: team=payments, tier=1', '8291e776-0558-3069-b94e-8c2cc42736ae', '', 'NOTICE', 1, 'cb10d32d-27f5-4144-a5cd-0aaf8f544bf7', '{"reason": "LABELLED"}', '2027-01-03 10:46:14.352+00', 27, '{}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'operation_changed', true, '2027-01-03 10:46:20.570704+00', 'Operation 2b2f8d73-69f1 (set the policy lease=5s, maximum_lag=64MB, minimum_failover_interval=0s, permanent_slots=receivewal, synchronous_mode=on): done', '15f24717-ea75-30ba-b7ba-dff2179f53f8', '', 'NOTICE', 1, NULL, '{"operation": "2b2f8d73-69f1", "operation_status": "done"}', '2027-01-03 10:46:20.707+00', 42, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 3, 'node_tagged', true, '2027-01-03 10:46:21.837777+00', 'admin (root) set the tags of n3 to: noloadbalance=true', 'a2310560-46a5-3351-8e82-883628dd0029', '', 'NOTICE', 1, 'dc1b46d6-159e-4f34-a6b9-a840793d8a51', '{"reason": "NODE_CHANGED", "node_name": "n3"}', '2027-01-03 10:46:21.882+00', 45, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 2, 'failover_promote', true, '2027-01-03 10:46:26.13772+00', 'n2 is primary under term 2, after n1 was lost (678 ms)', '5b6e7f59-817d-3095-b65b-09765e3f7cbe', 'repmgrd_failover_promote', 'CRITICAL', 2, NULL, '{"reason": "PRIMARY_RELEASED", "timeline": "3", "frozen_ms": "127", "node_name": "n2", "candidates": "n2 0/4027DF8 chosen; n3 0/4027DF8 has a higher node ID", "decided_ms": "289", "answered_ms": "276", "detected_ms": "71", "promoted_ms": "678", "traceparent": "00-c87a56381c563d3f8e32517d0907d243-69a38b8d9ea63397-01", "lsn_gap_bytes": "0", "former_primary": "1"}', '2027-01-03 10:46:26.197+00', 58, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 2, 'decision_explained', true, '2027-01-03 10:46:26.13772+00', 'n2 is primary under term 2, after n1 was lost (678 ms)', '8616f507-7280-3a0a-9f69-4da448f3e539', '', 'INFO', 2, NULL, '{"reason": "FURTHEST_LSN", "node_name": "n2", "explanation": "{\"at\":\"2027-01-03T10:46:25.748684084Z\",\"decided\":{\"kind\":\"FAILOVER\",\"cause\":\"PRIMARY_RELEASED\",\"reason\":\"FURTHEST_LSN\",\"change\":{\"term\":2,\"former\":1,\"chosen\":2,\"gapBytes\":0},\"summary\":\"n2 is primary under term 2, after n1 was lost (678 ms)\"},\"evidence\":[{\"observer\":1,\"name\":\"n1\",\"says\":\"server is crashed at 0/4027DF8, fenced up to term 1\",\"ageMillis\":218},{\"observer\":3,\"name\":\"n3\",\"says\":\"standby, not streaming at 0/4027DF8, promised term 2 at 0/4027DF8\",\"ageMillis\":13},{\"observer\":2,\"name\":\"n2\",\"says\":\"standby, not streaming at 0/4027DF8, promised term 2 at 0/4027DF8\",\"ageMillis\":0}],\"candidates\":[{\"node\":2,\"name\":\"n2\",\"end\":\"0/4027DF8\",\"chosen\":true,\"why\":\"the node has the most advanced WAL position\"},{\"node\":3,\"name\":\"n3\",\"end\":\"0/4027DF8\",\"chosen\":false,\"why\":\"has a higher node ID\"},{\"node\":1,\"name\":\"n1\",\"chosen\":false,\"why\":\"is the primary that was lost\"}],\"phases\":{\"answered\":276,\"frozen\":127,\"promoted\":678,\"detected\":71,\"decided\":289},\"answers\":[{\"node\":3,\"name\":\"n3\",\"readMillis\":276,\"steps\":{\"position\":18,\"validation\":0,\"bus\":82,\"receiver\":40,\"promise\":4,\"server\":5}},{\"node\":2,\"name\":\"n2\",\"readMillis\":289,\"steps\":{\"position\":11,\"validation\":1,\"bus\":81,\"receiver\":54,\"promise\":14,\"server\":1}}],\"waitedFor\":\"n2, 162 ms, of which 81 ms: delivery through Kafka, or a busy agent\"}", "traceparent": "00-c87a56381c563d3f8e32517d0907d243-69a38b8d9ea63397-01"}', '2027-01-03 10:46:26.197+00', 59, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'standby_switchover', true, '2027-01-03 10:46:41.542476+00', 'Primary changed from n2 to n1 (667 ms)', '0b2f5d06-415d-36c3-80aa-d9cea93d732a', 'standby_switchover', 'NOTICE', 3, '503c3542-426b-4f2a-a5dc-67e218f0f99e', '{"reason": "SWITCHOVER_REQUESTED", "timeline": "4", "frozen_ms": "254", "node_name": "n1", "candidates": "n1 0/4028100 chosen; n3 0/4028100 was not the requested node", "decided_ms": "384", "answered_ms": "384", "detected_ms": "171", "promoted_ms": "667", "traceparent": "00-a65adafe7bfc39898002b9bfd4d1956d-676866f57cd83eed-01", "lsn_gap_bytes": "0", "former_primary": "2"}', '2027-01-03 10:46:41.627+00', 75, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'operation_applied', true, '2027-01-03 10:46:17.673106+00', 'Operation 616c3695-c230 of admin (root) (change work_mem) completed: revision 1 is applied', '18e8ffa5-c691-339b-9d18-9d24f4637632', '', 'INFO', 1, NULL, '{"operation": "616c3695-c230"}', '2027-01-03 10:46:17.694+00', 33, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'synchronous_changed', true, '2027-01-03 10:46:20.231313+00', 'Commits wait for 1 of n2, n3', 'ad010932-3335-3948-ae06-4846b4ea9289', '', 'NOTICE', 1, NULL, '{"reason": "SYNCHRONOUS_SET_CHANGED", "required": "1", "standbys": "n2, n3"}', '2027-01-03 10:46:20.471+00', 41, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'node_fenced', true, '2027-01-03 10:46:25.515309+00', 'Fenced and released term 1: PostgreSQL is down', 'f3b06674-365d-397f-a74b-0f5b2174894f', '', 'WARNING', 1, NULL, '{"how": "AT_ONCE", "fenced": "1", "node_name": "n1", "traceparent": "00-f0d797ea391c3db9a836b030bacac5de-802ab446a5cd3cdf-01"}', '2027-01-03 10:46:25.533+00', 54, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'failover_started', true, '2027-01-03 10:46:25.530188+00', 'Primary n1 is down, failover started: PostgreSQL on the primary stopped and its agent released the lease', 'c9b312fc-584b-3d08-968c-7871781ba1ea', 'repmgrd_upstream_disconnect', 'CRITICAL', 1, NULL, '{"reason": "PRIMARY_RELEASED", "node_name": "n1", "traceparent": "00-c87a56381c563d3f8e32517d0907d243-69a38b8d9ea63397-01"}', '2027-01-03 10:46:25.566+00', 55, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'server_down', false, '2027-01-03 10:46:25.948573+00', 'PostgreSQL crashed: The postmaster is not running.', '8c4d686c-0b3a-4b45-af01-ea4b3bef2f2c', 'repmgrd_local_disconnect', 'ERROR', 1, NULL, '{"state": "CRASHED", "reason": "SERVER_CRASHED", "node_name": "n1"}', '2027-01-03 10:46:25.97+00', 56, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 3, 'failover_follow', true, '2027-01-03 10:46:26.599749+00', 'Streaming from n2', 'ebaa4302-ac68-44b7-a977-94db79b82732', 'repmgrd_failover_follow', 'NOTICE', 2, NULL, '{"upstream": "2", "node_name": "n3", "traceparent": "00-c87a56381c563d3f8e32517d0907d243-69a38b8d9ea63397-01", "upstream_name": "n2", "upstream_conninfo": "host=127.0.0.1 port=27102 user=pgbaton dbname=postgres"}', '2027-01-03 10:46:26.63+00', 60, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'node_rejoin', true, '2027-01-03 10:46:27.888742+00', 'Rejoined as a standby of n2, no rewind was needed', 'd9824e9d-af39-4793-bf46-51e4df13bf8a', 'node_rejoin', 'NOTICE', 2, NULL, '{"node_name": "n1", "traceparent": "00-c87a56381c563d3f8e32517d0907d243-69a38b8d9ea63397-01"}', '2027-01-03 10:46:27.901+00', 63, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'failover_acknowledged', true, '2027-01-03 10:46:39.167949+00', 'admin (root) acknowledged the failover of 2027-01-03T10:46:25.748684084Z', 'eade756a-83a0-3b87-a465-a5074bb9f2db', '', 'NOTICE', 2, 'f6c3174f-2dbc-4f83-b776-efdf5d8301cb', '{"reason": "ACKNOWLEDGED"}', '2027-01-03 10:46:39.202+00', 68, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'request_step', true, '2027-01-03 10:46:41.046204+00', 'n2 has stopped and released term 2', '0f23240b-1df8-39d7-8d65-e30ae2811f9e', '', 'INFO', 2, '503c3542-426b-4f2a-a5dc-67e218f0f99e', '{"traceparent": "00-a65adafe7bfc39898002b9bfd4d1956d-676866f57cd83eed-01"}', '2027-01-03 10:46:41.084+00', 72, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 1, 'child_node_reconnect', true, '2027-01-03 10:47:04.449131+00', 'standby n3 reconnected', 'fc33e2c3-639c-47bf-bae6-2f4f2a2e9d56', 'child_node_reconnect', 'NOTICE', 5, NULL, '{"node_name": "n1", "standby_node": "3"}', '2027-01-03 10:47:04.459+00', 114, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'failover_paused', true, '2027-01-03 10:47:16.823659+00', 'admin (root) paused automatic failover until 2027-01-03T12:47:16Z: network maintenance', 'd15e5a97-477a-3ee1-8632-2a54ca1e2374', '', 'NOTICE', 5, '6eb23cd2-eb27-4727-ba65-b4c9b6d88a1c', '{"reason": "PAUSED"}', '2027-01-03 10:47:16.846+00', 123, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'failover_resumed', true, '2027-01-03 10:47:17.431565+00', 'admin (root) resumed automatic failover', 'a7cfce79-6586-3772-83b5-006ed120e0de', '', 'NOTICE', 5, 'b8171500-c58c-4ee9-8b03-e873dd9acfb7', '{"reason": "RESUMED"}', '2027-01-03 10:47:17.445+00', 126, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'cluster_detached', true, '2027-01-03 10:47:18.159533+00', 'admin (root) detached the cluster', '65ea9763-6752-37c1-b416-f95048cb2cbf', '', 'WARNING', 5, '39d04b13-8915-47df-9e05-96bfa6092d3c', '{"reason": "CLUSTER_DETACHED"}', '2027-01-03 10:47:18.166+00', 129, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 0, 'cluster_attached', true, '2027-01-03 10:47:21.604535+00', 'admin (root) attached the cluster', '8f604b2f-b8d5-31e0-be8b-e660474d7563', '', 'NOTICE', 5, '8f666782-b444-4d2c-9292-72b0118ebe24', '{"reason": "CLUSTER_ATTACHED"}', '2027-01-03 10:47:21.638+00', 132, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.events_before VALUES ('orders', 2, 'child_node_disconnect', true, '2027-01-03 10:48:15.237445+00', 'standby n3 disconnected', 'd24d9a42-f45c-4300-b9a3-1fb7146b458b', 'child_node_disconnect', 'WARNING', 6, NULL, '{"node_name": "n2", "standby_node": "3"}', '2027-01-03 10:48:15.243+00', 148, '{"team": "payments", "tier": "1"}');
INSERT INTO repmgr.history_begins VALUES ('samples', '-infinity');
INSERT INTO repmgr.history_begins VALUES ('lag_by_minute', '-infinity');
INSERT INTO repmgr.history_begins VALUES ('rollups', '-infinity');
INSERT INTO repmgr.lag_by_minute_20270103 VALUES ('orders', 3, '2027-01-03 10:46:00+00', 2, 116, '2027-01-03 10:46:59.582+00', '0/402A390', '0/402A390', 0, 16778000, 723249, 0, 0, 1680, 43, 0);
INSERT INTO repmgr.lag_by_minute_20270103 VALUES ('orders', 2, '2027-01-03 10:46:00+00', 1, 87, '2027-01-03 10:46:55.566+00', '0/4028CE8', '0/4028E10', 0, 840, 87, 0, 0, 456, 5, 0);
INSERT INTO repmgr.lag_by_minute_20270103 VALUES ('orders', 1, '2027-01-03 10:46:00+00', 2, 36, '2027-01-03 10:46:59.949+00', '0/402A390', '0/402A390', 0, 5448, 1039, 0, 0, 0, 0, 0);
INSERT INTO repmgr.lag_by_minute_20270103 VALUES ('orders', 2, '2027-01-03 10:47:00+00', 1, 60, '2027-01-03 10:47:39.739+00', '0/402A680', '0/402A680', 0, 400, 27, 0, 0, 0, 0, 0);
INSERT INTO repmgr.lag_by_minute_20270103 VALUES ('orders', 1, '2027-01-03 10:47:00+00', 2, 30, '2027-01-03 10:47:34.554+00', '0/402A848', '0/402B4A0', 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO repmgr.lag_by_minute_20270103 VALUES ('orders', 3, '2027-01-03 10:47:00+00', 2, 89, '2027-01-03 10:47:59.582+00', '0/402A848', '0/402A848', 0, 400, 12, 0, 0, 0, 0, 0);
INSERT INTO repmgr.newest_samples VALUES ('orders', 1, 2, '2027-01-03 10:47:39.739+00', '2027-01-03 10:47:39.739+00', '0/402A680', '0/402A680', 0, 0);
INSERT INTO repmgr.newest_samples VALUES ('orders', 2, 1, '2027-01-03 10:48:28.593+00', '2027-01-03 10:48:28.593+00', '0/6000000', '0/6000000', 0, 0);
INSERT INTO repmgr.newest_samples VALUES ('orders', 2, 3, '2027-01-03 10:48:28.585+00', '2027-01-03 10:48:28.585+00', '0/6000000', '0/6000000', 0, 0);
INSERT INTO repmgr.nodes VALUES ('orders', 1, 2, true, 'n1', 'standby', 'default', 100, 'host=127.0.0.1 port=27101 user=pgbaton dbname=postgres', 'pgbaton', NULL, '');
INSERT INTO repmgr.nodes VALUES ('orders', 3, 2, true, 'n3', 'standby', 'default', 100, 'host=127.0.0.1 port=27103 user=pgbaton dbname=postgres', 'pgbaton', NULL, '');
INSERT INTO repmgr.nodes VALUES ('orders', 2, NULL, true, 'n2', 'primary', 'default', 100, 'host=127.0.0.1 port=27102 user=pgbaton dbname=postgres', 'pgbaton', NULL, '');
INSERT INTO repmgr.pgbaton_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"repmgr"', NULL, 'pgbaton', '2027-01-03 10:46:04.982522', 0, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (1, '1', 'repmgr tables', 'SQL', 'db/history/V1__repmgr_tables.sql', -1567334284, 'pgbaton', '2027-01-03 10:46:05.036719', 78, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (2, '2', 'events in the order of the log', 'SQL', 'db/history/V2__events_in_the_order_of_the_log.sql', 1787296629, 'pgbaton', '2027-01-03 10:46:05.190679', 66, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (3, '3', 'audit', 'SQL', 'db/history/V3__audit.sql', 1951134349, 'pgbaton', '2027-01-03 10:46:05.29416', 36, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (4, '30', 'findings', 'SQL', 'db/history/V30__findings.sql', 180212912, 'pgbaton', '2027-01-03 10:46:05.436717', 30, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (5, '31', 'labels', 'SQL', 'db/history/V31__labels.sql', -1493592371, 'pgbaton', '2027-01-03 10:46:05.552322', 10, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (6, '32', 'partitions and rollups', 'SQL', 'db/history/V32__partitions_and_rollups.sql', 1781678828, 'pgbaton', '2027-01-03 10:46:05.576701', 196, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (7, '33', 'server samples', 'SQL', 'db/history/V33__server_samples.sql', 1239653370, 'pgbaton', '2027-01-03 10:46:05.838677', 85, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (8, '34', 'rollups when quiet', 'SQL', 'db/history/V34__rollups_when_quiet.sql', -1458411815, 'pgbaton', '2027-01-03 10:46:05.964666', 23, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (9, '35', 'topic logs', 'SQL', 'db/history/V35__topic_logs.sql', -8975326, 'pgbaton', '2027-01-03 10:46:06.013096', 17, true);
INSERT INTO repmgr.pgbaton_schema_history VALUES (10, '36', 'users views and grants', 'SQL', 'db/history/V36__users_views_and_grants.sql', 1989185679, 'pgbaton', '2027-01-03 10:46:06.054082', 117, true);
INSERT INTO repmgr.positions VALUES ('pgbaton.events', 3, 7);
INSERT INTO repmgr.positions VALUES ('pgbaton.events', 12, 199);
INSERT INTO repmgr.positions VALUES ('pgbaton.heartbeats', 12, 1114);
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:00.633973+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:01.63893+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:02.652299+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:03.662482+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:04.677076+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:05.689331+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:06.704797+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:07.720956+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:08.73475+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:09.749481+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:10.767355+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:00:00+00', '01:00:00', '2027-01-03 10:48:11.605608+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:11.783182+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:12.796814+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:13.8095+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:14.866042+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:15.620673+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:16.64498+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:17.169258+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:17.675397+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:18.203616+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:18.711521+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:18.966729+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:19.220377+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:19.738914+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:20.243363+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:20.781038+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:21.795768+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:22.810482+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:23.822825+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:24.850998+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:25.62068+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:26.641303+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:27.668431+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:48:00+00', '00:01:00', '2027-01-03 10:48:28.688417+00');
INSERT INTO repmgr.rollups_due VALUES ('2027-01-03 10:00:00+00', '01:00:00', '2027-01-03 10:47:11.53145+00');
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:00.863+00', NULL, '0/4000310', '0/3000000', 16778000, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:01.107+00', NULL, '0/4000310', '0/3000000', 16778000, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:01.448+00', '2027-01-03 10:46:01.448+00', '0/4000310', '0/3000000', 16778000, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:01.595+00', '2027-01-03 10:46:01.595+00', '0/4000310', '0/3000000', 16778000, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:01.658+00', NULL, '0/4000310', '0/4000000', 784, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:01.733+00', '2027-01-03 10:46:01.733+00', '0/4000310', '0/3000000', 16778000, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:01.78+00', NULL, '0/4000310', '0/4000000', 784, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:02.118+00', '2027-01-03 10:46:02.118+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:02.237+00', '2027-01-03 10:46:02.237+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:02.314+00', NULL, '0/4000348', '0/4000000', 840, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:02.353+00', '2027-01-03 10:46:02.353+00', '0/4000348', '0/4000000', 840, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:02.373+00', '2027-01-03 10:46:02.373+00', '0/4000348', '0/4000000', 840, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:02.512+00', '2027-01-03 10:46:02.512+00', '0/4000348', '0/4000000', 840, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:02.527+00', '2027-01-03 10:46:02.527+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:02.742+00', '2027-01-03 10:46:02.742+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:02.743+00', '2027-01-03 10:46:02.743+00', '0/4000348', '0/4000000', 840, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:02.766+00', '2027-01-03 10:46:02.766+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:02.853+00', '2027-01-03 10:46:02.853+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:02.853+00', '2027-01-03 10:46:02.853+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:03.243+00', '2027-01-03 10:46:03.243+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:03.583+00', '2027-01-03 10:46:03.583+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:04.244+00', '2027-01-03 10:46:04.244+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:04.585+00', '2027-01-03 10:46:04.585+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:05.243+00', '2027-01-03 10:46:05.243+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:05.582+00', '2027-01-03 10:46:05.582+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:06.241+00', '2027-01-03 10:46:06.241+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:06.588+00', '2027-01-03 10:46:06.588+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:07.241+00', '2027-01-03 10:46:07.241+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 3, '2027-01-03 10:46:07.585+00', '2027-01-03 10:46:07.585+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.samples_20270103_10 VALUES ('orders', 1, 2, '2027-01-03 10:46:08.247+00', '2027-01-03 10:46:08.247+00', '0/4000348', '0/4000348', 0, 0);
INSERT INTO repmgr.server_samples_20270103 VALUES ('orders', 1, '2027-01-03 10:45:00+00', 80261169152, 270553174016, 33717536);
INSERT INTO repmgr.server_samples_20270103 VALUES ('orders', 2, '2027-01-03 10:45:00+00', 80244293632, 270553174016, 33717992);
INSERT INTO repmgr.server_samples_20270103 VALUES ('orders', 3, '2027-01-03 10:45:00+00', 80244293632, 270553174016, 33717992);
INSERT INTO repmgr.topic_logs VALUES ('pgbaton.events', 'Xx4w4Tt-TOeBEkaBGLVQWw', 'pgbaton.events', '2027-01-03 10:46:08.473486+00');
INSERT INTO repmgr.topic_logs VALUES ('pgbaton.heartbeats', 'RblEhFJeS-um58WsTk2xMA', 'pgbaton.heartbeats', '2027-01-03 10:46:08.477202+00');
SELECT pg_catalog.setval('repmgr.events_position', 152, true);
SELECT pg_catalog.setval('repmgr.unsent_events_position_seq', 1, false);
ALTER TABLE ONLY repmgr.audit
    ADD CONSTRAINT audit_event_id_key UNIQUE (event_id);
ALTER TABLE ONLY repmgr.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY repmgr.findings
    ADD CONSTRAINT findings_pkey PRIMARY KEY (finding_id);
ALTER TABLE ONLY repmgr.history_begins
    ADD CONSTRAINT history_begins_pkey PRIMARY KEY (relation);
ALTER TABLE ONLY repmgr.lag_by_hour
    ADD CONSTRAINT lag_by_hour_pkey PRIMARY KEY (cluster, standby_node_id, since);
ALTER TABLE ONLY repmgr.lag_by_hour_202701
    ADD CONSTRAINT lag_by_hour_202701_pkey PRIMARY KEY (cluster, standby_node_id, since);
ALTER TABLE ONLY repmgr.lag_by_hour_202702
    ADD CONSTRAINT lag_by_hour_202702_pkey PRIMARY KEY (cluster, standby_node_id, since);
ALTER TABLE ONLY repmgr.lag_by_minute
    ADD CONSTRAINT lag_by_minute_pkey PRIMARY KEY (cluster, standby_node_id, since);
ALTER TABLE ONLY repmgr.lag_by_minute_20270103
    ADD CONSTRAINT lag_by_minute_20270103_pkey PRIMARY KEY (cluster, standby_node_id, since);
ALTER TABLE ONLY repmgr.lag_by_minute_20270104
    ADD CONSTRAINT lag_by_minute_20270104_pkey PRIMARY KEY (cluster, standby_node_id, since);
ALTER TABLE ONLY repmgr.samples_before
    ADD CONSTRAINT monitoring_history_pkey PRIMARY KEY (cluster, standby_node_id, last_monitor_time);
ALTER TABLE ONLY repmgr.newest_samples
    ADD CONSTRAINT newest_samples_pkey PRIMARY KEY (cluster, standby_node_id);
ALTER TABLE ONLY repmgr.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (cluster, node_id);
ALTER TABLE ONLY repmgr.pgbaton_schema_history
    ADD CONSTRAINT pgbaton_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY repmgr.positions
    ADD CONSTRAINT positions_pkey PRIMARY KEY (topic, partition);
ALTER TABLE ONLY repmgr.server_samples
    ADD CONSTRAINT server_samples_pkey PRIMARY KEY (cluster, node_id, at);
ALTER TABLE ONLY repmgr.server_samples_20270103
    ADD CONSTRAINT server_samples_20270103_pkey PRIMARY KEY (cluster, node_id, at);
ALTER TABLE ONLY repmgr.server_samples_20270104
    ADD CONSTRAINT server_samples_20270104_pkey PRIMARY KEY (cluster, node_id, at);
ALTER TABLE ONLY repmgr.topic_logs
    ADD CONSTRAINT topic_logs_pkey PRIMARY KEY (topic, topic_id);
ALTER TABLE ONLY repmgr.topic_logs
    ADD CONSTRAINT topic_logs_position_key_key UNIQUE (position_key);
ALTER TABLE ONLY repmgr.unsent_events
    ADD CONSTRAINT unsent_events_event_id_key UNIQUE (event_id);
ALTER TABLE ONLY repmgr.unsent_events
    ADD CONSTRAINT unsent_events_pkey PRIMARY KEY ("position");
CREATE INDEX events_of_cluster ON ONLY repmgr.events USING btree (cluster, logged DESC, "position" DESC);
CREATE INDEX events_202702_cluster_logged_position_idx ON repmgr.events_202702 USING btree (cluster, logged DESC, "position" DESC);
CREATE UNIQUE INDEX events_id ON ONLY repmgr.events USING btree (event_id, logged);
CREATE UNIQUE INDEX events_202702_event_id_logged_idx ON repmgr.events_202702 USING btree (event_id, logged);
CREATE INDEX events_newest ON ONLY repmgr.events USING btree (logged DESC, "position" DESC);
CREATE INDEX events_202702_logged_position_idx ON repmgr.events_202702 USING btree (logged DESC, "position" DESC);
CREATE INDEX events_before_cluster_logged_position_idx ON repmgr.events_before USING btree (cluster, logged DESC, "position" DESC);
CREATE UNIQUE INDEX events_before_event_id_logged_idx ON repmgr.events_before USING btree (event_id, logged);
CREATE INDEX events_before_logged_position_idx ON repmgr.events_before USING btree (logged DESC, "position" DESC);
CREATE INDEX findings_of_cluster ON repmgr.findings USING btree (cluster, opened DESC);
CREATE UNIQUE INDEX findings_open ON repmgr.findings USING btree (cluster, finding, node_id, thing) WHERE (resolved IS NULL);
CREATE INDEX lag_by_minute_since ON ONLY repmgr.lag_by_minute USING brin (since) WITH (pages_per_range='32');
CREATE INDEX lag_by_minute_20270103_since_idx ON repmgr.lag_by_minute_20270103 USING brin (since) WITH (pages_per_range='32');
CREATE INDEX lag_by_minute_20270104_since_idx ON repmgr.lag_by_minute_20270104 USING brin (since) WITH (pages_per_range='32');
CREATE INDEX monitoring_history_time ON repmgr.samples_before USING brin (last_monitor_time) WITH (pages_per_range='32');
CREATE INDEX pgbaton_schema_history_s_idx ON repmgr.pgbaton_schema_history USING btree (success);
CREATE INDEX samples_20270103_10_cluster_last_monitor_time_idx ON repmgr.samples_20270103_10 USING btree (cluster, last_monitor_time);
CREATE INDEX samples_time ON ONLY repmgr.samples USING brin (last_monitor_time) WITH (pages_per_range='32');
CREATE INDEX samples_20270103_10_last_monitor_time_idx ON repmgr.samples_20270103_10 USING brin (last_monitor_time) WITH (pages_per_range='32');
CREATE INDEX samples_20270103_11_cluster_last_monitor_time_idx ON repmgr.samples_20270103_11 USING btree (cluster, last_monitor_time);
CREATE INDEX samples_20270103_11_last_monitor_time_idx ON repmgr.samples_20270103_11 USING brin (last_monitor_time) WITH (pages_per_range='32');
ALTER INDEX repmgr.events_of_cluster ATTACH PARTITION repmgr.events_202702_cluster_logged_position_idx;
ALTER INDEX repmgr.events_id ATTACH PARTITION repmgr.events_202702_event_id_logged_idx;
ALTER INDEX repmgr.events_newest ATTACH PARTITION repmgr.events_202702_logged_position_idx;
ALTER INDEX repmgr.events_of_cluster ATTACH PARTITION repmgr.events_before_cluster_logged_position_idx;
ALTER INDEX repmgr.events_id ATTACH PARTITION repmgr.events_before_event_id_logged_idx;
ALTER INDEX repmgr.events_newest ATTACH PARTITION repmgr.events_before_logged_position_idx;
ALTER INDEX repmgr.lag_by_hour_pkey ATTACH PARTITION repmgr.lag_by_hour_202701_pkey;
ALTER INDEX repmgr.lag_by_hour_pkey ATTACH PARTITION repmgr.lag_by_hour_202702_pkey;
ALTER INDEX repmgr.lag_by_minute_pkey ATTACH PARTITION repmgr.lag_by_minute_20270103_pkey;
ALTER INDEX repmgr.lag_by_minute_since ATTACH PARTITION repmgr.lag_by_minute_20270103_since_idx;
ALTER INDEX repmgr.lag_by_minute_pkey ATTACH PARTITION repmgr.lag_by_minute_20270104_pkey;
ALTER INDEX repmgr.lag_by_minute_since ATTACH PARTITION repmgr.lag_by_minute_20270104_since_idx;
ALTER INDEX repmgr.samples_time ATTACH PARTITION repmgr.samples_20270103_10_last_monitor_time_idx;
ALTER INDEX repmgr.samples_time ATTACH PARTITION repmgr.samples_20270103_11_last_monitor_time_idx;
ALTER INDEX repmgr.server_samples_pkey ATTACH PARTITION repmgr.server_samples_20270103_pkey;
ALTER INDEX repmgr.server_samples_pkey ATTACH PARTITION repmgr.server_samples_20270104_pkey;
CREATE TRIGGER audit_append BEFORE INSERT ON repmgr.audit FOR EACH ROW EXECUTE FUNCTION repmgr.audit_append();
CREATE TRIGGER audit_stays BEFORE DELETE OR UPDATE OR TRUNCATE ON repmgr.audit FOR EACH STATEMENT EXECUTE FUNCTION repmgr.audit_stays();
