// The parts of the CLI that the editor needs. They form a separate bundle, which loads with the first terminal or shell
// script.

import '../../../guests/install';

export { complete, completeAt } from '../../../cli/completion';
export { commandAt } from '../../../cli/completion/command-line';
export { dockerPlace } from '../../../cli/completion/docker';
export { engineAt } from '../../../cli/shell/engines';
export { hostPrograms } from '../../../cli/shell/programs';
export { CellShell } from '../../../cli/terminal/cell-shell';
export { Session } from '../../../cli/terminal/session';
export { ShownText } from '../../../cli/terminal/shown-text';
export { loadShellLibrary } from '../../../engine/listeners/shell-library';
export { machineTools } from '../../../machine-tools';
export { promptGuesses } from '../../../tutorials/prompt-guesses';
