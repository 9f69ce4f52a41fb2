import type { LibraryFactory, provideShellLibrary } from '../../../unix';
import type { FormerOpener } from '../../journal/former';

/**
 * The frozen module: an earlier release's simulation, packed by `scripts/build/former` as the body of a CommonJS
 * module.
 */
export type FrozenModule = (module: { exports: unknown }, exports: unknown, require: (name: string) => unknown) => void;

/**
 * In a browser, the editor or the web page sets `load` to a function that loads the earlier release's simulation. Node
 * finds that module by itself.
 */
export const frozenModuleLoader: { load?: () => FrozenModule | Promise<FrozenModule> } = {};

/** The exports of the earlier release's packed simulation. */
interface Frozen {
  provideShellLibrary: typeof provideShellLibrary;
  /** Returns the shell library of the earlier release. */
  shellLibrary: () => LibraryFactory;
  convert: FormerOpener;
}

/**
 * Creates the function that opens journals of format 1. Such journals hold only requests, and the IDs that they
 * generate depend on the code of that release. So a frozen copy of that release's simulation replays them and exports
 * its state. The copy is loaded only for such files.
 */
export const formerOpener =
  (load: () => FrozenModule | Promise<FrozenModule>, require: (name: string) => unknown): FormerOpener =>
  async (lines, blobs, options) => {
    const module = { exports: {} };
    (await load())(module, module.exports, require);
    const frozen = module.exports as Frozen;
    frozen.provideShellLibrary(frozen.shellLibrary);
    return frozen.convert(lines, blobs, options);
  };
