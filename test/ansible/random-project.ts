type Entry = Record<string, unknown>;

const ROLES = 4;
const TOPICS = ['restart', 'reload', 'anything'];

/** Generates a project that combines keywords, variables and handlers at every level. Its names start with `p<seed>`. */
export class RandomProject {
  readonly name: string;
  /** The contents of its YAML files, by path. */
  readonly files: Record<string, unknown> = {};
  /** Not in alphabetical order, because the order of the inventory matters. */
  readonly hosts: readonly string[];
  /** A host outside the play. */
  readonly delegate: string;
  /** The variables that every level may set, and that every task prints. The import matches names across projects. */
  readonly #names: readonly string[];
  /** The variables that tasks register, and a fact that they derive from them. */
  readonly #results: readonly string[];
  #state: number;
  #count = 0;

  constructor(seed: number) {
    this.name = `p${seed}`;
    this.#state = Math.imul(seed, 0x9e3779b1);
    this.hosts = [`${this.name}-y.example.test`, `${this.name}-x.example.test`];
    this.delegate = `${this.name}-z.example.test`;
    this.#names = ['a', 'b', 'c'].map((name) => `${this.name}_${name}`);
    this.#results = ['x', 'y'].map((name) => `${this.name}_${name}`);
    for (let role = 0; role < ROLES; role++) this.#role(role);
    this.files[`group_vars/${this.name}.yml`] = this.#variables('group');
    this.files[`host_vars/${this.hosts[1]}.yml`] = { ...this.#variables('host'), flag: 'no' };
    this.files[`vars/${this.name}.yml`] = { unused: 1, ...this.#variables('file') };
    this.files[`${this.name}.yml`] = [this.#play(), ...this.#some(0, 1, () => this.#laterPlay())];
  }

  /** mulberry32 */
  #random(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item;
  }

  #maybe(chance: number, entry: () => Entry): Entry {
    return this.#random() < chance ? entry() : {};
  }

  #some<Item>(min: number, max: number, item: () => Item): readonly Item[] {
    return Array.from({ length: min + Math.floor(this.#random() * (max - min + 1)) }, item);
  }

  #variables(source: string): Entry {
    return Object.assign(
      {},
      ...this.#names.map((name) => this.#maybe(0.25, () => ({ [name]: `${source}${this.#count++}` }))),
    );
  }

  #condition(): Entry {
    return this.#maybe(0.2, () => ({
      when: this.#pick([
        'flag | bool',
        'not flag | bool',
        `${this.name}_a is defined`,
        `${this.name}_c is not defined`,
        'release > 1',
      ]),
    }));
  }

  #keywords(): Entry {
    return {
      ...this.#maybe(0.12, () => ({ become: this.#pick([true, true, false]) })),
      ...this.#maybe(0.2, () => ({ become_user: this.#pick(['app', 'db', 'root']) })),
      ...this.#maybe(0.2, () => ({ environment: { [this.#pick(['X', 'Y'])]: `e${this.#count++}-{{ release }}` } })),
      ...this.#maybe(0.02, () => ({ no_log: true })),
      ...this.#maybe(0.02, () => ({ throttle: 1 })),
      ...this.#maybe(0.2, () => ({ vars: this.#variables('vars') })),
    };
  }

  #inherited(): Entry {
    return { ...this.#keywords(), ...this.#condition(), ...this.#maybe(0.04, () => ({ tags: ['never'] })) };
  }

  #shell(): Entry {
    const values = this.#names.map((name) => `{{ ${name} | default('-') }}`).join(' ');
    return { shell: `echo ${this.#count++} ${values} {{ inventory_hostname }} {{ groups['${this.name}'][0] }}` };
  }

  #notify(): Entry {
    return this.#maybe(0.5, () => ({ notify: this.#pick(TOPICS) }));
  }

  /** `firstRole` is the lowest role that may be included, which rules out cycles. */
  #task(directory: string, firstRole: number, depth: number): Entry {
    const kinds = ['shell', 'shell', 'loop', 'copy', 'copy', 'fact', 'flush', 'once', 'result', 'result', 'watch'];
    const kind = this.#pick([
      ...kinds,
      ...(depth < 2 ? ['block', 'block', 'rescue', 'file', ...(firstRole < ROLES ? ['role'] : [])] : []),
    ]);
    const nested = () => this.#some(1, 2, () => this.#task(directory, firstRole, depth + 1));
    const dynamic = (): Entry => ({
      ...this.#condition(),
      ...this.#maybe(0.3, () => ({ vars: this.#variables('include') })),
    });
    switch (kind) {
      case 'copy': {
        const content = this.#pick(['fixed', 'release {{ release }}']);
        return { copy: { dest: `/srv/${this.#count++}`, content }, ...this.#inherited(), ...this.#notify() };
      }
      case 'loop':
        return { shell: `echo ${this.#count++} {{ item }}`, loop: [1, 2], ...this.#inherited() };
      case 'once':
        return { ...this.#shell(), run_once: true, ...this.#keywords() };
      case 'fact':
        return { set_fact: { [this.#pick(this.#names)]: `fact${this.#count++}` }, ...this.#condition() };
      case 'result':
        return { block: this.#some(2, 3, () => this.#step()), ...this.#inherited(), ...this.#onResult(0.2) };
      case 'watch':
        return { block: this.#watched(), ...this.#inherited() };
      case 'rescue':
        return { ...this.#recovery(0), ...this.#inherited() };
      case 'flush':
        return { meta: 'flush_handlers' };
      case 'block':
        return { block: nested(), ...this.#inherited() };
      case 'file': {
        const file = `${this.name}-${this.#count++}.yml`;
        this.files[`${directory}${file}`] = nested();
        if (this.#random() < 0.5) return { import_tasks: file, ...this.#inherited() };
        return { include_tasks: { file, ...this.#maybe(0.5, () => ({ apply: this.#keywords() })) }, ...dynamic() };
      }
      case 'role': {
        const name = this.#roleName(firstRole);
        return this.#random() < 0.5
          ? { import_role: { name }, ...this.#inherited() }
          : { include_role: { name }, ...dynamic() };
      }
      default:
        return {
          ...this.#shell(),
          ...this.#inherited(),
          ...this.#notify(),
          ...this.#maybe(0.15, () => ({ changed_when: false })),
        };
    }
  }

  #onResult(chance: number): Entry {
    const result = this.#pick(this.#results);
    const tests = [
      `${result} is changed`,
      `${result} is not changed`,
      `${result} is failed`,
      `${result} is skipped`,
      `'2' in ${result}.stdout | default('')`,
    ];
    return this.#maybe(chance, () => ({ when: [`${result} is defined`, this.#pick(tests)] }));
  }

  /** Returns a task that registers or uses a result. It never stops the host. */
  #step(): Entry {
    const [register, other] = [this.#pick(this.#results), this.#pick(this.#results)];
    const command = `echo ${this.#count++} {{ release }}`;
    const output = `{{ ${other}.stdout_lines | default(['none']) | last }}`;
    const own = this.#pick<Entry>([
      { shell: command, register, changed_when: `${register}.stdout_lines[1] == '2'`, ...this.#notify() },
      { shell: `${command} FAIL`, register, ignore_errors: true, ...this.#notify() },
      { shell: `${command} FAIL`, register, failed_when: `${register}.rc not in [0, 1]` },
      { shell: command, register, until: `${register}.rc == 7`, retries: 1, delay: 0, ignore_errors: true },
      { shell: `${command} {{ item }}`, register, loop: `{{ ${other}.stdout_lines | default([]) }}` },
      { shell: `${command} ${output} {{ ${this.name}_fact | default('-') }}` },
      { copy: { dest: `/srv/${this.#count++}`, content: `is ${output}` }, register, ...this.#notify() },
      { set_fact: { [`${this.name}_fact`]: `is-${output}` } },
    ]);
    return { ...own, ...this.#keywords(), ...this.#onResult(own.loop === undefined ? 0.3 : 0) };
  }

  /** Returns tasks that register under one name, and a task that only reads `changed`. None runs as a host task. */
  #watched(): readonly Entry[] {
    const register = `${this.name}_w`;
    const copy = (): Entry => {
      const loop = this.#maybe(0.3, () => ({ loop: this.#pick([[], [1, 2]]) }));
      const dest = `/srv/${this.#count++}${loop.loop === undefined ? '' : '-{{ item }}'}`;
      const task = { copy: { dest, content: this.#pick(['fixed', 'release {{ release }}']) }, register, ...loop };
      return { ...(this.#random() < 0.3 ? { block: [task] } : task), ...this.#condition() };
    };
    return [...this.#some(1, 2, copy), { ...this.#shell(), when: `${register}.changed` }];
  }

  /** Returns a block that may fail. Only an inner one may leave a failure unhandled. */
  #recovery(depth: number): Entry {
    const failing = (): Entry => ({ shell: `echo ${this.#count++} FAIL`, ...this.#condition(), ...this.#notify() });
    const tasks = (mayFail: boolean) =>
      this.#some(1, 2, () => {
        if (!mayFail || this.#random() < 0.4) return this.#step();
        return depth === 0 && this.#random() < 0.3 ? this.#recovery(1) : failing();
      });
    return {
      block: tasks(true),
      ...this.#maybe(depth === 0 ? 1 : 0.5, () => ({ rescue: tasks(depth > 0) })),
      ...this.#maybe(0.5, () => ({ always: tasks(depth > 0) })),
    };
  }

  #delegated(): Entry {
    const shell = `echo ${this.#count++} {{ inventory_hostname }} {{ release }}`;
    const host = this.#pick([this.delegate, `{{ groups['${this.name}'][-1] }}`]);
    return { shell, delegate_to: host, ...this.#maybe(0.3, () => ({ run_once: true })) };
  }

  #laterPlay(): Entry {
    const shell = `echo ${this.#count++} {{ ${this.name}_fact | default('-') }}`;
    return { name: `${this.name} later`, hosts: this.name, gather_facts: false, tasks: [{ shell }] };
  }

  #roleName(first: number): string {
    return `${this.name}_r${first + Math.floor(this.#random() * (ROLES - first))}`;
  }

  #roleEntry(first: number): Entry {
    const more = this.#maybe(0.6, () => ({
      ...this.#inherited(),
      ...this.#maybe(0.4, () => this.#variables('param')),
    }));
    return { role: this.#roleName(first), ...more };
  }

  #handler(): Entry {
    const name = this.#pick(['restart', 'reload', `other ${this.#count}`]);
    return { name, ...this.#shell(), ...this.#maybe(0.4, () => ({ listen: 'anything' })), ...this.#keywords() };
  }

  #role(index: number): void {
    const directory = `roles/${this.name}_r${index}`;
    const dependencies = index + 1 < ROLES ? this.#some(0, 1, () => this.#roleEntry(index + 1)) : [];
    this.files[`${directory}/defaults/main.yml`] = this.#variables('default');
    this.files[`${directory}/vars/main.yml`] = this.#maybe(0.5, () => this.#variables('role'));
    this.files[`${directory}/meta/main.yml`] = { dependencies };
    this.files[`${directory}/handlers/main.yml`] = this.#some(0, 2, () => this.#handler());
    this.files[`${directory}/tasks/main.yml`] = this.#some(1, 2, () => this.#task(`${directory}/tasks/`, index + 1, 1));
  }

  #play(): Entry {
    const tasks = () => this.#some(0, 2, () => this.#task('', 0, 0));
    const fallbacks = [{ name: 'restart' }, { name: 'reload' }, { listen: 'anything' }];
    return {
      name: this.name,
      hosts: this.name,
      gather_facts: false,
      become: true,
      ...this.#keywords(),
      ...this.#maybe(0.4, () => ({ vars_files: [`vars/${this.name}.yml`] })),
      pre_tasks: tasks(),
      roles: this.#some(1, 2, () => this.#roleEntry(0)),
      tasks: [...this.#some(0, 1, () => this.#delegated()), ...tasks()],
      post_tasks: tasks(),
      handlers: fallbacks.map((handler) => ({ ...handler, ...this.#shell() })),
    };
  }
}
