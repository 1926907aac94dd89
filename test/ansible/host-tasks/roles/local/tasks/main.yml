- pause: { prompt: "Is the backup done?" }
- include_vars: "{{ lookup('first_found', choices) }}"
  vars:
    choices: { files: [special.yml, fallback.yml], paths: ["{{ playbook_dir }}/settings"] }
- stat: { path: "{{ item }}" }
  loop: ["{{ snippet_path }}", missing]
  delegate_to: localhost
  register: places
- local_action: { module: find, paths: "{{ snippet_path }}", patterns: "*.conf.j2", recurse: true }
  when: places.results[0].stat.isdir
  register: snippets
- template: { src: "{{ item }}", dest: "{{ dir }}/{{ item | basename }}", mode: "0644" }
  loop: "{{ snippets.files | map(attribute='path') | sort }}"
- template: { src: "{{ own_template }}", dest: "{{ dir }}/own", mode: "0644" }
- copy:
    content: "{{ lookup('file', item) }}, {{ optional_key or 'none' }}, {{ places.results[1].stat.exists }}"
    dest: "{{ dir }}/{{ item | basename }}"
    mode: "0644"
  with_fileglob: keys/*.pub
- template: { src: plan-filters.j2, dest: "{{ dir }}/plan-filters", mode: "0644" }
- template: { src: host-filters.j2, dest: "{{ dir }}/host-filters", mode: "0644" }
- copy: { src: logo.bin, dest: "{{ dir }}/", mode: "0644" }
- copy: { src: logo.bin, dest: "{{ dir }}/hidden.bin", mode: "0644" }
  no_log: true
- copy: { src: tree, dest: "{{ dir }}", mode: "0640", group: daemon, directory_mode: "0750" }
  register: tree
  no_log: true
- copy: { src: tree/, dest: "{{ dir }}/contents", mode: "0644" }
  when: tree.dest == dir ~ '/' and tree is changed
