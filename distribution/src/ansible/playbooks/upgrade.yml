---
- name: Upgrade the control hosts
  hosts: pgbaton_control
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Upgrade the host
      ansible.builtin.import_tasks: tasks/upgrade.yml

    - name: Check whether Kafka runs replaced files
      ansible.builtin.shell: grep -qs '/opt/pgbaton/.*(deleted)' "/proc/$(systemctl show -p MainPID --value pgbaton-kafka)/maps"
      changed_when: false
      failed_when: false
      register: pgbaton_replaced

    - name: Wait until the fleet tolerates the loss of a control host
      ansible.builtin.command: pgbaton control show
      when: groups.pgbaton_control | length > 2
      changed_when: false
      register: pgbaton_redundancy
      until: pgbaton_redundancy.rc == 0
      retries: 60
      delay: 3

    - name: Restart Kafka
      ansible.builtin.systemd:
        name: pgbaton-kafka
        state: restarted
      when: pgbaton_replaced.rc == 0

    - name: Wait until Kafka responds
      ansible.builtin.wait_for:
        port: 8745
      when: pgbaton_replaced.rc == 0

- name: Find the primaries
  hosts: pgbaton_nodes:!pgbaton_control
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # The result only decides the order.
    - name: Query the local agent
      ansible.builtin.uri:
        url: https://127.0.0.1:8008/primary
        validate_certs: false
        use_proxy: false
      failed_when: false
      register: pgbaton_role

    - name: Group the hosts by role
      ansible.builtin.group_by:
        key: "{{ 'pgbaton_primaries' if pgbaton_role.status == 200 else 'pgbaton_standbys' }}"
      changed_when: false

- name: Upgrade the standbys, and then the primaries
  hosts: pgbaton_standbys:pgbaton_primaries
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Upgrade the host
      ansible.builtin.import_tasks: tasks/upgrade.yml
