// Starts the VS Code server and a Chromium that connects to it. Used by `npm start`, the test launcher and the UI
// walks.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from '../../scripts/lib.mjs';

export const repo = path.resolve(import.meta.dirname, '../..');
const hostDir = process.env.VSCODE_HOST_DIR ?? path.join(repo, '.vscode-test/host');
const node24 = path.join(hostDir, 'node/bin/node');
const serverMain = path.join(hostDir, 'vscode/out/server-main.js');

/** Settings that stop VS Code from showing anything that the test or the user didn't ask for. */
export const quietSettings = {
  'telemetry.telemetryLevel': 'off',
  'update.mode': 'none',
  'update.showReleaseNotes': false,
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
  'workbench.enableExperiments': false,
  'workbench.welcomePage.walkthroughs.openOnInstall': false,
  'workbench.editor.empty.hint': 'hidden',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.reduceMotion': 'on',
  'chat.disableAIFeatures': true,
  'chat.agentHost.enabled': false,
  'chat.commandCenter.enabled': false,
  // VS Code would rewrite `false` to this value just after its start, and report an error if its extension host dies then.
  'extensions.autoUpdate': 'off',
  'extensions.autoCheckUpdates': false,
  'extensions.ignoreRecommendations': true,
  'security.workspace.trust.enabled': false,
  'git.enabled': false,
  'remote.autoForwardPorts': false,
  'files.autoSave': 'off',
  'files.simpleDialog.enable': true,
  'window.dialogStyle': 'custom',
  'editor.wordBasedSuggestions': 'off',
  'editor.snippetSuggestions': 'top',
  'terminal.integrated.gpuAcceleration': 'off',
};

/** True if this machine can run VS Code's server build. */
export const hostSupported = process.platform === 'linux' && process.arch === 'x64';

/** Installs VS Code's server build if it is missing. Its logs and output channels need compilers. Throws if it fails. */
export async function installHost({ withLogs = true } = {}) {
  if (process.env.VSCODE_HOST_DIR) return; // A host supplied by the caller is used unchanged.

  const { code } = await run('bash', ['test/host/install.sh', ...(withLogs ? ['--compile'] : [])]);
  if (code !== 0) throw new Error('The VS Code host could not be installed (test/host/install.sh failed).');
}

/** Exits on Ctrl-C and termination signals, so that the exit handlers stop this process's servers. */
export function exitOnSignals() {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(130));
}

/** Returns `port` if it is free. Returns another free port if `port` is taken or 0. */
function freePort(port = 0) {
  return new Promise((resolve, reject) => {
    const probe = net.createServer();
    probe.once('error', (error) => (port === 0 ? reject(error) : freePort().then(resolve, reject)));
    probe.listen(port, '127.0.0.1', () => {
      const found = probe.address().port;
      probe.close(() => resolve(found));
    });
  });
}

/** Lists VS Code's own extensions without those that need TypeScript, which this build lacks. */
export const listWorkingBuiltIn = () =>
  fs
    .readdirSync(path.join(hostDir, 'vscode/extensions'), { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? entry.name : []))
    .filter((name) => name !== 'html-language-features' && name !== 'typescript-language-features');

/** Makes a folder with links to some of VS Code's own extensions, unless an earlier start has made it. */
function linkBuiltIn(names, dataDir) {
  const folder = path.join(dataDir, 'built-in');
  if (fs.existsSync(folder)) return folder;
  fs.mkdirSync(folder);
  for (const name of names) fs.symlinkSync(path.resolve(hostDir, 'vscode/extensions', name), path.join(folder, name));
  return folder;
}

/**
 * Starts a server on a loopback port.
 * - dataDir: the folder for all data of this run; must be a short path, because it will contain Unix sockets
 * - extensionsDir: the folder of installed extensions
 * - builtIn: the names of VS Code's own extensions to load; all by default
 * - settings: user settings on top of `quietSettings`; with `keepSettings` an existing settings file is left alone
 * - asksForTrust: leave workspace trust to the settings, instead of trusting every folder
 * - driver: accept a development extension in the URL's payload; turns notification toasts off
 * - locale: language that extensions see, e.g. `zh-cn`; the workbench itself stays English
 * - port: the port to prefer, tmpDir: the server's TMPDIR, env: more environment variables
 */
export async function startServer(options) {
  const { dataDir, extensionsDir, settings = {}, keepSettings = false, driver = false, locale, env = {} } = options;
  const settingsFile = path.join(dataDir, 'data/User/settings.json');
  fs.mkdirSync(path.dirname(settingsFile), { recursive: true });
  if (!(keepSettings && fs.existsSync(settingsFile))) {
    fs.writeFileSync(settingsFile, JSON.stringify({ ...quietSettings, ...settings }, null, 2));
  }
  // The server gets its own home, because it runs a login shell to read the environment and a slow profile blocks
  // terminals. It gets its own TMPDIR, because it leaves sockets there.
  const home = path.join(dataDir, 'home');
  const tmp = options.tmpDir ?? path.join(dataDir, 'tmp');
  for (const folder of [home, tmp]) fs.mkdirSync(folder, { recursive: true });
  const port = await freePort(options.port);
  const args = [serverMain, '--host', '127.0.0.1', '--port', String(port), '--without-connection-token'];
  args.push('--accept-server-license-terms', '--server-data-dir', dataDir, '--telemetry-level', 'off');
  args.push('--disable-experiments', '--disable-getting-started-override');
  if (!options.asksForTrust) args.push('--disable-workspace-trust');
  if (extensionsDir) args.push('--extensions-dir', extensionsDir);
  if (options.builtIn) args.push('--builtin-extensions-dir', linkBuiltIn(options.builtIn, dataDir));
  if (driver) args.push('--enable-smoke-test-driver');
  const packs = path.join(dataDir, 'data/languagepacks.json');
  fs.rmSync(packs, { force: true });
  if (locale) {
    // An empty language pack: the workbench stays English, extensions get their own translations.
    const empty = path.join(dataDir, 'empty.i18n.json');
    fs.writeFileSync(empty, JSON.stringify({ version: '1.0.0', contents: {} }));
    const extensions = [{ extensionIdentifier: { id: 'stub.stub' }, version: '0.0.1' }];
    const pack = { hash: 'stub', label: locale, extensions, translations: { vscode: empty } };
    fs.writeFileSync(packs, JSON.stringify({ [locale]: pack }));
    args.push('--locale', locale);
  }
  const gallery = { serviceUrl: '', itemUrl: '', resourceUrlTemplate: '', controlUrl: '', nlsBaseUrl: '' };
  const logFile = path.join(dataDir, 'server.log');
  const log = fs.openSync(logFile, 'w');
  const child = spawn(node24, args, {
    stdio: ['ignore', log, log],
    detached: true, // One signal to the process group then also ends the extension host and the terminals.
    env: {
      ...process.env,
      HOME: home,
      DOCKER_CONFIG: undefined, // Each server has its own Docker settings, in its home folder.
      TMPDIR: tmp,
      SHELL: '/bin/bash',
      EXTENSIONS_GALLERY: JSON.stringify(gallery),
      ...env,
    },
  });
  fs.closeSync(log);
  const exited = new Promise((resolve) => child.once('exit', resolve));
  const signalGroup = (name) => {
    try {
      process.kill(-child.pid, name);
    } catch {
      // The process group has already ended.
    }
  };
  // Kills the detached group on exit, as it would otherwise outlive the launcher. See also exitOnSignals.
  const onExit = () => signalGroup('SIGKILL');
  process.once('exit', onExit);
  /** Stops the server, its extension host and its terminals. With `hard`, kills them before they can save anything. */
  const stop = async ({ hard = false } = {}) => {
    if (!hard) {
      signalGroup('SIGTERM');
      await Promise.race([exited, sleep(5000)]);
    }
    signalGroup('SIGKILL');
    await exited;
    process.off('exit', onExit);
  };
  const authority = `127.0.0.1:${port}`;
  for (let i = 0; ; i++) {
    const ready = await fetch(`http://${authority}/version`).then(
      (response) => response.ok,
      () => false,
    );
    if (ready) break;
    if (child.exitCode !== null || i > 300) {
      await stop();
      throw new Error(`The VS Code server did not start:\n${fs.readFileSync(logFile, 'utf8').slice(-2000)}`);
    }
    await sleep(100);
  }
  /** Returns the workbench's URI for a local path. */
  const remote = (file) => `vscode-remote://${authority}${path.resolve(file)}`;
  /**
   * Returns the URL that opens a folder. `payload` is an array of pairs; see `extensionDevelopmentPath` in
   * code-offline.mjs.
   */
  const url = (folder, payload = []) => {
    const pairs = JSON.stringify([['skipWelcome', 'true'], ['skipReleaseNotes', 'true'], ...payload]);
    return `http://${authority}/?folder=${encodeURIComponent(path.resolve(folder))}&payload=${encodeURIComponent(pairs)}`;
  };
  return { authority, pid: child.pid, logFile, remote, url, stop, exited };
}

const chromiums = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'];

/** Returns Chromium's path, or undefined. Prefers the headless build, which uses less processor time. */
export function findChromium({ headless = true } = {}) {
  if (process.env.CHROMIUM_PATH) return process.env.CHROMIUM_PATH;
  return [...(headless ? ['/usr/bin/chromium-headless-shell'] : []), ...chromiums].find((file) => fs.existsSync(file));
}

export const usualViewport = { width: 1280, height: 800 };

/** Starts Chromium with its own profile. */
export async function startBrowser({ profileDir, headless = true, viewport = usualViewport }) {
  const { chromium } = await import('playwright-core');
  const args = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run'];
  args.push('--disable-background-networking', '--disable-component-update', '--disable-sync');
  const executablePath = findChromium({ headless });
  const ctx = await chromium.launchPersistentContext(profileDir, { executablePath, headless, viewport, args });
  ctx.setDefaultTimeout(Number(process.env.UI_TIMEOUT_MS ?? 60_000)); // A busy two-core machine can need a whole minute.
  return { ctx, page: ctx.pages()[0] ?? (await ctx.newPage()) };
}

/** Installs a .vsix into extensionsDir, replacing the same version if it is already installed. */
export async function installVsix({ vsix, dataDir, extensionsDir }) {
  const where = ['--server-data-dir', dataDir, '--extensions-dir', extensionsDir];
  const args = [serverMain, ...where, '--install-extension', path.resolve(vsix), '--force'];
  const { code, output } = await run(node24, args, { quiet: true });
  if (code !== 0) throw new Error(`Installing ${path.basename(vsix)} failed:\n${output}`);
}
