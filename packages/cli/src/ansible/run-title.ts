const PLAYBOOK = /^[\w./][\w./-]*\.ya?ml$/;
const FLAG_WITHOUT_VALUE = /^(-[vbCDKkJ]+|--(check|diff|become|verbose|step|force-handlers|flush-cache|ask-.*|.*=.*))$/;
const MAX_LENGTH = 300;

/** Describes an Ansible command by its playbooks or its module. Any other argument may hold a secret. */
export function runTitle(program: string, args: readonly string[]): string {
  const words = args.flatMap((arg, index) => {
    const previous = args[index - 1] ?? '';
    if (arg === '--check' || arg === '-C') return ['--check'];
    if (program === 'ansible')
      return ['-m', '--module-name'].includes(previous) && /^[\w.]+$/.test(arg) ? ['-m', arg] : [];
    return PLAYBOOK.test(arg) && (!previous.startsWith('-') || FLAG_WITHOUT_VALUE.test(previous)) ? [arg] : [];
  });
  return [program, ...words].join(' ').slice(0, MAX_LENGTH);
}
