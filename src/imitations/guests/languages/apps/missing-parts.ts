// Detects a program, script or library that a container's command needs and that is certainly missing from its image.

import { isAtOrBelow, mountAround } from '../../../../formats/paths';
import type { Container } from '../../../../simulation/daemon/containers/container';
import { hasUnlistedFiles, packageFolders } from '../../../../simulation/daemon/containers/files/unknown-files';
import { imageContents, resolveImagePath } from '../../../../simulation/daemon/images/contents';
import type { BuildStep, ImageDefinition } from '../../../../simulation/daemon/images/definition';
import type { Process } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { hasPackages, unlisted } from '../../../../simulation/unix/process';
import { pythonCommand } from '../python/python';
import type { Failure } from './build-failures';
import { interpreters } from './inline-server';
import { installPlacePrefix, lacksLibrary, manifestIn, reportableLibraries, unknownFilesMarker } from './libraries';
import { applicationOf, npmScriptOf } from './web-command';

/** Returns true if a BuildKit step can't add PHP files other than those in the build context. */
function makesNoPhp({ createdBy }: BuildStep): boolean {
  const commands = /^RUN \/bin\/sh -c (.*) # buildkit$/s.exec(createdBy)?.[1]?.split('&&');
  if (commands) return commands.every((one) => /^\s*(?:a2enmod|docker-php-ext-\w+) [\w\s=/-]+$/.test(one));
  return /^(?!ADD|RUN|COPY .*--from=)[A-Z]+ /.test(createdBy);
}

/**
 * Returns true if a missing PHP include would also be missing in the real container, because the build only copied
 * files into Docker Hub's `php` image. Excludes `vendor`, which Composer may have filled before the build.
 */
export function lacksPhpFile({ definition, extraTools, mounts }: Container, path: string): boolean {
  if (definition.madeFrom !== 'php' || extraTools?.size || !definition.steps?.every(makesNoPhp)) return false;
  return !mountAround(mounts, path) && !/^\/(?:etc|run|usr(?!\/src\/))\/|\/vendor\//.test(path);
}

/** Returns true if a command's program is certainly missing from a built image. */
export function lacksProgram(command: string, definition: ImageDefinition): boolean {
  if (!definition.complete) return false;
  const { files, tools } = imageContents(definition);
  if (command.includes('/')) {
    const path = resolveImagePath(definition, normalizePath(command, definition.workingDir ?? '/'));
    return !packageFolders.test(path) && !tools.has(unlisted) && !files.has(path);
  }
  const isLanguage =
    /^(?:java|node|npm|php|python|ruby)$/.test(command) && !definition.anyTool && !tools.has(hasPackages);
  const isLacked = isLanguage ? !tools.has(command) : lacksLibrary(command, definition);
  return (
    isLacked && ![...files.keys(), ...Object.keys(definition.links ?? {})].some((path) => path.endsWith(`/${command}`))
  );
}

/** Returns true if the simulation knows for certain whether a file exists at this path in a container. */
function isKnown({ definition, extraTools, mounts }: Container, path: string): boolean {
  if (mounts.some(({ target }) => isAtOrBelow(path, target))) return false;
  if (definition.complete) return !packageFolders.test(path) && !extraTools?.has(unknownFilesMarker);
  return !hasUnlistedFiles(definition) && definition.servers === undefined;
}

/**
 * Returns true if a bind mount of a known folder hides all npm packages that the build installed, and provides none
 * itself.
 */
function hidesModules({ definition, extraTools, mounts }: Container, { env, fs }: Process, folder: string): boolean {
  const mount = mountAround(mounts, `${folder}/package.json`);
  if (mount?.type !== 'bind' || mount.assumed || !definition.complete || extraTools?.size || env.has('NODE_PATH'))
    return false;
  const { tools } = imageContents(definition);
  const places = [...tools].filter((tool) => tool.startsWith(`${installPlacePrefix}/`));
  if (places.length === 0 || !places.every((one) => isAtOrBelow(one.slice(installPlacePrefix.length), mount.target)))
    return false;
  // The packages don't count as hidden if a build step may have moved them, or a setting may name another folder for
  // them.
  const moves = /\b(?:cp|ln|mv|rsync) .*node_modules|modules[-_](?:dir|folder)|\.yarnrc/i;
  if (definition.steps?.some(({ createdBy }) => moves.test(createdBy)) || fs.exists(`${mount.target}/.yarnrc`))
    return false;
  // The packages don't count as hidden if a script such as `npm run setup` may have installed them again, which isn't
  // simulated.
  if (/\b(?:npm|pnpm|yarn) (?:ci|i|install)\b/.test(fs.read(`${mount.target}/package.json`) ?? '')) return false;
  const parts = folder.split('/');
  const paths = parts.map((_, at) => [...parts.slice(0, at + 1), 'node_modules'].join('/'));
  return (
    !tools.has(unknownFilesMarker) &&
    !paths.some((path) => fs.exists(path) || mounts.some(({ target }) => target === path))
  );
}

/** Returns the failure of `npm run dev` when a mount hides the script's program or the entry file's libraries. */
function hiddenByMount(container: Container, process: Process, argv: readonly string[], cwd: string) {
  const { fs } = process;
  const npm = npmScriptOf(argv, fs.read(normalizePath('package.json', cwd)) ?? '');
  const { dependencies, devDependencies, scripts = {} } = manifestIn(process, cwd) ?? {};
  if (!npm || Object.keys(scripts).some((name) => /^pre(?!pare|publish|ttier|view)/.test(name))) return undefined;
  if (!hidesModules(container, process, cwd)) return undefined;
  const [program = ''] = npm.script.split(' ');
  const file = /^node (\S+\.[cm]?js)$/.exec(npm.script)?.[1];
  if (file !== undefined) return lackingScript(container, process, program, file, cwd);
  const { tools } = imageContents(container.definition);
  const isLocal =
    Object.hasOwn({ ...dependencies, ...devDependencies }, program) && !tools.has(installPlacePrefix + program);
  if (!isLocal || tools.has(program) || /[;|]/.test(npm.script)) return undefined;
  const line = container.definition.base === 'alpine' ? '' : '1: ';
  return { said: `${npm.heading}sh: ${line}${program}: not found\n`, code: 127 };
}

/** Returns the failure of a program that imports a missing library or file at its top level. */
function lackingImport(container: Container, process: Process, file: string): Failure | undefined {
  const { definition, extraTools, mounts } = container;
  const { fs } = process;
  const [folder, isPython] = [normalizePath('..', file), file.endsWith('.py')];
  const isHidden = !isPython && hidesModules(container, process, folder);
  if (!definition.complete || !(isHidden || isKnown(container, file))) return undefined;
  if (mounts.some(({ target }) => /node_modules|-packages|env\b/.test(target))) return undefined;
  const imports = isPython
    ? /^(?:import|from) (\w+)/gm
    : /^(?:(?:const|let|var) [^=\n]+= *require\(|require\(|import [^'"\n]*)['"]((?:\.\.?\/[\w./-]*)?[\w-]+)['"]/gm;
  const folders = [folder, normalizePath('..', folder), process.cwd];
  const has = (name: string) => folders.some((one) => fs.exists(normalizePath(name, one)));
  // If `npm install` ran outside the image, the lock file may be the only result that `COPY` brought in, so a lock file
  // counts as proof that the dependencies are installed.
  const isCopied = (name: string) =>
    has('node_modules') ||
    ((has('package-lock.json') || has('yarn.lock')) &&
      folders.some((one) => name in Object(manifestIn(process, one)?.dependencies)));
  const isLacking = (name: string): boolean => {
    if (name.startsWith('.')) {
      const path = normalizePath(name, folder);
      return isKnown(container, path) && !['', '.js', '.json', '.node'].some((end) => fs.exists(path + end));
    }
    if (isHidden) return reportableLibraries.test(name);
    if (!lacksLibrary(name, definition, extraTools)) return false;
    return !(isPython ? has(name) || has(`${name}.py`) || process.env.has('PYTHONPATH') : isCopied(name));
  };
  const text = (fs.read(file) ?? '').replace(/^\s*\/\*.*?\*\//gms, '');
  const name = [...text.matchAll(imports)].map(([, one = '']) => one).find(isLacking);
  if (name === undefined) return undefined;
  const said = isPython ? `ModuleNotFoundError: No module named '${name}'` : `Error: Cannot find module '${name}'`;
  return { said: `${said}\n`, code: 1 };
}

function lackingScript(container: Container, process: Process, name: string, script: string, cwd: string) {
  const path = normalizePath(script, cwd);
  if (process.fs.exists(path))
    return /\.(?:[cm]?js|py)$/.test(path) ? lackingImport(container, process, path) : undefined;
  const isPython = pythonCommand([name]) !== undefined;
  // If the folder has other Python files, its contents count as known. Otherwise a build tool may have generated the
  // script.
  const hasOthers = isPython && process.fs.list(normalizePath('..', path)).some((one) => one.endsWith('.py'));
  if (!hasOthers && !isKnown(container, path)) return undefined;
  const tool = toolName(name);
  if (tool === 'node') return { said: `Error: Cannot find module '${path}'\n`, code: 1 };
  if (tool === 'java') return { said: `Error: Unable to access jarfile ${script}\n`, code: 1 };
  if (tool === 'php') return { said: `Could not open input file: ${script}\n`, code: 1 };
  const why = `${isPython ? '[Errno 2] ' : ''}No such file or directory`;
  return { said: `${name}: can't open file '${path}': ${why}\n`, code: isPython ? 2 : 1 };
}

/** Returns the failure of `npm start` or of a Python server whose application is missing from a built image. */
function lackingApplication(container: Container, process: Process, argv: readonly string[], cwd: string) {
  const { env, fs } = process;
  const manifest = fs.read(normalizePath('package.json', cwd));
  if (!isKnown(container, `${cwd}/`))
    return argv[0] === 'npm' ? hiddenByMount(container, process, argv, cwd) : undefined;
  const isStart = /^npm (?:run )?start$/.test(argv.join(' '));
  if (isStart && manifest === undefined && cwd === '/')
    return { said: 'npm error code ENOENT\nnpm error path /package.json\n', code: 254 };
  const { file, module, npm, server } = applicationOf(argv, env, (path) => fs.read(normalizePath(path, cwd))) ?? {};
  if (isStart && npm && !manifest?.includes('"start"') && !fs.exists(normalizePath('server.js', cwd)))
    return { said: 'npm error Missing script: "start"\n', code: 1 };
  const [, asked] = /^npm run (?!(?:env|restart|start)$)(\w\S*)$/.exec(argv.join(' ')) ?? [];
  if (asked && manifest?.startsWith('{') && !manifest.includes(`"${asked}"`))
    return { said: `npm error Missing script: "${asked}"\n`, code: 1 };
  const isPlain = npm && /^node \S+\.[cm]?js$/.test(npm.script) && !manifest?.includes('"pre');
  if (file !== undefined) return isPlain ? lackingScript(container, process, 'node', file, cwd) : undefined;
  const isElsewhere =
    env.has('PYTHONPATH') || argv.some((word) => /^(?:-c|--(?:app-dir|chdir|config|pythonpath))/.test(word));
  if (module === undefined || isElsewhere || fs.exists(normalizePath('gunicorn.conf.py', cwd))) return undefined;
  const path = normalizePath(module.replaceAll('.', '/'), cwd);
  const code = server === 'gunicorn' ? 3 : server ? 1 : 2;
  if (fs.exists(`${path}.py`)) {
    const failure = lackingImport(container, process, `${path}.py`);
    return failure && { ...failure, code };
  }
  // Reports only `app`, `main`, `server` and `wsgi` as missing. Any other module may come from an installed library.
  if (!server || fs.exists(path) || !/^(?:app|main|server|wsgi)\b/.test(module)) return undefined;
  const said =
    server === 'uvicorn'
      ? `ERROR:    Error loading ASGI app. Could not import module "${module}".`
      : `ModuleNotFoundError: No module named '${module}'`;
  return { said: `${said}\n`, code };
}

/**
 * Returns the failure of an interpreter or server whose script or library is missing. Language images contain no
 * scripts of their own.
 */
export function missingPart(
  container: Container,
  process: Process,
  argv: readonly string[],
  cwd: string,
): Failure | undefined {
  const [name = '', ...words] = argv;
  const tool = toolName(name);
  const { complete } = container.definition;
  if (complete && /^(?:flask|gunicorn|npm|uvicorn)$/.test(tool))
    return lackingApplication(container, process, argv, cwd);
  const isJar = complete && tool === 'java' && words.includes('-jar');
  // PHP's built-in server runs no file at startup.
  if ((!isJar && !interpreters.has(tool)) || (tool === 'php' && words.includes('-S'))) return undefined;
  const script = (isJar ? words.slice(words.indexOf('-jar')) : words).find((word) => !word.startsWith('-')) ?? '';
  return /\.(?:[cm]?js|jar|py|rb|php|pl)$/.test(script)
    ? lackingScript(container, process, name, script, cwd)
    : undefined;
}
