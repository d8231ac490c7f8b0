// Gets a client's orders and cancels to the exchange in the order of the calls, each once. The Python client's
// `ordered_line.py` does the same, and one model checks both.
//
// Commands leave without waiting for answers. After a refusal, the server refuses the rest of that round too, and the
// line sends them all again in the next one.
//
// After a lost answer, the line waits until no server can pass the old attempts on any more. It then asks which of
// them have run, and repeats only those that no later one has overtaken.
//
// A cancel waits for none of this. It ends the unsent orders that it covers, and passes the others.
import { CommandSocket, MESSAGE_BYTES_MAX, NoSocketError } from './command-socket.js';
import { type Credentials, isBackend } from './credentials.js';
import { ApiError, closedError, errorOf } from './errors.js';
import { Call, type Json, type Kind, type Scope } from './ordered-call.js';
import { byteLength, keepProgram, soon, type Timer } from './platform.js';

/** The server takes no more commands of one connection, apart from as many cancels again. */
const IN_FLIGHT_MAX = 500;
/** Of an attempt, beyond the connection's round trip. It covers a usual change of the leader. */
const LIFETIME_MS = 2_000;
const LIFETIME_MS_MAX = 8_000;
/** For a command that the server has passed on at the last moment to reach the leader. */
const MARGIN_MS = 500;
const PAUSE_MS = 500;
/** A server that takes longer is stuck, even if its heartbeats come. Taker delays do not count. */
const ANSWER_MS = 20_000;
const CHECK_MS = 2_000;
/** A backend has a client for each user, and their idle connections would fill the web process. */
const BACKEND_IDLE_MS = 5_000;
/** These refusals concern one market or order, and can last for an hour. They hold nothing up. */
const STEP_ASIDE = ['market_not_open', 'paused_post_only', 'order_waiting'];
/** So many cancelled scopes are remembered, and so many keys whose call may have run. */
const KEPT = 10_000;

export interface LineSettings {
  server: URL;
  credentials: Credentials;
  timeoutMs: number;
  retryMs: number;
}

const now = (): number => performance.now();
const byRank = (one: Call, other: Call): number => one.rank - other.rank;

/** The calls of one client that have not ended. It connects when the first one is ready. */
export class OrderedLine {
  readonly #settings: LineSettings;
  /** In their order. A cancel stays here as long as later calls must wait for it. */
  #waiting: Call[] = [];
  /** Those that wait for an attempt. */
  readonly #cancels = new Set<Call>();
  readonly #inFlight = new Map<number, Call>();
  /** How many of those are not cancels. */
  #ordersInFlight = 0;
  /** The orders in a taker delay. They hold nothing up. */
  readonly #delayed = new Map<number, Call>();
  /** The calls, other than cancels, that were refused or have lost their answer. */
  #returned: Call[] = [];
  /** Those that wait for their market. Later calls may overtake them. */
  readonly #aside: Call[] = [];
  /** The rank of the latest cancel of each scope. */
  readonly #cancelled = new Map<Scope, number>();
  /** By idempotency key, so that no repeat of such a call says that nothing happened. */
  readonly #unknown = new Map<string, ApiError>();
  #callers = 0;
  #lastRank = 0;
  #lastRun = 0;
  #round = 0;
  #lifetime = LIFETIME_MS;
  #resumeAt = 0;
  #connectAt = 0;
  #lastLeftAt = 0;
  #socket?: CommandSocket;
  #checks?: Timer;
  #timer?: { at: number; handle: Timer };
  #isPlanned = false;
  #isClosed = false;
  #isLookingUp = false;
  #mustReconnect = false;
  /** An order whose answer was lost may reach the exchange until then. */
  inDoubtUntil = 0;

  constructor(settings: LineSettings) {
    this.#settings = settings;
  }

  // What the client calls.

  /** Whether an order before this call may yet be sent. */
  hasOrdersBefore({ rank }: Call): boolean {
    const calls = [...this.#waiting, ...this.#returned, ...this.#aside, ...this.#inFlight.values()];
    return calls.some((one) => one.rank < rank && one.kind === 'order' && !one.isDone);
  }

  /** Gives a call its place. */
  enter(kind: Kind, scopes: readonly Scope[]): Call {
    const call = new Call(kind, ++this.#lastRank, now() + this.#settings.retryMs, scopes);
    this.#waiting.push(call);
    if (++this.#callers === 1) this.#keepAlive();
    return call;
  }

  /** Notes that a caller has returned or given up. Its command is not sent any more. */
  leave(call: Call, reason?: unknown): void {
    if (call.hasLeft) return;
    call.hasLeft = true;
    call.reject(reason);
    this.#cancels.delete(call);
    this.#lastLeftAt = now();
    if (--this.#callers === 0) this.#keepAlive();
    if (this.#waiting.length) this.#plan();
  }

  /** Ends the earlier calls in a cancel's scope, now or when they would be sent. */
  cover(cancel: Call, scopes: readonly Scope[]): void {
    for (const scope of scopes)
      remember(this.#cancelled, scope, Math.max(cancel.rank, this.#cancelled.get(scope) ?? 0));
    for (const call of [...this.#waiting, ...this.#returned, ...this.#aside]) if (!call.doubt) this.#endIfCovered(call);
  }

  /** Returns the answer to a call's command, after all its attempts. */
  send(call: Call, command: Json, key: string): Promise<Json> {
    if (call.isCancel && call.isDone) call.renew();
    call.key = key;
    const message = JSON.stringify({ ...command, id: call.rank, idempotency_key: key });
    if (this.#isClosed) this.#fail(call, closedError());
    else if (byteLength(message) > MESSAGE_BYTES_MAX)
      this.#fail(
        call,
        new ApiError({ status: 'rejected', code: 'body_too_large', message: 'the command is too long' }),
      );
    else if (!this.#endIfCovered(call)) {
      call.message = message;
      if (call.isCancel) this.#cancels.add(call);
      this.#plan();
    }
    return call.result;
  }

  /** Ends the connection. Each caller learns whether its command may have run. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer?.handle);
    if (this.#socket) this.#socket.abort();
    else this.#giveUp(closedError());
  }

  // Sending.

  /** An idle line keeps no program from ending. */
  #keepAlive(): void {
    this.#socket?.keepAlive(this.#callers > 0);
    if (this.#timer) keepProgram(this.#timer.handle, this.#callers > 0);
  }

  /** Goes on after this turn of the event loop, so that its commands share a message. */
  #plan(): void {
    if (this.#isPlanned) return;
    this.#isPlanned = true;
    soon(() => this.#goOn());
  }

  #planAt(at: number): void {
    if (this.#timer && this.#timer.at <= at) return;
    clearTimeout(this.#timer?.handle);
    const wake = (): void => {
      this.#timer = undefined;
      this.#plan();
    };
    this.#timer = { at, handle: setTimeout(wake, Math.max(1, Math.ceil(at - now()))) };
    this.#keepAlive();
  }

  #goOn(): void {
    this.#isPlanned = false;
    if (this.#isClosed) return;
    const [time, socket] = [now(), this.#socket];
    this.#dropEnded();
    this.#takeBack(time);
    if (!socket) {
      const hasUnsent = this.#waiting.some((call) => !call.isCancel && !call.isDone);
      if (!hasUnsent && !this.#returned.length && !this.#cancels.size) return;
      return time < this.#connectAt ? this.#planAt(this.#connectAt) : this.#connect();
    }
    if (this.#mustReconnect && socket.isOpen && !this.#inFlight.size) socket.abort();
    if (!socket.isOpen) return;
    if (this.#returned.length && !this.#ordersInFlight) this.#recover(socket, time);
    this.#isLookingUp &&= this.#ordersInFlight > 0;
    const isHeld = this.#returned.length > 0 || this.#isLookingUp || time < this.#resumeAt;
    if (time < this.#resumeAt) this.#planAt(this.#resumeAt);
    const leaving = [...(isHeld ? [] : this.#nextInOrder()), ...this.#dueCancels(time)].sort(byRank);
    if (leaving.length) this.#write(socket, leaving, time, false);
    else if (!this.#waiting.length && !this.#inFlight.size && !this.#returned.length) this.#lifetime = LIFETIME_MS;
  }

  #dropEnded(): void {
    const first = this.#waiting.findIndex((call) => !this.#hasEnded(call));
    this.#waiting.splice(0, first < 0 ? Infinity : first);
  }

  /** Takes back the calls whose market has opened, and ends those that are overtaken. */
  #takeBack(time: number): void {
    for (const call of this.#aside.splice(0)) {
      if (call.rank < this.#lastRun) this.#fail(call, overtaken(call.refusal!));
      else if (call.notBefore <= time) this.#returned.push(call);
      else if (!call.isDone) {
        this.#aside.push(call);
        this.#planAt(call.notBefore);
      }
    }
  }

  /** Whether later calls may leave, although this one is not taken from the line. */
  #hasEnded(call: Call): boolean {
    if (call.kind === 'cancel_many') return call.hasLeft && !this.#inFlight.has(call.rank);
    return call.isDone || (call.isCancel && call.message !== '');
  }

  /** Takes the calls from the front of the line that may leave. Cancels leave by themselves. */
  #nextInOrder(): Call[] {
    const room = IN_FLIGHT_MAX - this.#inFlight.size - this.#cancels.size;
    const leaving: Call[] = [];
    let taken = 0;
    for (const call of this.#waiting) {
      if (!this.#hasEnded(call)) {
        if (call.isCancel || !call.message || leaving.length >= room) break;
        leaving.push(call);
      }
      taken++;
    }
    this.#waiting.splice(0, taken);
    return leaving;
  }

  #dueCancels(time: number): Call[] {
    const room = 2 * IN_FLIGHT_MAX - this.#inFlight.size;
    const due: Call[] = [];
    for (const call of this.#cancels) {
      if (due.length >= room) break;
      if (call.notBefore > time) this.#planAt(call.notBefore);
      else due.push(call);
    }
    for (const call of due) this.#cancels.delete(call);
    return due;
  }

  #write(socket: CommandSocket, calls: Call[], time: number, isLookUp: boolean): void {
    const expiresAt = time + this.#lifetime + socket.roundTripMs;
    for (const call of calls) {
      [call.writtenAt, call.expiresAt, call.isLookingUp] = [time, expiresAt, isLookUp];
      this.#inFlight.set(call.rank, call);
      if (!call.isCancel) this.#ordersInFlight++;
    }
    const messages = calls.map(({ message }) => message);
    socket.send(messages, this.#round, expiresAt, isLookUp);
  }

  /** Asks about the calls in doubt. Once there are none, begins the next round. */
  #recover(socket: CommandSocket, time: number): void {
    const returned = this.#returned.sort(byRank);
    const inDoubt = returned.filter(({ doubt }) => doubt);
    if (inDoubt.length) {
      if (time < this.#resumeAt) return;
      this.#returned = [...returned.filter(({ doubt }) => !doubt), ...inDoubt.slice(IN_FLIGHT_MAX)];
      this.#write(socket, inDoubt.slice(0, IN_FLIGHT_MAX), time, true);
      this.#isLookingUp = true;
      return;
    }
    this.#returned = [];
    for (const call of returned) if (call.rank < this.#lastRun) this.#fail(call, overtaken(call.refusal!));
    this.#waiting = [...returned.filter((call) => !this.#endIfCovered(call)), ...this.#waiting].sort(byRank);
    this.#round++;
    this.#giveUp(returned[0]!.refusal!, Math.max(time, this.#resumeAt), { sparesCancels: true });
  }

  // Answers.

  #takeAnswer(rank: number, answer: Json): void {
    const call = this.#inFlight.get(rank) ?? this.#delayed.get(rank);
    if (!call) return;
    if (this.#inFlight.delete(rank) && !call.isCancel) this.#ordersInFlight--;
    this.#delayed.delete(rank);
    const error = errorOf(answer);
    if (error) this.#takeError(call, error);
    else {
      if (!call.isCancel) this.#lastRun = Math.max(this.#lastRun, rank);
      if (answer.status !== 'pending') call.resolve(answer);
      else {
        call.hasRun = true;
        this.#delayed.set(rank, call);
      }
    }
    const unsent = this.#waiting.length + this.#returned.length + this.#aside.length + this.#cancels.size;
    if (unsent || this.#mustReconnect) this.#plan();
  }

  #takeError(call: Call, error: ApiError): void {
    const isUnknown = error.status === 'unknown';
    if (error.code === 'server_stopping') this.#mustReconnect = true;
    if (error.code === 'request_too_late') {
      const slower = 2 * (call.expiresAt - call.writtenAt); // The server or the way there is slow.
      this.#lifetime = Math.min(Math.max(this.#lifetime, slower), LIFETIME_MS_MAX);
    }
    if (error.code === 'not_executed' && !call.hasRun) {
      call.doubt = undefined;
      this.#takeRefusal(call, lostConnection('refused'), 0);
    } else if (error.isFromEngine) {
      [call.doubt, call.hasRun] = [undefined, false]; // Only that shows that no earlier attempt has run either.
      this.#fail(call, error);
    } else if (error.status === 'rejected' || (call.kind === 'change' && call.isLookingUp && isUnknown)) {
      this.#fail(call, error);
    } else {
      if (isUnknown || call.hasRun) this.#doubt(call, isUnknown ? error : lostConnection('unknown'));
      this.#takeRefusal(call, error, error.retryAfterMs || (isUnknown ? PAUSE_MS : 0));
    }
  }

  /** Lets nothing follow an attempt without a result until that can no longer run. */
  #doubt(call: Call, error: ApiError): void {
    call.doubt = error;
    if (call.isLookingUp || call.hasRun || call.kind === 'cancel_one') return;
    const until = call.expiresAt + MARGIN_MS;
    this.#resumeAt = Math.max(this.#resumeAt, until);
    if (!call.isCancel) this.inDoubtUntil = Math.max(this.inDoubtUntil, until);
  }

  /** Plans another attempt of a call that has no final answer. */
  #takeRefusal(call: Call, error: ApiError, pauseMs: number): void {
    const again = now() + pauseMs;
    call.refusal = error;
    if (!call.isCancel && !call.doubt && STEP_ASIDE.includes(error.code)) {
      call.notBefore = again;
      if (again > call.deadline) this.#fail(call, error);
      else if (!this.#endIfCovered(call)) this.#aside.push(call);
    } else if (!call.isCancel) {
      this.#resumeAt = Math.max(this.#resumeAt, again);
      if (!call.doubt) this.#endIfCovered(call);
      else if (this.#resumeAt > call.deadline) {
        this.#fail(call, error);
        call.doubt = undefined; // It returns only so that the next round begins.
      }
      this.#returned.push(call);
    } else if (again > call.deadline) this.#fail(call, error);
    else if (!call.isDone) {
      call.notBefore = again;
      this.#cancels.add(call);
    }
  }

  /** Ends an unsent call if a later cancel covers it, and returns whether it has ended. */
  #endIfCovered(call: Call): boolean {
    if (!call.isDone && call.scopes.some((scope) => (this.#cancelled.get(scope) ?? 0) > call.rank)) {
      const message = 'a later cancel has ended this call before it reached the exchange';
      this.#fail(call, new ApiError({ status: 'rejected', code: 'cancelled_unsent', message }));
    }
    return call.isDone;
  }

  /** Ends a call. It ends as `unknown` unless it is certain that nothing has happened. */
  #fail(call: Call, cause: ApiError): void {
    let error = cause;
    if (call.doubt || call.hasRun) {
      error = call.doubt ?? lostConnection('unknown');
      if (!call.isCancel) this.#lastRun = Math.max(this.#lastRun, call.rank);
    } else if (!error.isFromEngine) error = this.#unknown.get(call.key) ?? error;
    if (call.isDone) return;
    if (error.status === 'unknown') remember(this.#unknown, call.key, error);
    call.reject(error.as(error.status, call.key));
  }

  /** Ends the calls that wait for an attempt, if their patience ends before a time. */
  #giveUp(error: ApiError, before = Infinity, { sparesCancels = false } = {}): void {
    for (const call of [...this.#returned, ...this.#aside, ...this.#waiting, ...this.#cancels]) {
      const isUnsent = call.isCancel ? this.#cancels.has(call) : call.message !== '';
      if (!isUnsent || call.deadline >= before || (call.isCancel && sparesCancels)) continue;
      this.#fail(call, error);
      this.#cancels.delete(call);
      [call.doubt, call.hasRun] = [undefined, false];
    }
  }

  // The connection.

  #connect(): void {
    const { server, credentials, timeoutMs } = this.#settings;
    const socket = new CommandSocket(server, credentials, timeoutMs, {
      onOpen: () => {
        this.#mustReconnect = false;
        this.#connectAt = now() + PAUSE_MS; // In case that it ends at once.
        this.#checks = keepProgram(
          setInterval(() => this.#check(socket), CHECK_MS),
          false,
        );
        this.#plan();
      },
      onAnswer: (rank, answer) => this.#takeAnswer(rank, answer),
      onEnd: (failure) => this.#noteEnd(failure),
    });
    this.#socket = socket;
    this.#keepAlive();
  }

  /** Takes the end of a connection, whatever has caused it. */
  #noteEnd(failure: ApiError | undefined): void {
    const lost = [...this.#inFlight.values(), ...this.#delayed.values()];
    clearInterval(this.#checks);
    [this.#socket, this.#ordersInFlight] = [undefined, 0];
    this.#inFlight.clear();
    this.#delayed.clear();
    for (const call of lost) this.#doubt(call, call.doubt ?? lostConnection('unknown'));
    for (const call of lost) this.#takeRefusal(call, lostConnection('refused'), 0);
    if (this.#isClosed) return this.#giveUp(closedError());
    if (failure) this.#takeFailure(failure);
    this.#plan();
  }

  /** Notes that no connection could be opened. */
  #takeFailure(error: ApiError): void {
    if (error instanceof NoSocketError) {
      for (const cancel of this.#cancels) cancel.reject(error); // Their callers try HTTP.
      this.#cancels.clear();
    }
    if (error.status === 'rejected') {
      this.#giveUp(error);
      this.#returned = [];
    } else {
      this.#connectAt = now() + Math.max(error.retryAfterMs, PAUSE_MS);
      this.#giveUp(error, this.#connectAt);
      this.#returned = this.#returned.filter((call) => call.doubt || !call.isDone);
    }
  }

  #check(socket: CommandSocket): void {
    const [oldest] = this.#inFlight.values();
    if (oldest && now() - oldest.writtenAt > ANSWER_MS) socket.abort();
    const isIdle = !this.#callers && !this.#inFlight.size && !this.#delayed.size;
    if (isIdle && isBackend(this.#settings.credentials) && now() - this.#lastLeftAt > BACKEND_IDLE_MS) socket.abort();
    socket.checkSilence();
  }
}

/** Sets an entry as the newest, and drops the oldest if there are too many. */
function remember<Value>(entries: Map<string, Value>, name: string, value: Value): void {
  entries.delete(name);
  entries.set(name, value);
  if (entries.size > KEPT) entries.delete(entries.keys().next().value!);
}

function lostConnection(status: 'unknown' | 'refused'): ApiError {
  const code = status === 'unknown' ? 'outcome_unknown' : 'exchange_unreachable';
  return new ApiError({ status, code, message: 'the connection was lost before the answer' });
}

function overtaken({ code, message, retryAfterMs }: ApiError): ApiError {
  const said = `${message}. A later call has run, so this is not repeated`;
  return new ApiError({ status: 'refused', code, message: said, retry_after_ms: retryAfterMs });
}
