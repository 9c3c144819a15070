# A pgbaton fleet in containers: two clusters (orders with two standbys, billing with one), Kafka, the history
# database, the services, a test mail server and a webhook echo server.
#
#   docker/make-secrets.sh
#   docker compose up -d --build
#   docker compose exec failover pgbaton cluster show
#   docker compose kill orders-1            triggers a failover; watch the web UI and the mail
#   docker compose exec failover pgbaton token link --page https://localhost:8742      prints a login link
#
# Web UI: https://localhost:8742, mail: http://localhost:8025, webhooks: docker compose logs webhook
#
# Third-party images are referenced by tag, and tags can change. To pin an image, replace its name with the digest
# that this command prints:
#   docker image inspect -f '{{index .RepoDigests 0}}' postgres:17
#
# The `credentials` service creates a certificate and keys for each component in a separate volume. Components use
# them to authenticate each other.
name: pgbaton

x-service: &service
  image: pgbaton-service
  restart: unless-stopped
  init: true
  depends_on:
    kafka:
      condition: service_healthy
    rights:
      condition: service_completed_successfully

# Administrator credentials, for containers that mount the CA directory.
x-operator: &operator
  PGBATON_SECURITY: /security
  PGBATON_CREDENTIALS: /security/person-admin
  PGBATON_TOKEN_FILE: /security/admin.token
  PGBATON_FAILOVER_URL: https://failover:8741
  PGBATON_MONITOR_URL: https://monitor:8742

x-agent: &agent
  image: pgbaton-agent
  restart: unless-stopped
  # The agent is not an init process, so the container needs one to reap orphaned PostgreSQL processes.
  init: true
  # The primary switches over before it stops.
  stop_grace_period: 150s
  secrets:
    - postgres_password
  depends_on:
    kafka:
      condition: service_healthy
    rights:
      condition: service_completed_successfully
  healthcheck:
    test: ["CMD", "curl", "-fsS", "--cacert", "/credentials/fleet.crt", "https://localhost:8008/liveness"]
    interval: 5s
    timeout: 3s
    start_period: 20s

services:
  # Creates the certificates and keys, then exits.
  credentials:
    image: pgbaton-service
    command: ["credentials.sh"]
    restart: "no"
    user: root
    volumes:
      - security:/security
      - kafka-credentials:/security/kafka
      - history-credentials:/security/history
      - monitor-credentials:/security/monitor
      - notifier-credentials:/security/notifier
      - orders-1-credentials:/security/orders-1
      - orders-2-credentials:/security/orders-2
      - orders-3-credentials:/security/orders-3
      - billing-1-credentials:/security/billing-1
      - billing-2-credentials:/security/billing-2

  # Applies the Kafka ACLs, then exits.
  rights:
    image: pgbaton-service
    command: ["pgbaton", "security", "kafka", "--apply", "--bus", "kafka:9092"]
    restart: "no"
    environment: *operator
    volumes:
      - security:/security
    depends_on:
      kafka:
        condition: service_healthy

  kafka:
    image: apache/kafka:4.4.0
    restart: unless-stopped
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: CLIENT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: CLIENT://kafka:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SSL,CONTROLLER:SSL
      KAFKA_INTER_BROKER_LISTENER_NAME: CLIENT
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      # Kafka's internal topics need these settings on a single broker. Use three brokers in production.
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      # Require a client certificate from the fleet's CA. `pgbaton security kafka` prints these settings.
      KAFKA_SSL_CLIENT_AUTH: required
      KAFKA_SSL_KEYSTORE_TYPE: PEM
      KAFKA_SSL_KEYSTORE_LOCATION: /credentials/keystore.pem
      KAFKA_SSL_TRUSTSTORE_TYPE: PEM
      KAFKA_SSL_TRUSTSTORE_LOCATION: /credentials/fleet.crt
      # The rules avoid backslashes, which would be lost when the image writes the broker's configuration file.
      KAFKA_SSL_PRINCIPAL_MAPPING_RULES: "RULE:^CN=(agent|server)[.].*$$/$$1/,RULE:^CN=([^,]+).*$$/$$1/,DEFAULT"
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "false"
      KAFKA_SUPER_USERS: User:server;User:admin
    volumes:
      - kafka:/var/lib/kafka/data
      - kafka-credentials:/credentials
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/localhost/9092"]
      interval: 2s
      timeout: 3s
      retries: 60

  history:
    image: postgres:17
    restart: unless-stopped
    command: ["postgres", "-c", "ssl=on", "-c", "ssl_cert_file=/credentials/tls.crt", "-c", "ssl_key_file=/credentials/tls.key"]
    depends_on:
      credentials:
        condition: service_completed_successfully
    environment:
      POSTGRES_USER: pgbaton
      POSTGRES_DB: pgbaton
      POSTGRES_PASSWORD_FILE: /run/secrets/history_password
    secrets:
      - history_password
    volumes:
      - history:/var/lib/postgresql/data
      - history-credentials:/credentials
    healthcheck:
      test: ["CMD", "pg_isready", "-q", "-U", "pgbaton", "-d", "pgbaton"]
      interval: 5s
      timeout: 3s
      retries: 12

  failover:
    <<: *service
    build:
      context: .
      dockerfile: docker/Dockerfile
      target: service
      args:
        PROGRAMS: ${PGBATON_PROGRAMS:-source}
    command: ["failover"]
    environment: *operator
    volumes:
      - ./docker/config:/etc/pgbaton:ro
      - security:/security
    ports:
      - "127.0.0.1:${FAILOVER_PORT:-8741}:8741"
    healthcheck:
      test: ["CMD", "curl", "-fsS", "--cacert", "/security/failover-failover/fleet.crt", "https://localhost:8741/q/health/ready"]
      interval: 5s
      timeout: 3s
      start_period: 30s

  monitor:
    <<: *service
    command: ["monitor"]
    environment:
      QUARKUS_DATASOURCE_PASSWORD_FILE: /run/secrets/history_password
    secrets:
      - history_password
    volumes:
      - ./docker/config:/etc/pgbaton:ro
      - monitor-credentials:/credentials
    ports:
      - "127.0.0.1:${MONITOR_PORT:-8742}:8742"
    healthcheck:
      test: ["CMD", "curl", "-fsS", "--cacert", "/credentials/fleet.crt", "https://localhost:8742/q/health/live"]
      interval: 5s
      timeout: 3s
      start_period: 30s

  notifier:
    <<: *service
    command: ["notifier"]
    # The delivery log identifies this instance by its host name, which must not change across restarts.
    hostname: notifier
    environment:
      QUARKUS_DATASOURCE_PASSWORD_FILE: /run/secrets/history_password
      PGBATON_WEBHOOK_SECRET_FILE: /run/secrets/webhook_secret
    secrets:
      - history_password
      - webhook_secret
    volumes:
      - ./docker/config:/etc/pgbaton:ro
      - notifier-credentials:/credentials
    ports:
      - "127.0.0.1:${NOTIFIER_PORT:-8743}:8743"
    healthcheck:
      test: ["CMD", "curl", "-fsS", "--cacert", "/credentials/fleet.crt", "https://localhost:8743/q/health/live"]
      interval: 5s
      timeout: 3s
      start_period: 30s

  orders-1:
    <<: *agent
    build:
      context: .
      dockerfile: docker/Dockerfile
      target: agent
      args:
        PROGRAMS: ${PGBATON_PROGRAMS:-source}
    hostname: orders-1
    environment: {PGBATON_CLUSTER: orders, PGBATON_NODE_ID: 1, PGBATON_NODE_NAME: orders-1, PGBATON_BUS: "kafka:9092", PGBATON_INITDB: "yes"}
    volumes:
      - orders-1:/var/lib/postgresql
      - orders-1-credentials:/credentials

  orders-2:
    <<: *agent
    hostname: orders-2
    environment: {PGBATON_CLUSTER: orders, PGBATON_NODE_ID: 2, PGBATON_NODE_NAME: orders-2, PGBATON_BUS: "kafka:9092"}
    volumes:
      - orders-2:/var/lib/postgresql
      - orders-2-credentials:/credentials

  orders-3:
    <<: *agent
    hostname: orders-3
    environment: {PGBATON_CLUSTER: orders, PGBATON_NODE_ID: 3, PGBATON_NODE_NAME: orders-3, PGBATON_BUS: "kafka:9092"}
    volumes:
      - orders-3:/var/lib/postgresql
      - orders-3-credentials:/credentials

  billing-1:
    <<: *agent
    hostname: billing-1
    environment: {PGBATON_CLUSTER: billing, PGBATON_NODE_ID: 1, PGBATON_NODE_NAME: billing-1, PGBATON_BUS: "kafka:9092", PGBATON_INITDB: "yes"}
    volumes:
      - billing-1:/var/lib/postgresql
      - billing-1-credentials:/credentials

  billing-2:
    <<: *agent
    hostname: billing-2
    environment: {PGBATON_CLUSTER: billing, PGBATON_NODE_ID: 2, PGBATON_NODE_NAME: billing-2, PGBATON_BUS: "kafka:9092"}
    volumes:
      - billing-2:/var/lib/postgresql
      - billing-2-credentials:/credentials

  # Registers the primaries and clones the standbys, then exits.
  init:
    <<: *service
    command: ["init.sh"]
    restart: "no"
    environment: *operator
    volumes:
      - security:/security
    # init.sh retries until the services respond.
    depends_on: [failover, monitor]

  # Makes `docker compose up -d` wait until `init` has created the clusters.
  ready:
    image: pgbaton-service
    command: ["true"]
    restart: "no"
    depends_on:
      init:
        condition: service_completed_successfully

  mail:
    image: axllent/mailpit:v1.27
    restart: unless-stopped
    ports:
      - "127.0.0.1:${MAIL_PORT:-8025}:8025"

  webhook:
    image: mendhak/http-https-echo:37
    restart: unless-stopped
    environment:
      HTTP_PORT: 8080

secrets:
  postgres_password:
    file: ./docker/secrets/postgres_password
  history_password:
    file: ./docker/secrets/history_password
  webhook_secret:
    file: ./docker/secrets/webhook_secret

volumes:
  kafka:
  history:
  orders-1:
  orders-2:
  orders-3:
  billing-1:
  billing-2:
  security:
  kafka-credentials:
  history-credentials:
  monitor-credentials:
  notifier-credentials:
  orders-1-credentials:
  orders-2-credentials:
  orders-3-credentials:
  billing-1-credentials:
  billing-2-credentials:
