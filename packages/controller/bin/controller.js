#!/usr/bin/env node
// Plain JavaScript that runs on Node 18 or later. The program needs Node 26, whose permission model keeps a site's code
// off the network. npm installs that version with this package, and an older Node only starts it.
const [major] = process.versions.node.split('.').map(Number);

if (major >= 26) {
  process.getBuiltinModule('node:module').enableCompileCache();
  const { launch } = await import('@rolecall/cli');
  await launch(process.argv.slice(2));
} else {
  const { spawn, spawnSync } = await import('node:child_process');
  const { createRequire } = await import('node:module');
  const { fileURLToPath } = await import('node:url');
  const platform = `${process.platform}-${process.arch}`;
  let node;
  try {
    node = createRequire(import.meta.url).resolve(`node-${platform}/bin/node`);
  } catch {
    console.error(
      `error: controller requires Node 26 (found ${process.version}), and npm did not install it for ${platform}.`,
    );
    process.exit(1);
  }
  const child = spawn(node, [fileURLToPath(import.meta.url), ...process.argv.slice(2)], { stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal));
  const failToStart = (reason) => {
    console.error(`error: the bundled Node failed to start: ${reason}`);
    if (reason.includes('libatomic.so.1')) console.error('  apt-get install libatomic1');
    process.exit(1);
  };
  child.on('error', (error) => failToStart(error.message));
  child.on('exit', (code, signal) => {
    if (code === 0) process.exit(0);
    // Check that Node starts at all, because the loader's own error does not say what to install.
    const check = spawnSync(node, ['--version'], { encoding: 'utf8' });
    // A second Ctrl-C can interrupt the check.
    if (check.status !== 0 && check.signal !== 'SIGINT') failToStart(check.error?.message ?? check.stderr.trim());
    process.exit(signal ? 130 : (code ?? 1));
  });
}
