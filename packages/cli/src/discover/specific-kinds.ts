import type { Declaration } from './role-source.ts';

const SUDO_RULES = /^\/etc\/sudoers\.d\/([\w-]{1,100})$/;
const UNIT = /^\/etc\/systemd\/system\/([\w.@-]{1,190}\.(?:service|socket|timer|path))(?:\.d\/([\w-]{1,200})\.conf)?$/;

/** Replaces `file` with a kind that also validates or reloads, if that kind would write exactly the same file. */
export function withSpecificKind(declaration: Declaration, text: string): Declaration {
  const { owner, group, mode, ...params } = declaration.params;
  if (declaration.call !== 'file' || declaration.secret || owner !== 'root' || group !== 'root') return declaration;
  if (!text.endsWith('\n')) return declaration;
  const [, rules] = SUDO_RULES.exec(declaration.key) ?? [];
  if (rules !== undefined && mode === 0o440) return { ...declaration, call: 'sudoers', key: rules, params };
  const [, unit, dropIn] = UNIT.exec(declaration.key) ?? [];
  if (unit === undefined || mode !== 0o644) return declaration;
  return { ...declaration, call: 'unit', key: unit, params: { ...(dropIn && { dropIn }), ...params } };
}
