import { JinjaError } from '../jinja/error.ts';
import { serviceCheck } from '../repeats.ts';
import type { Module, ModuleContext } from './module.ts';
import { type ModuleParams, requireText, text, yes } from './values.ts';

const RUNNING: Readonly<Record<string, boolean | undefined>> = {
  started: true,
  running: true,
  stopped: false,
};

const VERBS: Readonly<Record<string, string>> = {
  started: 'start',
  running: 'start',
  stopped: 'stop',
  restarted: 'restart',
  // Ansible starts a service that is not running when it should be reloaded.
  reloaded: 'reload-or-restart',
};

/** Declares the parts of a task that are actions as commands, so that they run exactly where the task stands. */
function declareActions(given: ModuleParams, { add, isTriggered }: ModuleContext): void {
  const systemctl = (args: readonly string[], more: ModuleParams = {}) =>
    add('command', args.join(' '), { argv: ['systemctl', ...args], onInterrupted: 'rerun', ...more });
  if (yes(given, 'daemon_reload', 'daemon-reload')) systemctl(['daemon-reload'], { changesNothing: !isTriggered });
  if (yes(given, 'daemon_reexec')) systemctl(['daemon-reexec'], { changesNothing: !isTriggered });
  const [name, state] = [text(given, 'name', 'service', 'unit'), text(given, 'state')];
  if (name === undefined) return;
  const verb = state === undefined ? undefined : VERBS[state];
  if (state !== undefined && verb === undefined)
    throw new JinjaError('unsupported', `unsupported service state ${state}`);
  const [enabled, masked] = [yes(given, 'enabled'), yes(given, 'masked')];
  const running = isTriggered || state === undefined ? undefined : RUNNING[state];
  if (isTriggered) {
    if (masked !== undefined) systemctl([masked ? 'mask' : 'unmask', name]);
    if (enabled !== undefined) systemctl([enabled ? 'enable' : 'disable', name]);
  } else {
    const desired = Object.entries({ enabled, masked, running }).filter(([, value]) => value !== undefined);
    if (desired.length > 0) add('service', unitOf(name), Object.fromEntries(desired));
  }
  if (verb === undefined || running !== undefined) return;
  systemctl([verb, name], /^(start|stop)$/.test(verb) ? { unless: serviceCheck(name, verb === 'start') } : {});
}

const service: Module = {
  accepts: [
    ...['name', 'service', 'unit', 'state', 'enabled', 'masked', 'daemon_reload', 'daemon-reload', 'daemon_reexec'],
    ...['use', 'sleep', 'pattern', 'runlevel', 'force', 'no_block', 'scope', 'arguments', 'args'],
  ],
  run(given, around) {
    const { add, isLegacy } = around;
    if (!isLegacy) {
      if (!['system', undefined].includes(text(given, 'scope')))
        throw new JinjaError('unsupported', 'user units are not supported');
      declareActions(given, around);
      return undefined;
    }
    const name = text(given, 'name', 'service', 'unit');
    // A bare `daemon_reload` is unnecessary: declaring a unit or service reloads systemd automatically.
    if (name === undefined) return undefined;
    if (!['system', undefined].includes(text(given, 'scope')))
      throw new JinjaError('unsupported', 'user units are not supported');
    const state = text(given, 'state');
    const [enabled, masked] = [yes(given, 'enabled'), yes(given, 'masked')];
    if (state === 'restarted' || state === 'reloaded') {
      add('service', name, { does: state });
      if (enabled === undefined && masked === undefined) return undefined;
    } else if (state !== undefined && RUNNING[state] === undefined) {
      throw new JinjaError('unsupported', `unsupported service state ${state}`);
    }
    const running = state === undefined ? undefined : RUNNING[state];
    const desired = { enabled, masked, running };
    add('service', name, Object.fromEntries(Object.entries(desired).filter(([, value]) => value !== undefined)));
    return undefined;
  },
};

export const serviceModules = { service, systemd: service, systemd_service: service } satisfies Readonly<
  Record<string, Module>
>;

/** Returns the name without its `.service` suffix. */
export const unitOf = (name: string): string => requireText({ name }, 'name').replace(/\.service$/, '');
