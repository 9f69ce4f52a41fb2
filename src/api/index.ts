/**
 * The Engine API's types, spelt as Docker spells them, with a few pure helpers. Behaviour, validation and defaults live
 * elsewhere. This folder imports no other.
 */
export * from './architecture';
export * from './cluster';
export * from './common';
export * from './container';
export * from './container-spec';
export * from './filters';
export * from './lab';
export * from './lab-dns';
export * from './lab-files';
export * from './lab-http';
export * from './lab-link';
export type { LabPacket } from './lab-packet';
export type * from './lab-trouble';
export * from './network';
export * from './node';
export * from './profile';
export * from './service';
export * from './socket-proxy';
export * from './stats';
export * from './system';
export * from './task';
export * from './timeline';
export * from './volume';
