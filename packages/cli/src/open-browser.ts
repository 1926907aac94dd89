import { spawn } from 'node:child_process';

/** Opens a link in the user's browser. It fails silently without a desktop, so print the link as well. */
export function openBrowser(link: string): void {
  spawn(process.platform === 'darwin' ? 'open' : 'xdg-open', [link], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref();
}
