import type { Process } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import type { Files } from '../../../../simulation/unix/files';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { ofPackages } from '../../../../simulation/unix/process';
import { manifestIn } from './libraries';

/** The error message and exit code of a program that lacks something it needs. */
export interface Failure {
  readonly said: string;
  readonly code: number;
}

interface Need {
  readonly command: RegExp;
  /** The command needs one of these files, in its working directory or a parent. */
  readonly files: readonly string[];
  /** Returns true if the tool needs the files, given these environment variables. */
  readonly applies?: (env: Process['env']) => boolean;
  readonly fails: (folder: string) => Failure;
}

const npm = (lines: string): string => `${lines.replace(/^/gm, 'npm error ').replace(/ $/gm, '')}\n`;

const noModule = 'go.mod file not found in current directory or any parent directory';

/** Describes a `go` command that needs a go.mod file from Go's minor version `since` on. */
const ofGo = (command: RegExp, since: number, said: string): Need => ({
  command,
  files: ['go.mod', 'go.work'],
  applies: (env) =>
    Number(env.get('GOLANG_VERSION')?.split('.')[1]) >= since && /^(?:on)?$/.test(env.get('GO111MODULE') ?? ''),
  fails: () => ({ said: `go: ${said}\n`, code: 1 }),
});

const needs: readonly Need[] = [
  {
    command: /^npm (?:ci|clean-install)\b/,
    files: ['package-lock.json', 'npm-shrinkwrap.json'],
    fails: () => ({
      said: npm(
        'code EUSAGE\n\nThe `npm ci` command can only install with an existing package-lock.json or\n' +
          'npm-shrinkwrap.json with lockfileVersion >= 1. Run an install with npm@5 or\n' +
          'later to generate a package-lock.json file, then try again.',
      ),
      code: 1,
    }),
  },
  {
    command: /^pnpm (?:i|install)\b.* --frozen-lockfile\b/,
    files: ['pnpm-lock.yaml'],
    fails: () => ({
      said: ' ERR_PNPM_NO_LOCKFILE  Cannot install with "frozen-lockfile" because pnpm-lock.yaml is absent\n',
      code: 1,
    }),
  },
  {
    command: /^composer install\b(?!.* -d)/,
    files: ['composer.json'],
    fails: (folder) => ({ said: `Composer could not find a composer.json file in ${folder}\n`, code: 1 }),
  },
  ofGo(/^go (?:build|install|mod tidy|mod vendor)\b(?!.*(?:\.go\b|@))/, 16, `${noModule}; see 'go help modules'`),
  ofGo(/^go mod download(?: -\S+)*$/, 16, "no modules specified (see 'go help mod download')"),
  ofGo(/^go get\b/, 18, `${noModule}.\n\t'go get' is no longer supported outside a module.`),
  {
    command: /^bundle install\b/,
    files: ['Gemfile'],
    fails: () => ({ said: 'Could not locate Gemfile\n', code: 10 }),
  },
  {
    command: /^cargo (?:build|fetch|test)\b/,
    files: ['Cargo.toml'],
    fails: (folder) => ({
      said: `error: could not find \`Cargo.toml\` in \`${folder}\` or any parent directory\n`,
      code: 101,
    }),
  },
];

/** Matches the options that make these build tools work in another directory. */
const elsewhere = /^(?:--prefix|-C|--cwd|--dir|--working-dir|--manifest-path|--gemfile|-g|--global)(?:=|$)/;

/** Returns the failure of a build tool whose input file is missing, or undefined if the tool has what it needs. */
function lackingFile({ argv, cwd, env, fs }: Process): Failure | undefined {
  const [name = '', ...words] = argv;
  const line = [toolName(name), ...words].join(' ');
  const list = /^pip3? install\b.* (?:-r|--requirement) (?!https?:)(\S+)/.exec(line)?.[1];
  if (list !== undefined && !fs.exists(normalizePath(list, cwd)))
    return {
      said: `ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${list}'\n`,
      code: 1,
    };
  const need = words.some((word) => elsewhere.test(word)) ? undefined : needs.find(({ command }) => command.test(line));
  return need && need.applies?.(env) !== false && !isAbove(need.files, fs, cwd) ? need.fails(cwd) : undefined;
}

function isAbove(files: readonly string[], fs: Files, folder: string): boolean {
  if (files.some((file) => fs.exists(normalizePath(file, folder)))) return true;
  return folder !== '/' && isAbove(files, fs, normalizePath('..', folder));
}

function scriptsOf(process: Process): Readonly<Record<string, unknown>> | undefined {
  const manifest = manifestIn(process, process.cwd);
  return manifest && { ...manifest.scripts };
}

/** Matches a command that installs all of a project's dependencies and then runs its `prepare` script. */
const installation = /^(?:npm (?:ci|clean-install|i|install)|pnpm (?:i|install)|yarn(?: install)?)(?: -\S+)*$/;

const compilerHelp = (code: string): string =>
  `tsc: The TypeScript Compiler\n\nCOMMON COMMANDS\n\n  tsc\n  Compiles the current project (tsconfig.json in the working directory.)\n\n${code}`;

/** Returns the failure of a package.json script that doesn't exist, or that runs `tsc` without a tsconfig.json. */
function lackingScript(process: Process): Failure | undefined {
  const [name = '', ...words] = process.argv;
  const line = [toolName(name), ...words].join(' ');
  const asked = /^(?:npm|pnpm|yarn) run(?:-script)? (\w[\w:.-]*)/.exec(line)?.[1];
  const script = asked ?? (installation.test(line) ? 'prepare' : undefined);
  const isOther = words.some((word) => elsewhere.test(word) || /^--(?:if-present|ignore-scripts)$/.test(word));
  const scripts = script === undefined || isOther ? undefined : scriptsOf(process);
  if (!scripts) return undefined;
  // npm has built-in defaults for `env`, `restart` and `start`.
  if (asked && line.startsWith('npm') && !Object.hasOwn(scripts, asked) && !/^(?:env|restart|start)$/.test(asked))
    return { said: npm(`Missing script: "${asked}"\n\nTo see a list of scripts, run:\n  npm run`), code: 1 };
  const called = /^(?:npm|pnpm|yarn) run ([\w:.-]+)$/.exec(String(scripts[script!]))?.[1];
  const command = String(scripts[called ?? script!]);
  if (!/^tsc\b(?!.* (?:-p|--project|--init|\S+\.ts)\b)/.test(command)) return undefined;
  if (isAbove(['tsconfig.json'], process.fs, process.cwd)) return undefined;
  return { said: compilerHelp(npm(`code 1\npath ${process.cwd}\ncommand failed\ncommand sh -c ${command}`)), code: 1 };
}

/**
 * Returns the failure of a build tool whose input file or script is missing, or undefined if the tool succeeds. A
 * missing file is ignored if `guessed` lists a source of unknown files other than system packages, which add no project
 * files.
 */
export const buildToolFailure = (process: Process, guessed: ReadonlySet<string>): Failure | undefined =>
  lackingScript(process) ?? ([...guessed].every((source) => source === ofPackages) ? lackingFile(process) : undefined);
