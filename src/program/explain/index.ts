// The commands that need the pages of all codes, built as one bundle.
export { completion } from '../completion';
export { explain } from './command';
