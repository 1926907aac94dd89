snippet_path: snippets
own_template: "{{ playbook_dir }}/snippets/own.j2"
optional_key: "{{ lookup('file', 'keys/bob.pub', errors='ignore') }}"
rolecall_confirmed: [is-the-backup-done]
