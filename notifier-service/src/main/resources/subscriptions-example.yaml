# Routes events to receivers. The notifier loads this file at startup and reloads it when it changes. If the new
# version is invalid, the notifier logs an error and keeps the previous configuration.
#
# Do not put secrets in this file. Reference an environment variable with ${env:NAME}, or specify a file. Paths are
# relative to this file.

# The SMTP server. Required if any subscription has an `email` receiver.
smtp:
  host: mail.example.com
  port: 587                     # default: 587; 465 with tls: implicit; 25 with tls: disabled
  tls: required                 # required (STARTTLS is mandatory) | optional | disabled | implicit
  user: pgbaton                 # omit user and password if the server needs no authentication
  password: ${env:PGBATON_SMTP_PASSWORD}      # or  password-file: smtp.password
  from: pgbaton <pgbaton@example.com>
  # trust-file: mail-ca.pem     # CA certificate (PEM), if the JVM does not trust the server's certificate

# Base URL of the web UI, used for links in messages.
# page: https://pgbaton.example.com

# In these clusters, acknowledging a lost-primary incident also acknowledges the failover, so that the next
# failover does not have to wait.
# acknowledge-failovers: "orders-*"

# Cluster labels, for use in `match: {labels: {team: payments}}`.
# clusters:
#   "orders-*": {team: payments}

subscriptions:
  # The on-call DBA: all problems in all clusters.
  - name: on-call
    match:
      severity: WARNING         # minimum severity: INFO | NOTICE | WARNING | ERROR | CRITICAL (default INFO)
    to:
      - email: dba-on-call@example.com

  # The team that owns the orders database: failovers and switchovers only, by email and webhook.
  - name: orders-team
    match:
      clusters: [orders, "orders-*"]          # * matches any text, ? one character (default "*")
      events: ["failover_*", standby_switchover, promote_error]     # same wildcards (default "*")
    to:
      - email: orders-team@example.com
      # Posts a CloudEvent with a Standard Webhooks signature (standardwebhooks.com). A secret is whsec_ followed by
      # 24 to 64 bytes in base64:  echo "whsec_$(openssl rand -base64 32)"
      - webhook: https://orders.example.com/hooks/pgbaton
        name: orders-hook       # name in the delivery log; required if the URL is a reference
        secret: ${env:PGBATON_ORDERS_SECRET}  # for rotation, use a list or secret-file (one per line)
        allow-private: false    # set to true to allow private and loopback addresses

  # More examples. See docs/monitoring/notifications.md for all receiver types and their keys.
  # - name: payments-by-day
  #   match: {labels: {team: payments}, severity: WARNING}
  #   when: {days: mon-fri, hours: "08:00-18:00", zone: Europe/Berlin}
  #   to:
  #     - slack: ${env:PGBATON_SLACK_URL}
  #     - alertmanager: ["http://alertmanager-1:9093", "http://alertmanager-2:9093"]
  # - name: on-call
  #   match: {severity: ERROR}
  #   to: {pagerduty: "${env:PGBATON_PAGERDUTY_KEY}"}
  #   escalate: {after: 15m, to: {email: head-of-operations@example.com}}
  #   fallback: {after: 3, to: {email: dba-on-call@example.com}}      # if deliveries to PagerDuty fail
  # - name: what-happened-yesterday
  #   digest: 1d
  #   to: {email: dba@example.com}
