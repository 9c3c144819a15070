---
- name: Check the health before the upgrade
  ansible.builtin.import_tasks: healthy.yml

- name: Upgrade the packages
  ansible.builtin.import_tasks: packages.yml
  vars:
    pgbaton_package_state: latest

- name: Stop if an agent was not reloaded
  ansible.builtin.fail:
    msg: An agent still runs the previous version. Run pgbaton doctor on this host.
  when: "'still runs the previous version' in pgbaton_packages | string"

- name: Check the health after the upgrade
  ansible.builtin.import_tasks: healthy.yml
