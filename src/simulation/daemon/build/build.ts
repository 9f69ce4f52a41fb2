import type { ContainerConfig } from '../../../api';
import { DaemonError, messageOf } from '../../../api/errors';
import { LazyBytes } from '../../../formats/lazy-bytes';
import { asText } from '../../../formats/octets';
import { familiarName, parseReference, pathInRegistry } from '../../../formats/reference';
import { closestSpelling } from '../../../formats/spelling';
import { timestamp } from '../../runtime';
import { hashText } from '../../runtime/hash';
import { noteUnchecked } from '../../runtime/unchecked';
import { FileSystem, normalizePath } from '../../unix/files/file-system';
import { validMode } from '../../unix/programs/files/chmod';
import type { Container } from '../containers/container';
import { hasUnlistedFiles } from '../containers/files/unknown-files';
import type { Daemon } from '../daemon';
import { withChanges } from '../images/changes';
import type { LocalImage } from '../images/image-store';
import { asBase, assumedServer, withMainBehaviour } from '../images/made-image';
import { digestFromName } from '../images/registry';
import { expandHeredoc, expandWord, parsePairs, splitWords } from '../images/words';
import { withWrittenFiles } from '../images/written-files';
import { platformArguments, proxyBuildArguments } from './arguments';
import type { Source } from './assumed-files';
import { addAssumedFiles, copiedTools } from './assumed-files';
import { runShellText, shebangHeredoc } from './command';
import { hideIgnoredBuildFiles, unpackContext } from './context';
import { addRemote, copyFiles, copyFlags, fingerprintOfWrites, isRepository, makeFolders, modeAfter } from './copy';
import { runHistoryEntry, settingHistoryEntry } from './created-by';
import type { Instruction } from './dockerfile';
import {
  execForm,
  expandedText,
  instructionError,
  neededStages,
  parseError,
  readDockerfile,
  readInstruction,
  upToTarget,
} from './dockerfile';
import type { BuildLine, BuildRequest } from './request';
import type { RunMount } from './run-mounts';
import { parseRunMounts, withoutMountChanges, writeSecrets } from './run-mounts';
import type { Stage } from './stage';
import {
  hasKnownFiles,
  imageFileSystem,
  knownOwner,
  resolveBuildOwner,
  scratch,
  shellOf,
  skippedStage,
  stepsOf,
  useRecordedId,
  variablesIn,
  withCompleteness,
} from './stage';

/** Suspends a build until `resume` is called. */
type Wait = (resume: () => void) => void;
type Steps<Result = void> = Generator<Wait, Result, void>;

const idAfter = ({ id }: Stage, createdBy: string, content: string) =>
  digestFromName('build', `${id}\n${createdBy}\n${content}`);
const short = (id: string) => id.slice(7, 19);

/**
 * Builds an image like the classic builder: each RUN runs in a container, in virtual time. Like a pull, a build
 * continues after its client disconnects, unless it has an abort signal.
 */
export class Build {
  readonly #stages: Stage[] = [];
  readonly #context: FileSystem;
  readonly #global: Map<string, string>;
  /** The key under which the built image's ID is recorded in the journal, for replays. */
  readonly #purpose: string;

  constructor(
    private readonly daemon: Daemon,
    private readonly request: BuildRequest,
    private readonly say: (line: BuildLine) => void,
  ) {
    this.#global = request.neededOnly ? platformArguments(daemon.architecture) : new Map();
    this.#purpose = `image ${daemon.hostname} ${daemon.sim.now} ${request.names[0] ?? ''}`;
    this.#context = unpackContext(request);
  }

  /** Starts the build and calls `done` when its output is complete. Throws 400 for an invalid Dockerfile. */
  start(done: () => void): void {
    const { dockerfile } = this.request;
    const text = this.#context.read(normalizePath(dockerfile));
    if (text === undefined) throw new DaemonError('system', `Cannot locate specified Dockerfile: ${dockerfile}`);
    if (text.trim() === '') throw new DaemonError('system', `the Dockerfile (${dockerfile}) cannot be empty`);
    hideIgnoredBuildFiles(this.#context, this.request);
    const instructions = upToTarget(this.request.target, readDockerfile(text), this.daemon.profile.oldWords);
    const same = this.request.noCache ? undefined : this.#findCachedImage(this.#keyOf(instructions));
    if (same) {
      this.#printCachedSteps(instructions, same);
      done();
      return;
    }
    const steps = this.#runInstructions(instructions);
    const go = (): void => {
      try {
        const { done: over, value } = steps.next();
        if (over) done();
        else (value as Wait)(go);
      } catch (error) {
        const message = messageOf(error);
        const code = (error as { exitCode?: number }).exitCode;
        // Record the failed build's tags as local names, so that they can't be pulled from a registry. Skip this if the
        // build failed only on a feature that isn't simulated: its images are then still assumed to exist.
        if (!/\bsimulated\b/.test(message))
          for (const name of this.request.names)
            this.daemon.images.registry.noteLocalName(familiarName(parseReference(name)));
        this.say({ errorDetail: { ...(code !== undefined && { code }), message }, error: message });
        done();
      }
    };
    go();
  }

  /**
   * Returns a cache key for all inputs of a plain single-stage build, or undefined for other builds, which always run
   * again.
   */
  #keyOf(instructions: readonly Instruction[]): string | undefined {
    const { args, labels, network, hosts, pull, neededOnly } = this.request;
    const [from, ...others] = instructions.filter(({ name }) => name === 'FROM');
    const base = from && this.daemon.images.find(from.text.split(/\s+/)[0] ?? '');
    const isPlain = !pull && !neededOnly && others.length === 0 && Object.keys(labels).length === 0;
    if (!isPlain || !base || base.definition.onBuild?.length || instructions[0] !== from) return undefined;
    const files = this.request.context.map(({ name, mode, data, target }) => [
      name,
      mode,
      target,
      data instanceof LazyBytes ? data.sum() : hashText(asText(data)),
    ]);
    return digestFromName('build key', JSON.stringify([base.id, instructions, args, network, hosts, files]));
  }

  #findCachedImage(key: string | undefined): LocalImage | undefined {
    if (key === undefined) return undefined;
    // Check the image's ID as well as the key: an image committed from a container inherits the build key but has
    // different files.
    return this.daemon.images
      .list()
      .findLast(({ id, definition }) => definition.buildKey === key && definition.steps?.[0]?.id === id);
  }

  #printCachedSteps(instructions: readonly Instruction[], image: LocalImage): void {
    const steps = [...image.definition.steps!.slice(0, instructions.length)].reverse();
    for (const [index, { name, flags, text }] of instructions.entries()) {
      this.#printStep(`${index + 1}/${instructions.length}`, name, flags, text);
      if (index > 0) this.say({ stream: ' ---> Using cache\n' });
      this.say({ stream: ` ---> ${short(steps[index]!.id)}\n` });
    }
    this.#tagImage(image);
  }

  #printStep(place: string, name: string, flags: Instruction['flags'], text: string): void {
    const options = flags.map(([flag, value]) => `--${flag}${value === '' ? '' : `=${value}`} `).join('');
    this.say({ stream: `Step ${place} : ${name} ${options}${text}\n` });
  }

  *#runInstructions(instructions: readonly Instruction[]): Steps {
    let needed: ReadonlySet<number> | undefined;
    for (const [index, instruction] of instructions.entries()) {
      const { name, text, flags } = instruction;
      if (name === 'FROM' && this.request.neededOnly) needed ??= neededStages(instructions, this.#global);
      const number = this.#stages.length - (name === 'FROM' ? 0 : 1);
      if (needed && !needed.has(number)) {
        if (name === 'FROM') this.#stages.push(skippedStage());
        continue;
      }
      this.#printStep(`${index + 1}/${instructions.length}`, name, flags, text);
      if (name === 'FROM') yield* this.#from(instruction);
      else if (this.#stages.length === 0) this.#declare(instruction, this.#global);
      else yield* this.#step(instruction, this.#stages.at(-1)!);
      if (this.request.signal?.aborted) throw new DaemonError('system', 'context canceled');
    }
    yield* this.#finish(this.#stages.at(-1)!, instructions);
  }

  *#finish(stage: Stage, instructions: readonly Instruction[]): Steps {
    const labels = Object.entries(this.request.labels);
    if (labels.length > 0) {
      stage.image = { ...stage.image, labels: { ...stage.image.labels, ...this.request.labels } };
      const setting = `LABEL ${labels.map(([name, value]) => `${name}=${value}`).join(' ')}`;
      this.#commitStep(stage, this.request.neededOnly ? setting : `${shellOf(stage).join(' ')} #(nop)  ${setting}`);
    }
    useRecordedId(stage, this.#purpose, this.daemon.sim);
    const { images, sim } = this.daemon;
    const made = withMainBehaviour(withCompleteness(stage), stage.base);
    const { buildKey: _, ...definition } = made;
    const name = this.request.names[0] ?? '';
    const buildKey = this.#keyOf(instructions);
    const whole = { ...definition, ...(buildKey && { buildKey }), name, created: timestamp(sim.now) };
    const same = images.list().findLast((image) => image.id === stage.id || image.definition.renews === stage.id);
    const [last, ...steps] = whole.steps ?? [];
    // A Dockerfile with only FROM produces its base image.
    if (!same || !this.request.noCache || !last || last.instructions || instructions.at(-1)!.name === 'FROM') {
      this.#tagImage(same ?? images.add(whole, [], stage.id));
      return;
    }
    const id = digestFromName('build', `${stage.id}\n${sim.now}`);
    this.#tagImage(images.add({ ...whole, renews: stage.id, steps: [{ ...last, id }, ...steps] }, [], id));
  }

  #tagImage(image: LocalImage): void {
    const { images } = this.daemon;
    this.say({ aux: { ID: image.id } });
    this.say({ stream: `Successfully built ${short(image.id)}\n` });
    for (const name of this.request.names) {
      images.tag(image, name);
      this.say({ stream: `Successfully tagged ${familiarName(parseReference(name))}\n` });
    }
  }

  *#from(instruction: Instruction): Steps {
    const [reference = '', as, name = ''] = expandWord(instruction.text, this.#global).split(/\s+/);
    if ((as !== undefined && as.toUpperCase() !== 'AS') || (as !== undefined && name === ''))
      throw parseError(instruction.line, 'FROM requires either one or three arguments');
    if (reference === '')
      throw instructionError(instruction, `the name of the image is empty: give the argument a value with --build-arg`);
    const before = this.#stages.find((stage) => stage.name !== '' && stage.name === reference.toLowerCase());
    const image = before || reference === 'scratch' ? undefined : yield* this.#image(reference, this.request.pull);
    const base = before
      ? withMainBehaviour(before.image, before.base)
      : image
        ? asBase(image.definition, reference)
        : scratch;
    const stage: Stage = {
      name: name.toLowerCase(),
      image: { ...base, steps: base.steps ?? stepsOf(image) },
      base,
      id: before?.id ?? image?.id ?? digestFromName('build', 'scratch'),
      guessed: new Set(before?.guessed ?? (image && hasUnlistedFiles(image.definition) ? [reference] : [])),
      args: new Map(this.request.neededOnly ? before?.args : []),
      hasCommand: false,
      hasGaps: before?.hasGaps ?? (image !== undefined && !hasKnownFiles(image.definition)),
    };
    this.#stages.push(stage);
    if (reference !== 'scratch') this.say({ stream: ` ---> ${short(stage.id)}\n` });
    const triggers = base.onBuild ?? [];
    if (triggers.length === 0) return;
    this.say({ stream: `# Executing ${triggers.length} build trigger${triggers.length > 1 ? 's' : ''}\n` });
    const { onBuild: _, ...rest } = stage.image;
    // The ONBUILD triggers add the application, so a command such as `npm start` is now assumed to run a server.
    const hasWork = rest.behaviour.runsFor !== undefined && (rest.command?.length ?? 0) > 1;
    stage.image = hasWork ? { ...rest, behaviour: assumedServer } : rest;
    for (const trigger of triggers) yield* this.#step(readInstruction(trigger, instruction.line), stage);
  }

  *#image(name: string, pull: boolean): Steps<LocalImage> {
    const { images } = this.daemon;
    const there = pull ? undefined : images.find(name);
    if (there) return there;
    const reference = parseReference(name);
    const repository = pathInRegistry(reference.repository);
    let result: Parameters<Parameters<typeof images.pull>[1]>[0] | undefined;
    yield (resume) => {
      images.pull(familiarName(reference), (given) => {
        result = given;
        resume();
      });
    };
    if (!result || 'error' in result) throw result?.error ?? new DaemonError('system', 'the pull was interrupted');
    this.say({ status: `Pulling from ${repository}`, id: reference.tag ?? 'latest' });
    this.say({ status: `Digest: ${result.digest}` });
    const status = result.fresh ? 'Downloaded newer image for' : 'Image is up to date for';
    this.say({ status: `Status: ${status} ${familiarName(reference)}` });
    return result.image;
  }

  /**
   * Declares an ARG. Its value comes from `--build-arg`, else from its default, else from the ARG of that name before
   * the first FROM.
   */
  #declare({ text }: Instruction, args: Map<string, string>, variables: ReadonlyMap<string, string> = args): void {
    for (const word of splitWords(text)) {
      const [name = '', given] = word.split(/=(.*)/s);
      const own = given === undefined ? undefined : expandWord(given, variables);
      const asked =
        this.request.args[name] ??
        (args === this.#global ? undefined : platformArguments(this.daemon.architecture).get(name));
      const value = asked ?? own ?? (args === this.#global ? undefined : this.#global.get(name));
      if (value !== undefined) args.set(name, value);
    }
  }

  *#step(instruction: Instruction, stage: Stage): Steps {
    const { name } = instruction;
    const variables = variablesIn(stage, this.request.neededOnly);
    const text = expandedText(instruction, variables);
    switch (name) {
      case 'ARG':
        this.#declare(instruction, stage.args, variables);
        break;
      case 'SHELL': {
        const shell = execForm(text);
        if (!shell?.length) throw parseError(instruction.line, 'SHELL requires the arguments to be in JSON form');
        stage.image = { ...stage.image, shell };
        break;
      }
      case 'MAINTAINER':
        stage.image = { ...stage.image, author: text };
        break;
      case 'RUN':
        yield* this.#run(instruction, stage);
        return;
      case 'ADD':
      case 'COPY':
        yield* this.#copy({ ...instruction, text }, stage);
        return;
      case 'WORKDIR': {
        const folder = normalizePath(text, stage.image.workingDir ?? '/');
        // BuildKit makes the stage's user the owner of the new folder.
        const owner = this.request.neededOnly ? stage.image.user : undefined;
        this.#write(stage, (files) => makeFolders(files, folder, resolveBuildOwner(owner, files)));
        stage.image = { ...stage.image, workingDir: folder };
        break;
      }
      default:
        this.#configure({ ...instruction, text }, stage);
    }
    // Even an instruction that only changes settings creates a container, which never starts.
    const setting = settingHistoryEntry({ name, text }, stage.image, this.daemon.profile);
    const Cmd = [...shellOf(stage), ...(name === 'WORKDIR' ? [`#(nop) ${setting}`] : ['#(nop) ', setting])];
    const { container, removed } = this.#container(stage, { Cmd }, text);
    yield* removed();
    this.#printRemoved(container);
    this.#commitStep(stage, this.request.neededOnly ? setting : Cmd.join(' '));
  }

  #container(stage: Stage, config: ContainerConfig, step: string, hostConfig = {}) {
    const { containers, images, sim } = this.daemon;
    const { onBuild: _, healthcheck: __, ...bare } = withCompleteness(stage);
    // BuildKit keeps what a step writes into the folder of a volume.
    if (this.request.neededOnly) bare.volumes = [];
    // The intermediate image is removed together with its container.
    const image = images.add(
      { ...bare, name: 'build' },
      [],
      digestFromName('step', `${stage.id}\n${step}\n${sim.now}`),
    );
    const container = containers.create({ config: { ...config, Image: image.id }, hostConfig });
    this.say({ stream: ` ---> Running in ${container.shortId}\n` });
    const removed = function* (): Steps {
      yield (resume) => containers.remove(container, { force: true, volumes: true }, resume);
      images.forget(image);
    };
    return { container, removed };
  }

  #printRemoved({ shortId }: Container): void {
    const words = this.daemon.profile.oldWords ? 'Removing' : ' ---> Removed';
    this.say({ stream: `${words} intermediate container ${shortId}\n` });
  }

  #configure(instruction: Instruction, stage: Stage): void {
    const { name, text } = instruction;
    let line = `${name} ${text}`;
    if ((name === 'CMD' || name === 'ENTRYPOINT') && !execForm(text))
      line = `${name} ${JSON.stringify([...shellOf(stage), text])}`;
    try {
      stage.image = withChanges(stage.image, [line.replaceAll('\n', ' ')], this.daemon.profile);
    } catch (error) {
      throw instructionError(instruction, messageOf(error));
    }
    for (const [key, value] of name === 'ENV' ? parsePairs(text, new Map()) : [])
      if (stage.args.has(key)) stage.args.set(key, value);
    if (name === 'CMD') stage.hasCommand = true;
    if (name !== 'ENTRYPOINT' || stage.hasCommand) return;
    // A new ENTRYPOINT clears the CMD of the base image.
    const { command: _, ...rest } = stage.image;
    stage.image = rest;
  }

  #write(stage: Stage, act: (files: FileSystem) => void): void {
    const files = imageFileSystem(stage.image);
    act(files);
    stage.image = withWrittenFiles(stage.image, files.state());
  }

  #isCached(id: string): boolean {
    return this.request.neededOnly && !this.request.noCache && this.daemon.images.cachedSteps.has(id);
  }

  /** Ends a step and adds it to the image's history. */
  #commitStep(stage: Stage, createdBy: string, content = '', sizeBefore = stage.image.size): void {
    stage.id = idAfter(stage, createdBy, content);
    if (this.#isCached(stage.id)) this.say({ stream: ' ---> Using cache\n' });
    else if (this.request.neededOnly) this.daemon.images.cachedSteps.add(stage.id);
    const size = stage.image.size - sizeBefore;
    const created = timestamp(this.daemon.sim.now);
    const step = { id: stage.id, createdBy, size, created };
    const steps = [this.request.neededOnly ? { ...step, comment: 'buildkit.dockerfile.v0' } : step];
    stage.image = { ...stage.image, steps: [...steps, ...(stage.image.steps ?? [])] };
    this.say({ stream: ` ---> ${short(stage.id)}\n` });
  }

  *#copy(instruction: Instruction, stage: Stage): Steps {
    const { name, text, flags, documents } = instruction;
    const variables = variablesIn(stage, this.request.neededOnly);
    const option = new Map(flags.map(([flag, value]) => [flag, expandWord(value, variables)]));
    const given = [...option.keys()].find((flag) => !copyFlags.has(flag));
    if (given !== undefined) throw instructionError(instruction, `the option --${given} can't be simulated`);
    if (flags.some(([flag, value]) => flag === 'from' && value.includes('$'))) {
      const advice = 'define a new stage with FROM using ARG from global scope as a workaround';
      throw instructionError(instruction, `variable expansion is not supported for --from, ${advice}`);
    }
    const mode = option.get('chmod');
    if (mode && !validMode.test(mode)) throw instructionError(instruction, `invalid chmod parameter: '${mode}'`);
    const words = execForm(text)!;
    if (words.length < 2)
      throw parseError(instruction.line, `${name} requires at least two arguments, but only one was provided`);
    const target = words.at(-1)!;
    const from = option.get('from');
    const source = from === undefined ? undefined : yield* this.#source(from);
    const before = stage.image.size;
    let content = source?.id ?? '';
    this.#write(stage, (files) => {
      const named = option.get('chown');
      const facts = resolveBuildOwner(this.request.neededOnly ? knownOwner(named, stage, files) : named, files);
      const workingDir = stage.image.workingDir ?? '/';
      const own = new FileSystem();
      for (const document of documents)
        own.write(`/${document.name}`, document.expands ? expandHeredoc(document.text, variables) : document.text);
      const isDocument = (word: string) => documents.length > 0 && word.startsWith('<<');
      const inDocuments = words
        .slice(0, -1)
        .filter(isDocument)
        .map((word) => word.replace(/^<<-?|["']/g, ''));
      const isRemote = (word: string) => name === 'ADD' && /^(?:https?:\/\/|git@)/.test(word);
      const sources = words.slice(0, -1).filter((word) => !isDocument(word) && !isRemote(word));
      const all = { to: files, target, workingDir, facts, mode, isClassic: !this.request.neededOnly };
      for (const address of words.slice(0, -1).filter(isRemote)) {
        noteUnchecked(this.daemon.sim, 'download', address.replace(/^\w+:\/\/(?:[^/]*@)?|[?#].*/g, ''));
        addRemote(address, all);
        if (isRepository(address)) stage.guessed.add(address);
      }
      if (inDocuments.length > 0) copyFiles({ ...all, from: own, sources: inDocuments });
      if (sources.length > 0) {
        const place = source?.files ?? this.#context;
        const missing = copyFiles({ ...all, from: place, sources, extracts: name === 'ADD' });
        // A pattern may match no file, but its folder must be in the context.
        const folders = source
          ? []
          : sources.flatMap((word) => /^([^*?[]*[^*?[/])\/[^/]*[*?[][^/]*$/.exec(word)?.[1] ?? []);
        missing.push(...folders.filter((folder) => !place.exists(normalizePath(folder))));
        const ofProgram = { ...facts, mode: modeAfter(mode, 0o755) };
        addAssumedFiles(missing, { instruction, files, target, workingDir, facts: ofProgram, source, stage });
      }
      if (!source) content = fingerprintOfWrites(files);
    });
    if (source?.guessed.size) stage.hasGaps = true;
    const brought = source ? copiedTools(source, words.slice(0, -1), stage.image) : [];
    if (brought.length > 0) stage.image = withWrittenFiles(stage.image, {}, brought);
    const hash = String(hashText(content));
    const options = [...option].map(([flag, value]) => `--${flag}=${value} `).join('');
    const owner = option.has('chown') ? `--chown=${option.get('chown')} ` : '';
    const [first = ''] = words;
    const isFolder = (source?.files ?? this.#context).isFolder(normalizePath(first));
    const kind = words.length > 2 || /[*?[]/.test(first) ? 'multi' : isFolder ? 'dir' : 'file';
    const copied = `${kind}:${digestFromName('copied', hash).slice('sha256:'.length)}`;
    this.#commitStep(
      stage,
      this.request.neededOnly
        ? `${name} ${options}${words.join(' ')} # buildkit`
        : `${shellOf(stage).join(' ')} #(nop) ${name} ${owner}${copied} in ${target} `,
      hash,
      before,
    );
  }

  *#source(name: string): Steps<Source> {
    const stage =
      this.#stages.slice(0, -1).find((candidate) => candidate.name !== '' && candidate.name === name.toLowerCase()) ??
      (/^\d+$/.test(name) ? this.#stages.slice(0, -1)[Number(name)] : undefined);
    if (stage) return { files: imageFileSystem(stage.image), image: stage.image, id: stage.id, guessed: stage.guessed };
    const { images } = this.daemon;
    // Catch misspelt stage names here: the simulated registry would otherwise assume an image for any name.
    const names = this.#stages.flatMap((earlier) => earlier.name || []);
    const isAlike = /^build[\w-]*$/.test(name) || closestSpelling(name, names, 1) !== undefined;
    if (isAlike && !images.find(name) && !images.registry.catalogue.has(name))
      throw new DaemonError(
        'not found',
        `pull access denied for ${name}, repository does not exist or may require 'docker login'`,
      );
    const image = yield* this.#image(name, false);
    // An application's image, or an image in which an installer ran, is assumed to have any file that a build copies
    // from it.
    const guessed = new Set(hasUnlistedFiles(image.definition) ? [name] : []);
    return { files: imageFileSystem(image.definition), image: image.definition, id: image.id, guessed };
  }

  *#run(instruction: Instruction, stage: Stage): Steps {
    const { text, flags } = instruction;
    const unusual = flags.find(([flag]) => !['mount', 'network', 'security'].includes(flag));
    if (unusual) throw instructionError(instruction, `the option --${unusual[0]} can't be simulated`);
    const { containers } = this.daemon;
    const script = shebangHeredoc(instruction);
    const line = script?.path ?? runShellText(instruction);
    const variables = variablesIn(stage, this.request.neededOnly);
    const mounts = parseRunMounts(instruction, variables, stage.image.workingDir ?? '/');
    for (const { target } of mounts.filter(({ type }) => type === 'cache'))
      this.#write(stage, (files) => makeFolders(files, target, resolveBuildOwner(stage.image.user, files)));
    const withMounts = { ...stage };
    let content = '';
    for (const mount of mounts) content += yield* this.#mount(mount, instruction, withMounts);
    const secrets: string[] = [];
    if (this.request.secrets.length > 0)
      this.#write(withMounts, (files) => secrets.push(...writeSecrets(mounts, this.request.secrets, files)));
    const args = [...stage.args.keys()].map((name) => [name, variables.get(name)]);
    const argv = execForm(text) ?? [...shellOf(stage), line];
    const createdBy = runHistoryEntry(argv, stage, this.request.neededOnly);
    // The cache stores no files, so a cached step runs again without printing.
    const isSilent = this.#isCached(idAfter(stage, createdBy, content));
    const { container, removed } = this.#container(
      withMounts,
      {
        Entrypoint: [argv[0]!],
        Cmd: argv.slice(1),
        Env: [...args, ...proxyBuildArguments(this.request.args)]
          .map(([name, value]) => `${name}=${value}`)
          .concat(secrets),
      },
      text,
      { NetworkMode: this.request.network, ExtraHosts: this.request.hosts },
    );
    if (script) containers.filesOf(container).give(script.path, script.text, { mode: 0o755 });
    const { madeFrom, madeFromTag } = stage.image;
    const origin = madeFrom && this.daemon.images.registry.catalogue.get(madeFrom, madeFromTag);
    container.builds = { guessed: stage.guessed, ...(origin && { origin }) };
    const stop = container.logs.follow((lines) => {
      // The classic builder prints stderr in red.
      for (const { text: said, stream } of isSilent ? [] : lines)
        this.say({ stream: stream === 'stderr' ? `\x1b[91m${said}\n\x1b[0m` : `${said}\n` });
    });
    const { signal } = this.request;
    const cancel = () => {
      if (signal?.aborted && container.isUp) containers.kill(container, 'KILL');
    };
    signal?.addEventListener('abort', cancel);
    let failure: DaemonError | undefined;
    yield (resume) => {
      container.onceExited(resume);
      containers.start(container, (error) => {
        failure = error;
        if (error) resume();
        else cancel();
      });
    };
    stop();
    signal?.removeEventListener('abort', cancel);
    const { exitCode } = container;
    const before = stage.image.size;
    if (!failure && exitCode === 0) {
      const written = withoutMountChanges(mounts, containers.filesOf(container).state(), stage.image.links);
      stage.image = withWrittenFiles(stage.image, written, container.extraTools);
    }
    yield* removed();
    if (failure) throw failure;
    if (exitCode !== 0) {
      const command = argv.join(' ');
      const why = [...stage.guessed].join(', ');
      const hint = why === '' ? '' : ` (the simulation lacks files of ${why}, which may be the cause)`;
      throw Object.assign(
        new DaemonError('system', `The command '${command}' returned a non-zero code: ${exitCode}${hint}`),
        { exitCode },
      );
    }
    this.#printRemoved(container);
    this.#commitStep(stage, createdBy, content, before);
  }

  /** Adds the files of a mount to a step's image. Returns a fingerprint of those files. */
  *#mount({ type, source, target, from }: RunMount, instruction: Instruction, stage: Stage): Steps<string> {
    if (type === 'tmpfs') this.#write(stage, (files) => makeFolders(files, target, { mode: 0o1777 }));
    if (type === 'ssh' || (type === 'secret' && this.request.secrets.length === 0)) stage.guessed.add('--mount');
    if (type !== 'bind') return '';
    const other = from === undefined ? undefined : yield* this.#source(from);
    if (other?.guessed.size) stage.guessed.add('--mount');
    let content = '';
    this.#write(stage, (to) => {
      const copy = { from: other?.files ?? this.#context, to, sources: [source], target, workingDir: '/', facts: {} };
      if (copyFiles(copy).length > 0 && !other?.guessed.size)
        throw instructionError(instruction, `"${normalizePath(source)}": not found`);
      content = other?.id ?? String(hashText(fingerprintOfWrites(to)));
    });
    return content;
  }
}
