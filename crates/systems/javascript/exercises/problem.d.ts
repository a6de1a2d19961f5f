// The interface of a problem in Synod.

/** A request of a client, from its start to its end. */
interface ClientCall {
  client: string;
  /** The server that has replied, or else the one that was asked. */
  server: string;
  request: Message;
  reply?: Message;
  /** Whether it has a reply that is no error. */
  ok: boolean;
  /** The simulated times of the request, and of its reply or timeout, in milliseconds. */
  sent: number;
  ended?: number;
}

/** The run so far. */
interface ProblemRun {
  /** The simulated time, in milliseconds. */
  now: number;
  servers: string[];
  clients: string[];
  parameters: Record<string, any>;
  /** The servers that run, or are paused. */
  up: string[];
  /** The servers that owe progress. Empty while the cluster is not healthy. */
  healthy: string[];
  /** The latest report of each server, also of one that is down. */
  reports: Record<string, Record<string, any>>;
  /** The requests of all clients, in the order in which they were sent. */
  history: ClientCall[];
  /** Whether the node `to` is neither down nor paused, and the link to it from `from` is not cut. */
  canReach(from: string, to: string): boolean;
}

type ProblemEvent =
  | { type: "start"; node: string; lostDisk: boolean }
  | { type: "stop"; node: string }
  | { type: "receive"; node: string; from: string; message: Message }
  | { type: "report"; node: string; before: Record<string, any>; report: Record<string, any> }
  | { type: "send"; node: string; to: string; message: Message }
  | { type: "request" | "reply" | "timeout"; node: string; call: ClientCall };

/** Returns a sentence while the property does not hold. */
type ProblemCheck = (run: ProblemRun) => string | false | null | undefined | void;
type ProblemLane = (run: ProblemRun) => string | { text: string; health?: string } | null | undefined;
type ProblemMainLane = (run: ProblemRun) => string | false | null | undefined;
type ProblemOutcome = (run: ProblemRun) => string | false | null | undefined;
type ProblemObserver = (event: ProblemEvent, run: ProblemRun) => void;
type ProblemRequests = (client: string, number: number, run: ProblemRun) => (Message & { server?: string }) | null | undefined;

interface Problem {
  /** Gives each client its requests, numbered from 1, until it returns nothing. */
  requests(create: ProblemRequests): void;
  /** Adds a property that must always hold. */
  invariant(name: string, statement: string, check: ProblemCheck): void;
  /** Adds a property that a healthy cluster must reach within the time `settle`. */
  progress(name: string, statement: string, check: ProblemCheck): void;
  /** Removes an invariant of the workload. */
  drop(name: string): void;
  /** Adds a lane, whose value is a clause such as "s2 is blocked". */
  lane(title: string, read: ProblemLane): void;
  /** Chooses the main lane by its title, once, before the servers start. */
  mainLane(choose: ProblemMainLane): void;
  /** Says what has become of the run, in a clause such as "the transfer is aborted". */
  outcome(describe: ProblemOutcome): void;
  /** Calls a function with every event. */
  observe(observer: ProblemObserver): void;
}

/** Only the code of a problem has this. */
declare const problem: Problem;
