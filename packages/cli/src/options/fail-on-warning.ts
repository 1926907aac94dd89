import { Option } from 'commander';

/** Every command takes this before its name. The commands for CI also take it after. */
export const failOnWarningOption = (): Option =>
  new Option('--fail-on-warning', 'fail on a warning that the site has not accepted');
