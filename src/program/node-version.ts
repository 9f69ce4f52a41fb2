import { engines } from '../../package.json';

// Checks Node's version. This file runs first and uses old syntax, because the rest of the program may need a newer
// Node.
const numbers = (text: string) => text.replace(/^\D+/, '').split('.').map(Number);
const [major = 0, minor = 0] = numbers(engines.node);
const [ownMajor = 0, ownMinor = 0] = numbers(process.version);
if (ownMajor < major || (ownMajor === major && ownMinor < minor)) {
  process.stderr.write(
    `swarmscope: Node ${process.version} is too old. Install Node ${major}.${minor} or newer, then run this again.\n`,
  );
  process.exit(1);
}
