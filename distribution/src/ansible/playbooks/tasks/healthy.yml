---
- name: Wait until the clusters are healthy
  ansible.builtin.command: pgbaton cluster show {{ '--all' if 'pgbaton_control' in group_names else pgbaton_cluster | quote }}
  delegate_to: "{{ inventory_hostname if 'pgbaton_control' in group_names else groups.pgbaton_control[0] }}"
  changed_when: false
  register: pgbaton_health
  until: pgbaton_health.rc == 0
  retries: 60
  delay: 3
