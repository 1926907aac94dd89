import { changesPackageSources, isPackageKind } from '@rolecall/protocol/package-transaction';
import { isRhel } from '../../host/family.ts';
import type { BoundResource } from '../engine/bound.ts';

/** Matches the parameters of a command or an Ansible module that works on apt's sources or lists. */
const USES_APT = /\bapt(?:-get|-key|-add-repository|_repository|_key)?\b|\bdeb822_repository\b/;
const USES_DNF = /\b(?:dnf|yum|yum_repository|subscription-manager|rhsm_repository)\b/;

/** Returns true if applying this resource may change which packages and versions the host is offered. */
export const mayChangeSources = ({ resource, provider }: BoundResource): boolean =>
  changesPackageSources(resource) ||
  (!isPackageKind(resource.kind) &&
    (provider.action === 'run' || resource.pack !== undefined) &&
    (isRhel() ? USES_DNF : USES_APT).test(JSON.stringify(resource.params)));
