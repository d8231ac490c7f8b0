// One WebSocket for everything that changes. It connects again by itself and continues where it was.
import { ascending } from './api';
import { now, setClock } from './clock';
import type { Channels } from './contract';

/** What this file reads of any message. */
interface Message {
  channel: string;
  market?: number;
  type: 'snapshot' | 'update' | 'error';
  sequence: number;
  previous?: number;
}

interface Topic {
  channel: string;
  market?: number;
  sequence?: number;
  receive: (message: Message) => void;
}

const SILENCE_MS = 5_000; // a heartbeat comes every second
const LONGEST_WAIT_MS = 5_000;
const COLLECT_MS = 50; // the changes of one rendering go into one message
const REFUSED_MS = 3_000;

export class Stream {
  /** When the last message came from a server that knew the exchange's present state. */
  heard = Date.now();
  connected = false;
  #socket?: WebSocket;
  #wait = 250;
  #retry?: ReturnType<typeof setTimeout>;
  #listing?: ReturnType<typeof setTimeout>;
  readonly #topics = new Map<string, Topic>();

  constructor(readonly changed: () => void) {
    this.#connect();
    setInterval(() => this.#watch(), 1_000);
    addEventListener('online', () => this.#watch());
  }

  get state(): 'live' | 'reconnecting' | 'stale' {
    if (Date.now() - this.heard > SILENCE_MS) return 'stale';
    return this.connected ? 'live' : 'reconnecting';
  }

  /** The server's time: a countdown must be right where this device's clock is not. */
  now(): number {
    return now();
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

  /** Replaces the connection, because a login belongs to it. The stream stays live unless the new one fails. */
  restart(): void {
    const old = this.#socket;
    this.#connect();
    old?.close();
  }

  #connect(): void {
    clearTimeout(this.#retry);
    const socket = new WebSocket(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/v1/stream`);
    this.#socket = socket;
    socket.onopen = () => {
      this.#wait = 250;
      this.#topics.forEach((topic) => this.#ask(topic));
    };
    socket.onmessage = ({ data }) => {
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

  #watch(): void {
    if (this.state === 'stale') {
      this.changed(); // the age of the prices is shown
      if (this.connected) this.#socket?.close();
    }
  }

  #send(message: object): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  #ask({ channel, market, sequence }: Topic): void {
    if (market) this.#listSoon();
    else this.#send({ op: 'subscribe', channel, after: sequence });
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
    if (message.live !== undefined && message.time) setClock(message.time);
    const was = this.state;
    if (message.live !== false) {
      this.heard = Date.now();
      this.connected = true;
    }
    if (was !== this.state) this.changed();
    if (message.type === 'error' && !message.channel) this.#listSoon(REFUSED_MS);
    const topic = this.#topics.get(`${message.channel} ${message.market || ''}`);
    if (!topic || message.type === 'error') return;
    if (message.type === 'update' && message.previous !== topic.sequence) {
      this.#ask(topic); // something is missing
      return;
    }
    topic.sequence = message.sequence;
    topic.receive(message);
  }
}
