import type { Command } from 'commander';
import { aliasOption } from './aliases.ts';

/** Adds `--site`, which is always a file. */
export const siteFileOption = (command: Command, byDefault: string): Command =>
  aliasOption(command.option('--site <file>', `the site file (default: ${byDefault})`), '-s', '--site');

/** Adds `--site-name`, which selects an applied site. */
export const siteNameOption = (command: Command, description = "the site's name, if several sites match"): Command =>
  aliasOption(command.option('--site-name <name>', description), '--site', '--site-name');
