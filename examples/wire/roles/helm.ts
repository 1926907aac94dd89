import { artifact, defineRole, link, releaseParam, z } from '@rolecall/roles';

/** Installs the program `helm`. */
export const helm = defineRole({
  name: 'helm',
  params: z.object({ release: releaseParam }),
  resources: ({ params }) => [
    artifact('/opt/helm', params.release),
    link('/usr/local/bin/helm', { target: '/opt/helm/current/helm' }),
  ],
});
