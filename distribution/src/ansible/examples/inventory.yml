---
all:
  vars:
    pgbaton_repository: https://packages.example.org/pgbaton
    pgbaton_repository_key: "{{ inventory_dir }}/pgbaton-release.asc"
  children:
    # List three hosts for production.
    pgbaton_control:
      hosts:
        control.example.org:
    # The first host of each cluster becomes its primary.
    pgbaton_nodes:
      hosts:
        db1.example.org:
          pgbaton_cluster: orders
          pgbaton_location: zone-a
        db2.example.org:
          pgbaton_cluster: orders
          pgbaton_location: zone-b
        control.example.org:
          pgbaton_cluster: orders
          pgbaton_location: zone-c
          pgbaton_witness: true
