---
- name: Install the packages
  hosts: pgbaton_control:pgbaton_nodes
  become: true
  tasks:
    - name: Install the packages
      ansible.builtin.import_tasks: tasks/packages.yml

    - name: Choose the name at which other hosts reach this one
      ansible.builtin.set_fact:
        pgbaton_name: "{{ pgbaton_host | default(inventory_hostname) | lower }}"

- name: Create the fleet
  hosts: pgbaton_control
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check whether the host is set up
      ansible.builtin.command: pgbaton control show --terse --quiet
      changed_when: false
      failed_when: false
      register: pgbaton_members

    # A host that was not asked could belong to an existing fleet.
    - name: Find the CA host
      ansible.builtin.set_fact:
        pgbaton_ca_names: >-
          {{ groups.pgbaton_control | map('extract', hostvars, ['pgbaton_members', 'stdout'])
          | map('mandatory', 'Every control host must be reachable and included in the run')
          | map('regex_findall', '([^ ]+) [(]CA host') | flatten }}

    - name: Set up the first control host
      ansible.builtin.command:
        argv: "{{ ['pgbaton', 'init', '--host', pgbaton_name] + pgbaton_init_options | default([]) }}"
      when: not pgbaton_ca_names and inventory_hostname == groups.pgbaton_control[0]
      changed_when: true
      failed_when: false
      no_log: true
      register: pgbaton_init

    - name: Report a failure of the setup
      ansible.builtin.fail:
        msg: "{{ pgbaton_init.stderr }}"
      when: pgbaton_init.rc | default(0) != 0

    - name: Remember the CA host
      ansible.builtin.group_by:
        key: pgbaton_ca
      when: pgbaton_init is not skipped or pgbaton_name in pgbaton_ca_names[:1]
      changed_when: false

- name: Add the other control hosts
  hosts: pgbaton_control
  become: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Add the control host
      ansible.builtin.include_tasks: tasks/join.yml
      vars:
        pgbaton_token_command: [control, invite]
        pgbaton_join_command: [init, --join]
      when: "'pgbaton_ca' not in group_names and not pgbaton_members.stdout"

    - name: Finish an interrupted change of Kafka's replicas
      ansible.builtin.command: pgbaton control sync --kafka
      when: pgbaton_members.rc == 25 and pgbaton_members.stdout_lines | length > 2
      changed_when: true

- name: Add the nodes
  hosts: pgbaton_nodes
  become: true
  gather_facts: false
  vars:
    pgbaton_is_witness: "{{ pgbaton_witness | default(false) | bool }}"
    pgbaton_first: >-
      {{ groups.pgbaton_nodes | map('extract', hostvars) | selectattr('pgbaton_cluster', 'eq', pgbaton_cluster)
      | map(attribute='inventory_hostname') | first }}
    pgbaton_token_command: [token, join, --nodes=1, "--cluster={{ pgbaton_cluster }}", "--hosts={{ pgbaton_name }}"]
    pgbaton_join_command: >-
      {{ ['join', '--cluster', pgbaton_cluster, '--location', pgbaton_location | default('default')]
      + (['--witness'] if pgbaton_is_witness else []) + pgbaton_join_options | default([]) }}
  tasks:
    - name: Check whether the host has joined
      ansible.builtin.command: >-
        grep -qs verify /etc/pgbaton/setup/{{ 'witness-' ~ pgbaton_cluster if pgbaton_is_witness else 'join' }}-steps.json
      changed_when: false
      failed_when: false
      register: pgbaton_joined

    - name: Add the first host of each cluster
      ansible.builtin.include_tasks: tasks/join.yml
      when: pgbaton_joined.rc != 0 and inventory_hostname == pgbaton_first

    # Otherwise an empty standby would become the primary.
    - name: Require the first host
      ansible.builtin.fail:
        msg: "{{ pgbaton_first }} has failed or is not included in the run"
      when: pgbaton_joined.rc != 0 and pgbaton_first not in ansible_play_hosts

    - name: Add the standbys and witnesses
      ansible.builtin.include_tasks: tasks/join.yml
      when: pgbaton_joined.rc != 0 and inventory_hostname != pgbaton_first
