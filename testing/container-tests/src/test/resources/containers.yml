# Overrides docker-compose.yml for the tests. When all containers share two cores, an agent may need seconds to send
# a heartbeat.
x-long-lease: &long-lease
  environment: {PGBATON_SETTINGS: "lease='10s'"}

services:
  failover:
    environment: {PGBATON_FAILOVER_LEASE: 10s}
  orders-1: *long-lease
  orders-2: *long-lease
  orders-3: *long-lease
  billing-1: *long-lease
  billing-2: *long-lease
