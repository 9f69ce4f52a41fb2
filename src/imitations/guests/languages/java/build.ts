import { parse } from 'yaml';
import { assumedText } from '../../../../api';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import { binaryPrefixes, packSources, unpackSources } from '../../../../simulation/unix/built-program';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Process } from '../../../../simulation/unix/process';
import { toolName } from '../../../../simulation/unix/table';

/** The sources of a Java program, and its settings by name. */
export interface JavaProgram {
  readonly sources: readonly string[];
  readonly settings: Readonly<Record<string, string>>;
  /** Settings from the command line (`-Da=b` and `--a=b`), which take precedence over environment variables. */
  readonly options?: Readonly<Record<string, string>>;
  /** The main class, if the command line names one. */
  readonly main?: string;
}

/** The prefix of every Java archive that the simulation builds. The program's sources follow it. */
const mark = binaryPrefixes.java;

const packageOf = (source: string): string => /^\s*package\s+([\w.]+)/m.exec(source)?.[1] ?? '';

function sourcesBelow(process: Process, folder: string): string[] {
  const { fs } = process;
  return fs.list(folder).flatMap((name) => {
    const path = normalizePath(name, folder);
    if (fs.isFolder(path)) return sourcesBelow(process, path);
    return name.endsWith('.java') ? [fs.read(path) ?? ''] : [];
  });
}

/** Flattens nested settings, such as `{ server: { port: 80 } }` to `server.port`. */
function flat(value: unknown, name = ''): [string, string][] {
  if (typeof value !== 'object' || value === null) return [[name, String(value ?? '')]];
  return Object.entries(value).flatMap(([key, one]) => flat(one, name ? `${name}.${key}` : key));
}

function settingsOf({ fs }: Process, folder: string): Readonly<Record<string, string>> {
  const read = (name: string) => fs.read(normalizePath(`src/main/resources/application.${name}`, folder)) ?? '';
  const lines = read('properties').matchAll(/^\s*([^#!\s=:]+)\s*[=:]\s*(.*?)\s*$/gm);
  const properties = [...lines].map(([, name, value]) => [name!, value!] as const);
  try {
    return Object.fromEntries([...flat(parse(read('yml') || read('yaml')) ?? {}), ...properties]);
  } catch {
    return Object.fromEntries(properties);
  }
}

/** Returns the contents of the first of the named files that a folder has. */
const textIn = ({ fs }: Process, folder: string, ...names: readonly string[]): string =>
  names.map((name) => fs.read(normalizePath(name, folder))).find(Boolean) ?? '';

const gradleBuild = ['build.gradle', 'build.gradle.kts'];
const gradleSettings = ['settings.gradle', 'settings.gradle.kts'];

/** Returns the path of the archive that Maven or Gradle writes for the project or module in `folder`. */
function archiveOf(process: Process, isMaven: boolean, folder: string, root: string): string {
  if (!isMaven) {
    const build = textIn(process, folder, ...gradleBuild);
    const file = /archive(?:File)?Name(?:\s*=\s*|\.set\()['"]([^'"]+)/.exec(build)?.[1];
    const name = /rootProject\.name\s*=\s*['"]([^'"]+)/.exec(textIn(process, folder, ...gradleSettings))?.[1];
    const [version] = [build, textIn(process, root, ...gradleBuild)].flatMap(
      (text) => /^\s*version\s*=?\s*['"]([^'"]+)/m.exec(text)?.[1] ?? [],
    );
    return `build/libs/${file ?? `${name ?? folder.replace(/^.*\//, '')}${version ? `-${version}` : ''}.jar`}`;
  }
  const pom = textIn(process, folder, 'pom.xml');
  const tag = (name: string, text: string) => new RegExp(`<${name}>\\s*([^<]+?)\\s*</${name}>`).exec(text)?.[1];
  const own = pom.replace(/<(parent|dependencies|dependencyManagement|build|profiles)>.*?<\/\1>/gs, '');
  const version = tag('version', own) ?? tag('version', pom) ?? '';
  const all = pom + textIn(process, root, 'pom.xml');
  const withValues = (text: string) =>
    text.replace(/\$\{(?:project\.)?([\w.-]+)\}/g, (whole, name) =>
      name === 'version' ? version : (tag(name, own) ?? tag(name, all) ?? whole),
    );
  // Substitutes twice, because the version may itself be a property.
  const name = withValues(withValues(tag('finalName', pom) ?? `${tag('artifactId', own)}-${version}`));
  return `target/${name}.${tag('packaging', own) === 'war' ? 'war' : 'jar'}`;
}

/** Returns a project's root folder and the folders of its modules. */
function foldersOf(process: Process, isMaven: boolean, root: string): readonly string[] {
  const folders = new Set([root]);
  for (const folder of folders) {
    const lists = isMaven
      ? textIn(process, folder, 'pom.xml').matchAll(/<module>[^<]+/g)
      : textIn(process, folder, ...gradleSettings).matchAll(/\binclude\b(?:[\s(,]*['"][^'"]+['"])+/g);
    const name = isMaven ? /[^<>\s]+$/ : /(?<=['"]:?)[\w.:/-]+(?=['"])/g;
    for (const module of [...lists].flatMap(([list]) => list.match(name) ?? []))
      folders.add(normalizePath(module.replaceAll(':', '/').replace(/^\//, ''), folder));
  }
  return [...folders];
}

/** Returns true if Spring Security, a filter or an interceptor may refuse requests. */
function isGuarded(build: string, sources: readonly string[], settings: object): boolean {
  const code = sources.join('\n');
  const refuses = (source: string) =>
    /\bimplements\b[^{]*(?:Filter|Interceptor)\b/.test(source) &&
    /\b(?:sendError|sendRedirect|setStatus)\b/.test(source);
  const isOff = /\bSecurityAutoConfiguration\b/.test(code + JSON.stringify(settings)) && !code.includes('HttpSecurity');
  const isOpen =
    /anyRequest\(\)\s*\.permitAll/.test(code) &&
    !/\.(?:authenticated|denyAll|has(?:Any)?(?:Role|Authority))\b|@(?:PreAuthorize|RolesAllowed|Secured)/.test(code);
  return sources.some(refuses) || (/spring-boot-starter-(?:security|oauth2)/.test(build) && !isOff && !isOpen);
}

function programIn(process: Process, folder: string): JavaProgram {
  const files = ['pom.xml', 'build.gradle', 'build.gradle.kts'].map((name) =>
    process.fs.read(normalizePath(name, folder)),
  );
  const actuator = files.some((text) => text?.includes('spring-boot-starter-actuator'));
  const jdbc = files.some((text) => /spring-boot-starter-(?:data-jpa|(?:data-)?jdbc)/.test(text ?? ''));
  const settings = {
    ...settingsOf(process, folder),
    ...(actuator && { actuator: 'yes' }),
    ...(jdbc && { jdbc: 'yes' }),
  };
  const sources = sourcesBelow(process, normalizePath('src/main/java', folder));
  return { sources, settings: { ...settings, ...(isGuarded(files.join(), sources, settings) && { guarded: 'yes' }) } };
}

/** Returns the paths of a program's class files. */
const classesOf = ({ sources }: JavaProgram, folder: string): string[] =>
  sources.flatMap((source) => {
    const names = source.matchAll(/^(?:public\s+|final\s+|abstract\s+)*(?:class|record|enum|interface)\s+(\w+)/gm);
    const place = packageOf(source).replaceAll('.', '/');
    return [...names].map(([, name]) => normalizePath(`./${place}/${name}.class`, folder));
  });

/** A Java program, and the files that a build tool creates from it. */
type Built = readonly [JavaProgram, readonly string[]];

/**
 * Returns the programs that `mvn package`, `gradle build`, `javac Main.java` or `jar -xf app.jar` processes, or
 * undefined if it has no input.
 */
function built(process: Process): readonly Built[] | undefined {
  const { argv, cwd, fs } = process;
  const [name, ...words] = [toolName(argv[0]!), ...argv.slice(1)];
  const files = words.filter((word) => /\.(?:[jw]ar|java)$/.test(word)).map((word) => normalizePath(word, cwd));
  if (name === 'javac') {
    if (files.length === 0) return undefined;
    const program = { sources: files.map((file) => fs.read(file) ?? ''), settings: {} };
    const at = words.indexOf('-d');
    const classes = files.map((file) => file.replace(/java$/, 'class'));
    return [[program, at < 0 ? classes : classesOf(program, normalizePath(words[at + 1] ?? '', cwd))]];
  }
  if (name === 'jar') {
    const program =
      /^-?-?x/.test(words[0] ?? '') && files[0] ? unpackSources<JavaProgram>(mark, fs.read(files[0])) : undefined;
    return program && [[program, classesOf(program, normalizePath('BOOT-INF/classes', cwd))]];
  }
  const isMaven = name.startsWith('mvn');
  const at = words.findIndex((word) => /^(?:-f|--file|-p|--project-dir)$/.test(word));
  const root = normalizePath(at < 0 ? '.' : (words[at + 1] ?? '').replace(/[^/]*\.xml$/, '.'), cwd);
  if (textIn(process, root, ...(isMaven ? ['pom.xml'] : [...gradleBuild, ...gradleSettings])) === '') return undefined;
  const goal = isMaven
    ? /^(?:package|verify|install|deploy|assembly:single)$/
    : /^:?(?:[\w-]+:)*(?:build|assemble|jar|bootJar|shadowJar)$/;
  // Matches the goals that start the program. The remaining goals only clean, test or inspect.
  const starts = /(?:^|:)(?:run|bootRun|java|dev)$/;
  if (!words.some((word) => goal.test(word))) return words.some((word) => starts.test(word)) ? undefined : [];
  return foldersOf(process, isMaven, root)
    .filter((folder) => fs.isFolder(normalizePath('src/main', folder)))
    .map((folder) => [programIn(process, folder), [normalizePath(archiveOf(process, isMaven, folder, root), folder)]]);
}

/**
 * Writes a Java build tool's output files, each containing the program's sources. Returns false if there is nothing to
 * build.
 */
export function buildJava(process: Process): boolean {
  noteUnchecked(process.sim, 'compiler', 'javac');
  const { argv, cwd, fs } = process;
  const programs = built(process);
  // After `jar -xf`, Dockerfiles also copy `BOOT-INF/lib` and `META-INF`, so both folders must exist.
  if (programs && toolName(argv[0]!) === 'jar')
    for (const folder of ['BOOT-INF/lib', 'META-INF']) fs.makeFolder(normalizePath(folder, cwd));
  for (const [program, files] of programs ?? [])
    for (const file of files) {
      fs.makeFolder(normalizePath('..', file));
      // A program in Kotlin, Scala or Groovy isn't run. It is only assumed to be a server.
      fs.write(file, program.sources.length > 0 ? packSources(mark, program) : `${assumedText}\n`);
    }
  return programs !== undefined;
}

/**
 * Returns the Java program that a command line starts: `java -jar` with an archive from a simulated build, `java Main`,
 * `java Main.java` or `mvn spring-boot:run`.
 */
export function javaProgramOf(process: Process, argv: readonly string[], cwd: string): JavaProgram | undefined {
  const { fs } = process;
  const [name = '', ...words] = argv;
  if (/^(?:mvn|gradle)w?$/.test(toolName(name)) && words.some((word) => /^(?:spring-boot:run|:?bootRun)$/.test(word)))
    return programIn(process, cwd);
  if (toolName(name) !== 'java') return undefined;
  const at = words.findIndex((word) => /^(?:-cp|-classpath|--class-path)$/.test(word));
  const folder = at < 0 ? '.' : words[at + 1]!.replace(/:.*/, '');
  const main = words.find((word, index) => !word.startsWith('-') && (at < 0 || index !== at + 1)) ?? '';
  const isFile = /\.(?:[jw]ar|java)$/.test(main);
  const path = isFile ? main : `${folder}/${main.replaceAll('.', '/')}.class`;
  const text = fs.read(normalizePath(path, cwd));
  if (main.endsWith('.java') && text !== undefined) return { sources: [text], settings: {} };
  const program = unpackSources<JavaProgram>(mark, text);
  if (!program) return undefined;
  const given = words.flatMap((word) => [...word.matchAll(/^-[-D]([\w.-]+)=(.*)/gs)].map((found) => found.slice(1)));
  return { ...program, options: Object.fromEntries(given), ...(!isFile && { main: main.replace(/^.*\./, '') }) };
}
