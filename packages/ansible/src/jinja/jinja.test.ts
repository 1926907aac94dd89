import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SecretName } from '@rolecall/protocol';
import { Secret } from '@rolecall/roles';
import { Variables } from '../variables.ts';
import { ansibleEngine } from './index.ts';
import { readTemplate } from './read-template.ts';

/** Templates and the output that ansible-core 2.14 produces for them with these variables. */
const { variables, cases } = JSON.parse(readFileSync(join(import.meta.dirname, 'cases.json'), 'utf8'));
type Table = Readonly<Record<string, unknown>>;

function render(text: string, values: Table = variables, files: Readonly<Record<string, string>> = {}): string {
  const load = (name: string) => (files[name] === undefined ? undefined : readTemplate(files[name]));
  const store = new Variables(ansibleEngine(load));
  store.add(values, 'inventory');
  return store.render(text);
}

test.each<[string, string]>(cases)('renders %j like Ansible', (template, expected) => {
  expect(render(template)).toBe(expected);
});

// The results of ansible.utils.
test.each([
  ['10.1.1.11', '10.1.1.11 255.255.255.255 10.1.1.11 32 1 10.1.1.11/32 '],
  ['10.1.1.11/24', '10.1.1.11 255.255.255.0 10.1.1.0 24 256 10.1.1.0/24 '],
  ['10.1.1.0/24', '- 255.255.255.0 10.1.1.0 24 256 10.1.1.0/24 '],
  ['10.1.1.0/31', '10.1.1.0 255.255.255.254 10.1.1.0 31 2 10.1.1.0/31 '],
])('ipaddr answers queries about %s', (address, expected) => {
  const queries = ['address', 'netmask', 'network', 'prefix', 'size', 'subnet'];
  const template = "{% for query in queries %}{{ address | ipaddr(query) or '-' }} {% endfor %}";
  expect(render(template, { address, queries })).toBe(expected);
});

describe('templates', () => {
  test('report an undefined name with its line', () => {
    expect(() => render('a\n{{ users[0].nope.more }}')).toThrow(
      expect.objectContaining({ code: 'undefined', line: 2, message: expect.stringContaining('nope') }),
    );
    expect(() => render('{{ nothing }}')).toThrow('nothing is undefined');
  });

  test('report syntax errors and unsupported tags', () => {
    expect(() => render('ok\n{% if x %}')).toThrow('endif');
    expect(() => render('{{ x ')).toThrow('missing }}');
    expect(() => render('{% trans %}x{% endtrans %}')).toThrow(expect.objectContaining({ code: 'unsupported' }));
  });

  test('can include, import and extend other templates', () => {
    const files = {
      'part.j2': 'part {{ x }}',
      'macros.j2': '{% macro twice(word) %}{{ word }}{{ word }}{% endmacro %}',
      'parent.j2': '<{% block title %}none{% endblock %}|{% block body %}{% endblock %}>',
    };
    expect(render("{% include 'part.j2' %}!", variables, files)).toBe('part a!');
    expect(render("{% include 'nope.j2' ignore missing %}!", variables, files)).toBe('!');
    expect(render("{% import 'macros.j2' as m %}{{ m.twice('ab') }}", variables, files)).toBe('abab');
    expect(render("{% from 'macros.j2' import twice as two %}{{ two('c') }}", variables, files)).toBe('cc');
    const child = "{% extends 'parent.j2' %}{% block title %}my {{ super() }}{% endblock %}";
    expect(render(child, variables, files)).toBe('<my none|>');
  });

  test('keep the output of a loop iteration that ends with break', () => {
    expect(render('{% for i in l %}{% if true %}{{ i }}{% break %}{% endif %}{% endfor %}.')).toBe('a.');
  });
});

describe('secrets', () => {
  const values = { password: new Secret('db/password' as SecretName) };

  test('render as their markers', () => {
    expect(render('p={{ password }}', values)).toBe(`p=${values.password}`);
    expect(render("{{ password | default('x') }}", values)).toBe(`${values.password}`);
    expect(render('{% if password %}set{% endif %}', values)).toBe('set');
    expect(render("{{ password != '' }}", values)).toBe('True');
  });

  test.each([
    "{{ password | hash('sha1') }}",
    '{{ password | length }}',
    "{{ password == 'x' }}",
    '{{ [password] }}',
    "{{ {'p': password} | to_json }}",
    "{{ ('a' ~ password) | b64encode }}",
  ])('cannot be inspected or transformed: %s', (template) => {
    expect(() => render(template, values)).toThrow(expect.objectContaining({ code: 'secret' }));
  });
});

test('rejects a variable that refers to itself', () => {
  expect(() => render('{{ a }}', { a: '{{ b }}', b: '{{ a }}' })).toThrow('refers to itself');
});
