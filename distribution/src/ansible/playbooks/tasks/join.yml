---
# The token goes through standard input, because other users can see arguments.
- name: Create a token
  ansible.builtin.command:
    argv: "{{ ['pgbaton', '--quiet'] + pgbaton_token_command }}"
  delegate_to: "{{ groups.pgbaton_ca[0] }}"
  throttle: 4
  changed_when: true
  failed_when: false
  no_log: true
  register: pgbaton_token

- name: Report a failure to create the token
  ansible.builtin.fail:
    msg: "{{ pgbaton_token.stderr }}"
  when: pgbaton_token.rc != 0

- name: Join
  ansible.builtin.command:
    argv: "{{ ['pgbaton'] + pgbaton_join_command + ['@/dev/stdin', '--host', pgbaton_name] }}"
    stdin: "{{ pgbaton_token.stdout }}"
  changed_when: true
  failed_when: false
  no_log: true
  register: pgbaton_join

- name: Report a failure to join
  ansible.builtin.fail:
    msg: "{{ pgbaton_join.stderr }}"
  when: pgbaton_join.rc != 0
