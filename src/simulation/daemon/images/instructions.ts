import type { ImageDefinition } from './definition';

/** Returns the instructions that would produce a catalogue image's settings, newest first, in BuildKit's format. */
export function instructionsOf(image: ImageDefinition): readonly string[] {
  const list = (words: readonly string[] = []) =>
    words.length > 0 && `[${words.map((word) => JSON.stringify(word)).join(' ')}]`;
  const { exposedPorts = [], volumes = [], env = [], labels = {} } = image;
  const settings = [
    ['CMD', list(image.command)],
    ['STOPSIGNAL', image.stopSignal],
    ['EXPOSE', exposedPorts.length > 0 && `map[${exposedPorts.map((port) => `${port}:{}`).join(' ')}]`],
    ['ENTRYPOINT', list(image.entrypoint)],
    ['USER', image.user],
    ['WORKDIR', image.workingDir],
    ['VOLUME', volumes.length > 0 && `[${volumes.join(' ')}]`],
    // The builder sets the default PATH without an instruction.
    ...env
      .filter((pair) => !/^PATH=\/usr\/local\/sbin:.*:\/bin$/.test(pair))
      .map((pair) => ['ENV', pair])
      .reverse(),
    ...Object.entries(labels).map((pair) => ['LABEL', pair.join('=')]),
  ];
  return settings.filter(([, value]) => value).map((words) => words.join(' '));
}
