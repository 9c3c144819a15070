---
- name: Add the repository
  when: pgbaton_repository is defined
  block:
    - name: Install the signing key
      ansible.builtin.copy:
        src: "{{ pgbaton_repository_key }}"
        dest: /usr/share/keyrings/
        mode: "0644"
      register: pgbaton_key

    - name: Add the apt repository
      ansible.builtin.copy:
        content: "deb [signed-by={{ pgbaton_key.dest }}] {{ pgbaton_repository }} ./\n"
        dest: /etc/apt/sources.list.d/pgbaton.list
        mode: "0644"
      when: ansible_facts.os_family == 'Debian'

    # The signed metadata has the checksum of each package.
    - name: Add the dnf repository
      ansible.builtin.yum_repository:
        name: pgbaton
        description: pgbaton
        baseurl: "{{ pgbaton_repository }}"
        gpgkey: "file://{{ pgbaton_key.dest }}"
        gpgcheck: false
        repo_gpgcheck: true
      when: ansible_facts.os_family == 'RedHat'

- name: Install the packages
  ansible.builtin.package:
    name: "{{ ['pgbaton', 'pgbaton-server'] if 'pgbaton_control' in group_names else ['pgbaton'] }}"
    state: "{{ pgbaton_package_state | default('present') }}"
    update_cache: true
  register: pgbaton_packages
