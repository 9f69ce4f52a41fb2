import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { DialRequest, DialResponse } from './dial-transport';
import { DialTransport } from './dial-transport';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const never = new Promise<never>(() => {});
const after = (seconds: number) => new Promise<void>((resolve) => setTimeout(resolve, seconds * 1_000));

function answer(end: () => Promise<void> = async () => {}): DialResponse {
  async function* chunks() {
    yield Buffer.from('OK');
    await end();
  }
  return { status: 200, headers: {}, chunks: chunks(), close: () => {} };
}

function engine(reply: (request: DialRequest) => Promise<DialResponse>) {
  const dial = vi.fn(reply);
  const transport = new DialTransport('prod', { address: 'tcp://there:2375', dial, close: () => {} });
  return { transport, isDropped: () => dial.mock.calls[0]![0].signal!.aborted };
}

/** Advances the clock, and returns the request's result or its error message. */
async function outcome(request: Promise<unknown>, seconds: number): Promise<unknown> {
  const ended = request.catch((error: Error) => error.message);
  await vi.advanceTimersByTimeAsync(seconds * 1_000);
  return Promise.race([ended, 'waits']);
}

describe('a request over a connection', () => {
  it.each([
    ['request', 'GET', '/info'],
    ['request', 'POST', '/containers/a/stop'],
    ['open', 'GET', '/events'],
    ['hijack', 'POST', '/exec/a/start'],
  ] as const)('a request times out within 30 s when the engine is silent: %s %s %s', async (call, method, path) => {
    const { transport, isDropped } = engine(() => never);
    expect(await outcome(transport[call]({ method, path: `${path}?a=1` }), 29)).toContain(
      `tcp://there:2375 did not answer ${method} ${path} within`,
    );
    expect(isDropped()).toBe(true);
    expect(vi.getTimerCount()).toBe(0);
  });

  it.each([
    [() => never, 'did not answer GET /tasks'],
    [() => Promise.reject(new Error('reset')), 'broke off its answer: reset'],
  ])('the error for an incomplete response names the address and the cause', async (end, cause) => {
    const { transport } = engine(async () => answer(end));
    expect(await outcome(transport.request({ method: 'GET', path: '/tasks' }), 29)).toContain(`there:2375 ${cause}`);
  });

  it("a request to stop a container doesn't time out while the engine answers pings", async () => {
    const { transport } = engine(({ path }) => after(path === '/_ping' ? 0 : 100).then(() => answer()));
    const stop = transport.request({ method: 'POST', path: '/v1.50/containers/a/stop?t=100' });
    expect(await outcome(stop, 101)).toMatchObject({ status: 200 });
    expect(vi.getTimerCount()).toBe(0);
  });

  it('an idle event stream stays open without a timeout', async () => {
    const { transport, isDropped } = engine(async () => answer(() => never));
    expect(await outcome(transport.open({ method: 'GET', path: '/events' }), 600)).toMatchObject({ status: 200 });
    expect(isDropped()).toBe(false);
  });

  it('a pending request fails when the transport is closed', async () => {
    const { transport } = engine(() => never);
    const request = transport.request({ method: 'GET', path: '/info' });
    transport.close();
    expect(await outcome(request, 0)).toContain('was closed');
  });
});
