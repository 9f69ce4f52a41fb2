import type http from 'node:http';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, WebSocketServer } from 'ws';
import type { EngineResponse } from '../http';
import type { RawInput } from './raw-connection';
import { rawSink } from './raw-connection';

const server = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload: 1024 * 1024 });

export function isWebSocket({ headers }: http.IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === 'websocket';
}

/**
 * Upgrades a hijacked connection to a WebSocket: each write is a message, and each message is input. `head` holds the
 * bytes that were already read.
 */
export function upgradeToWebSocket(
  request: http.IncomingMessage,
  socket: Duplex,
  head: Buffer,
  input: RawInput,
  answer: EngineResponse,
): void {
  server.handleUpgrade(request, socket, head, (client) => {
    const line = createWebSocketStream(client);
    // Disconnect a client that violates the protocol.
    line.on('error', () => line.destroy());
    input.open(line);
    answer.stream?.(rawSink(line));
  });
}
