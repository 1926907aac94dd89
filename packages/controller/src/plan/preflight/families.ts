import { familyOfOs, OS_FAMILIES, type OsFamily } from '@rolecall/protocol/os-family';
import { type Check, type Found, factOf, hostsOf, placeOf, usesOn } from './subject.ts';

const TITLES: Readonly<Record<OsFamily, string>> = { debian: 'Debian or Ubuntu', rhel: 'the RHEL family' };

/** Refuses hosts outside a role's declared families, and warns about a family on which the role is untested. */
export const checkFamilies: Check = (subject) =>
  hostsOf(subject).flatMap(([host, known]) =>
    usesOn(subject, host).flatMap(({ use, role }): Found[] => {
      const [os, { families }] = [factOf(known, 'os'), role.needs];
      if (os === undefined || families === undefined) return [];
      const family = familyOfOs(os.id);
      if (families[family] === 'tested') return [];
      const common = {
        host,
        use,
        what: 'operating system',
        measured: `${os.id} ${os.version}`,
        at: placeOf(subject, host),
      };
      if (families[family] === 'untested') {
        const todo = `try ${use} on a disposable host first, because its role has never run on ${TITLES[family]}`;
        return [
          { ...common, severity: 'warning', code: 'os_untested', wanted: 'one on which the role was tested', todo },
        ];
      }
      const wanted = OS_FAMILIES.flatMap((other) => (other in families ? TITLES[other] : [])).join(', ') || 'none';
      return [{ ...common, code: 'os_not_listed', wanted, todo: `assign ${use} to a host running ${wanted}` }];
    }),
  );
