# Sends events of severity WARNING or higher to the test mail server (http://localhost:8025) and the webhook echo
# server (docker compose logs webhook). Promotions, switchovers and rejoins are sent by mail.
smtp:
  host: mail
  port: 1025
  tls: disabled
  from: pgbaton <pgbaton@example.com>

subscriptions:
  - name: on-call
    match:
      severity: WARNING
    to:
      - email: dba-on-call@example.com
      - webhook: http://webhook:8080/hooks/pgbaton
        name: echo
        secret: ${env:PGBATON_WEBHOOK_SECRET}
        allow-private: true
  - name: changes
    match:
      events: [standby_promote, standby_switchover, node_rejoin]
    to:
      - email: team@example.com
