// One WebSocket for everything that changes. It connects again by itself and continues where it was.
import { ascending, BUSY } from './api';
import { elapsed, now, setClock } from './clock';
import type { Channels } from './contract';
import { onWake, resume } from './resuming';
import { noteDelay, withJitter } from './overload';

/** What this file reads of any message. */
interface Message {
  channel: string;
  market?: number;
  type: 'snapshot' | 'update' | 'error';
  sequence: number;
  previous?: number;
  code?: string;
  message?: string;
  retry_after_ms?: number | null;
}

interface Topic {
  channel: string;
  market?: number;
  sequence?: number;
  receive: (message: Message) => void;
}

const SILENCE_MS = 5_000; // a heartbeat comes every second
const WAKE_SILENCE_MS = 2_000;
const OPENING_MS = 10_000;
const ABSENCE_MS = 30_000; // after so long, more than prices may have changed
const LONGEST_WAIT_MS = 5_000;
const COLLECT_MS = 50; // the changes of one rendering go into one message
const REFUSED_MS = 2_000;

export class Stream {
  /** When the last message came from a server that knew the exchange's present state. */
  heard = elapsed();
  connected = false;
  #socket?: WebSocket;
  /** When the socket was made, or last had a message. */
  #activeAt = 0;
  #wait = 250;
  #hasChangesOnly = true;
  #retry?: ReturnType<typeof setTimeout>;
  #listing?: ReturnType<typeof setTimeout>;
  readonly #topics = new Map<string, Topic>();

  constructor(
    readonly changed: () => void,
    private readonly doubtLogin: () => void,
  ) {
    this.#connect();
    setInterval(() => this.#watch(), 1_000);
    onWake(() => elapsed() - this.#activeAt > WAKE_SILENCE_MS && this.restart());
  }

  get state(): 'live' | 'reconnecting' | 'stale' {
    if (elapsed() - this.heard > SILENCE_MS) return 'stale';
    return this.connected ? 'live' : 'reconnecting';
  }

  /** Calls `receive` with the present state, then with each change. Returns what ends it. */
  subscribe<C extends keyof Channels>(
    channel: C,
    market: number | undefined,
    receive: (message: Channels[C]) => void,
  ): () => void {
    const topic: Topic = { channel, market, receive: (message) => receive(message as Channels[C]) };
    const name = `${channel} ${market ?? ''}`;
    this.#topics.set(name, topic);
    this.#ask(topic);
    return () => {
      if (this.#topics.get(name) !== topic) return;
      this.#topics.delete(name);
      if (market) this.#listSoon();
      else this.#send({ op: 'unsubscribe', channel });
    };
  }

  /** Replaces the connection, as a new login requires. The stream stays live unless the new one fails. */
  restart(): void {
    const old = this.#socket;
    this.#connect();
    old?.close();
  }

  #connect(): void {
    clearTimeout(this.#retry);
    const socket = new WebSocket(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/v1/stream`);
    this.#socket = socket;
    this.#activeAt = elapsed();
    socket.onopen = () => {
      this.#wait = 250;
      this.#topics.forEach((topic) => this.#ask(topic));
    };
    socket.onmessage = ({ data }) => {
      this.#activeAt = elapsed();
      const message = JSON.parse(data);
      for (const one of message.type === 'batch' ? message.messages : [message]) this.#receive(one);
    };
    socket.onclose = () => {
      if (this.#socket !== socket) return;
      this.connected = false;
      this.changed();
      this.#retry = setTimeout(() => this.#connect(), this.#wait * (0.5 + Math.random()));
      this.#wait = Math.min(LONGEST_WAIT_MS, this.#wait * 2);
    };
  }

  /** Replaces a silent connection. Closing it is not enough: on a dead network, that takes a minute or more. */
  #watch(): void {
    if (this.state !== 'stale') return;
    this.changed(); // the age of the prices is shown
    const isOpening = this.#socket?.readyState === WebSocket.CONNECTING;
    if ((this.connected && !isOpening) || elapsed() - this.#activeAt > OPENING_MS) this.restart();
    this.connected = false;
  }

  #recover(topic: Topic | undefined, { code, channel, message, retry_after_ms: leastMs }: Message): void {
    if (this.#hasChangesOnly && message?.includes('changes_only')) {
      this.#hasChangesOnly = false; // during an upgrade, the socket may reach a web process of an earlier version
      return this.#topics.forEach((one) => one.channel === 'account' && this.#ask(one));
    }
    const pauseMs = withJitter(leastMs || REFUSED_MS);
    if (BUSY.includes(code ?? '')) noteDelay('busy', pauseMs);
    if (code === 'login_required') this.doubtLogin();
    if (!channel) this.#listSoon(pauseMs);
    else if (topic && !topic.market)
      setTimeout(() => [...this.#topics.values()].includes(topic) && this.#ask(topic), pauseMs);
  }

  #send(message: object): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  #ask({ channel, market, sequence }: Topic): void {
    if (market) this.#listSoon();
    else
      this.#send({
        op: 'subscribe',
        channel,
        after: sequence,
        ...(channel === 'account' && this.#hasChangesOnly && { changes_only: true }),
      });
  }

  /** Names all markets that the page follows. Their changes come together, four times a second. */
  #listSoon(afterMs = COLLECT_MS): void {
    this.#listing ??= setTimeout(() => {
      this.#listing = undefined;
      const of = (name: string): number[] =>
        ascending(
          [...this.#topics.values()].flatMap(({ channel, market }) => (channel === name && market ? [market] : [])),
        );
      this.#send({ op: 'watch', tickers: of('tickers'), book: of('book'), trades: of('trades') });
    }, afterMs);
  }

  #receive(message: Message & { live?: boolean; time?: number }): void {
    const [was, heardBefore, timeBefore] = [this.state, this.heard, now()];
    if (message.live !== undefined && message.time) setClock(message.time);
    if (message.live !== false) {
      this.heard = elapsed();
      this.connected = true;
    }
    if (was !== this.state) this.changed();
    if (Math.max(this.heard - heardBefore, Math.abs(now() - timeBefore)) > ABSENCE_MS) resume();
    const topic = this.#topics.get(`${message.channel} ${message.market || ''}`);
    if (message.type === 'error') return this.#recover(topic, message);
    if (!topic) return;
    if (message.type === 'update' && message.previous !== topic.sequence) {
      this.#ask(topic); // something is missing
      return;
    }
    topic.sequence = message.sequence;
    topic.receive(message);
  }
}
