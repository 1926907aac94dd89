import type { PatchOptions } from '@rolecall/protocol';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';

/** `controller run` asks for no confirmation, so it is only suggested if the user wanted every upgrade. */
export const noSiteHint = ({ only, cve }: Pick<PatchOptions, 'only' | 'cve'>, limit: string | null): string =>
  only === 'all' && cve === undefined
    ? `apply a site first. To upgrade these hosts all at once, without a plan, run: controller run ${quoteIfNeeded(limit ?? '*')} -- apt-get upgrade -y`
    : 'apply a site first';
