export const isPlaybook = (site: string | undefined): site is `${string}.${'yml' | 'yaml'}` =>
  /\.ya?ml$/.test(site ?? '');
