import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram, requireProgram } from '../support/programs.ts';

/**
 * A private Redis on loopback, with a password and a temporary data folder. A test that starts one needs the `redis`
 * tag, and `redis-tls` to connect over TLS.
 */
export class Redis {
  static readonly PASSWORD = 'pass:w/rd';
  /** Whoever connects with TLS has to trust it: NODE_EXTRA_CA_CERTS. */
  readonly certificate: string;
  private readonly executable = requireProgram('redis');
  private readonly folder = mkdtempSync(join(tmpdir(), 'quorumlab-redis-'));
  private readonly ports: readonly [number, number];
  private readonly tlsArguments: readonly string[];
  private server: ChildProcess | undefined;

  private constructor(ports: readonly [number, number]) {
    this.ports = ports;
    this.certificate = join(this.folder, 'certificate.pem');
    this.tlsArguments = findProgram('redis-tls') ? this.configureTls() : [];
  }

  /** Creates a self-signed certificate, and returns the server arguments that use it. */
  private configureTls(): string[] {
    const key = join(this.folder, 'key.pem');
    // Without named_curve, the LibreSSL of macOS writes explicit curve parameters, which TLS 1.3 does not allow.
    const request =
      `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -pkeyopt ec_param_enc:named_curve
      -nodes -days 2 -subj /CN=localhost -addext subjectAltName=DNS:localhost`.split(/\s+/);
    execFileSync('openssl', [...request, '-keyout', key, '-out', this.certificate], { stdio: 'pipe' });
    return [
      ...['--tls-port', String(this.ports[1]), '--tls-auth-clients', 'no'],
      ...['--tls-cert-file', this.certificate, '--tls-key-file', key],
    ];
  }

  static async started(): Promise<Redis> {
    const redis = new Redis([await freePort(), await freePort()]);
    await redis.start();
    return redis;
  }

  address(password = Redis.PASSWORD): string {
    return `redis://:${encodeURIComponent(password)}@127.0.0.1:${this.ports[0]}`;
  }

  get addressWithTls(): string {
    requireProgram('redis-tls');
    return `rediss://:${encodeURIComponent(Redis.PASSWORD)}@localhost:${this.ports[1]}`;
  }

  async start(): Promise<void> {
    const args = [
      ...['--bind', '127.0.0.1', '-::1', '--port', String(this.ports[0]), '--requirepass', Redis.PASSWORD],
      ...['--appendonly', 'yes', '--dir', this.folder, ...this.tlsArguments],
    ];
    const server = spawn(this.executable, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.server = server;
    let said = '';
    for await (const text of server.stdout) {
      said += text;
      if (said.includes('Ready to accept connections')) break;
    }
    if (server.exitCode !== null) throw new Error(`Redis did not start: ${said}`);
  }

  async stop(): Promise<void> {
    if (this.server === undefined || this.server.exitCode !== null) return;
    this.server.kill();
    await once(this.server, 'exit');
  }

  async remove(): Promise<void> {
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { port: number };
  server.close();
  return port;
}
