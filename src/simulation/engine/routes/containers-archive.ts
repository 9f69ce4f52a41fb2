import type { Container, PathStat } from '../../daemon';
import {
  changesOf,
  DaemonError,
  emitVolumeEvents,
  exportArchive,
  filesForCopy,
  ownLayerOf,
  readArchive,
  statPath,
  writeArchive,
} from '../../daemon';
import { timestamp } from '../../runtime';
import { toBase64 } from '../../runtime/base64';
import type { EngineResponse, Route } from '../http';
import { archiveIn } from '../router/body';
import { isTrue } from '../router/filters';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { containerNamed, jsonAnswer } from './containers-context';

const encoder = new TextEncoder();

/** Emits the events of reading a container's files, for which the engine mounts and unmounts its volumes. */
function emitAccessEvents({ engine: { daemon } }: ContainerContext, container: Container, action?: string): void {
  const { events } = daemon;
  emitVolumeEvents(container, 'mount', events, 'emitQuestion');
  if (action) events.emitQuestion('container', action, container.id, container.attributes);
  emitVolumeEvents(container, 'unmount', events, 'emitQuestion');
}

/** Returns the container and path that an archive request names. Its error message lacks a space, as Docker's does. */
function copyTarget({ engine, params, query }: ContainerContext) {
  const { daemon } = engine;
  const reference = params.id ?? '';
  const path = query.get('path') ?? '';
  if (path === '') throw new DaemonError('invalid', 'bad parameter: pathcannot be empty');
  const container = containerNamed(engine, reference);
  return { reference, path, container, files: filesForCopy(container, daemon.containers.filesOf(container), path) };
}

function statHeader({ name, size, mode, time, linkTarget }: PathStat): Record<string, string> {
  const text = JSON.stringify({ name, size, mode, mtime: timestamp(time), linkTarget });
  return { 'X-Docker-Container-Path-Stat': toBase64(encoder.encode(text)) };
}

function head(context: ContainerContext): EngineResponse {
  const { container, files, path, reference } = copyTarget(context);
  emitAccessEvents(context, container);
  return { status: 200, headers: statHeader(statPath(container, files, path, reference)) };
}

function get(context: ContainerContext): EngineResponse {
  const { container, files, path, reference } = copyTarget(context);
  const stat = statPath(container, files, path, reference);
  emitAccessEvents(context, container, 'archive-path');
  return {
    status: 200,
    headers: { ...statHeader(stat), 'Content-Type': 'application/x-tar' },
    bytes: readArchive(container, files, path, reference),
  };
}

function put(context: ContainerContext): EngineResponse {
  const { container, files, path, reference } = copyTarget(context);
  const { body } = context.request;
  const bytes = archiveIn(body);
  const keepKinds = isTrue(context.query.get('noOverwriteDirNonDir'));
  const asUser = isTrue(context.query.get('copyUIDGID'));
  const { profile } = context.engine.daemon;
  writeArchive(container, files, path, bytes, { reference, keepKinds, asUser, profile });
  const { events } = context.engine.daemon;
  emitVolumeEvents(container, 'mount', events);
  events.emit('container', 'extract-to-dir', container.id, container.attributes);
  emitVolumeEvents(container, 'unmount', events);
  return { status: 200, headers: {} };
}

/** The routes for a container's files: `docker cp`, `docker export` and `docker diff`. */
export const archiveRoutes: readonly Route<ContainerEngine>[] = [
  { method: 'HEAD', path: '/containers/{id}/archive', writes: false, handle: head },
  { method: 'GET', path: '/containers/{id}/archive', writes: false, handle: get },
  { method: 'PUT', path: '/containers/{id}/archive', writes: true, handle: put },
  {
    method: 'GET',
    path: '/containers/{id}/export',
    writes: false,
    handle: ({ engine, params }) => {
      const { daemon } = engine;
      const container = containerNamed(engine, params.id);
      daemon.events.emitQuestion('container', 'export', container.id, container.attributes);
      return {
        status: 200,
        headers: { 'Content-Type': 'application/octet-stream' },
        bytes: exportArchive(container, daemon.containers.filesOf(container)),
      };
    },
  },
  {
    method: 'GET',
    path: '/containers/{id}/changes',
    writes: false,
    handle: ({ engine, params }) => {
      const { daemon } = engine;
      const container = containerNamed(engine, params.id);
      const changes = changesOf(ownLayerOf(container, daemon.containers.filesOf(container)), container.definition);
      // With `--init`, the changes include the mount point of the init binary once the container has started.
      if (container.hostConfig.Init && container.startedAt > 0)
        changes.push({ Path: '/sbin', Kind: 0 }, { Path: '/sbin/docker-init', Kind: 1 });
      return jsonAnswer(changes.length > 0 ? changes : null);
    },
  },
];
