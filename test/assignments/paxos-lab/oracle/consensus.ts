/* The statements of the warm-ups, tested in random runs. Each function throws at the first violation. */
import assert from 'node:assert';
import type { AnyRole } from 'quorumlab';
import { Cluster, World } from './cluster.ts';

interface Trial {
  readonly world: World;
  readonly cluster: Cluster;
  readonly request: (id: number, value?: string) => void;
  readonly haveAllDecided: () => boolean;
  readonly majority: number;
}

/** Plays runs with each number of nodes, and watches agreement and validity in all of them. */
function repeatTrials(role: AnyRole, runsBySize: Record<number, number>, play: (trial: Trial) => void): void {
  for (const [nodes, runs] of Object.entries(runsBySize)) {
    const world = new World(role, Number(nodes));
    for (let run = 0; run < runs; run++) {
      const requested: unknown[] = [];
      const decisions = new Set<unknown>();
      const cluster = new Cluster(world, {
        onDecision(value) {
          assert(requested.includes(value), `Validity fails with ${nodes} nodes.`);
          assert(decisions.add(value).size === 1, `Agreement fails with ${nodes} nodes in run ${run}.`);
        },
      });
      const request = (id: number, value = ['p', '', 'q'][requested.length % 3]): void => {
        requested.push(value);
        cluster.submit(id, id, { type: 'Request', value });
      };
      const haveAllDecided = (): boolean => cluster.up.every((id) => cluster.decided.has(id));
      play({ world, cluster, request, haveAllDecided, majority: Math.floor(world.ids.length / 2) + 1 });
    }
  }
}

export function requireOneLeader(role: AnyRole): void {
  repeatTrials(
    role,
    { 3: 500, 4: 50, 5: 50, 6: 30, 7: 30 },
    ({ world, cluster, request, haveAllDecided, majority }) => {
      const survivors = world.pickSome(world.pick([majority - 1, majority, majority, world.ids.length]));
      const hasMajority = survivors.length >= majority;
      if (!hasMajority) cluster.up = survivors;
      request(world.pick(survivors), world.pick(['p', '']));
      cluster.disturb({ prompt() {}, restarts: false, duplicates: false, epochs: world.pick([0, 1, 3, 8]) });
      cluster.up = survivors;
      const healing = { isDone: haveAllDecided, delays: [0.5, 1] } as const;
      if (hasMajority)
        assert(
          cluster.heal(healing),
          `One request is not decided by all of ${survivors} among ${world.ids.length} nodes.`,
        );
      else {
        cluster.heal(healing, 60);
        assert(cluster.decided.size === 0, 'A minority decides.');
      }
    },
  );
}

const SAFETY_RUNS = { 3: 20_000, 5: 4000, 7: 300 };
const EPOCHS = [4, 6, 8];

export function requireCompetingLeaders(role: AnyRole, restarts: boolean): void {
  repeatTrials(role, { 3: 300, 5: 100 }, ({ world, cluster, request }) => {
    const [id, value] = [world.pick(world.ids), world.pick(['p', ''])];
    const act = (): void => request(id, value);
    cluster.disturb({ prompt: act, restarts, epochs: world.pick([1, 2, 5]) });
    cluster.loseMessages();
    const isDone = (): boolean => cluster.decided.has(id);
    assert(
      cluster.heal({ isDone, delays: [1, 1], client: { every: 1000, act } }),
      'A repeated request is not decided.',
    );
  });
  repeatTrials(role, SAFETY_RUNS, ({ world, cluster, request }) =>
    cluster.disturb({ prompt: request, restarts, epochs: world.pick(EPOCHS) }),
  );
}

function requestOnce({ request }: Trial): (id: number) => void {
  const asked = new Set<number>();
  return (id) => {
    if (!asked.has(id)) request(id);
    asked.add(id);
  };
}

export function requireTermination(role: AnyRole): void {
  repeatTrials(role, { 3: 20 }, ({ world, cluster, request, haveAllDecided }) => {
    for (const id of world.ids) request(id);
    assert(
      cluster.heal({ isDone: haveAllDecided, delays: [1, 1], outage: 5 }, 3000) && cluster.now <= 500,
      'The retry is not prompt.',
    );
  });
  repeatTrials(role, { 3: 400, 4: 50, 5: 100, 7: 20 }, (trial) => {
    const { world, cluster, haveAllDecided, majority } = trial;
    const prompt = requestOnce(trial);
    cluster.disturb({ prompt, restarts: false, epochs: world.pick([0, 2, 5]) });
    cluster.up = world.pickSome(world.pick([majority, world.ids.length]));
    for (const id of cluster.up) prompt(id);
    cluster.loseMessages();
    const bound = world.pick([1, 30, 300]);
    assert(
      cluster.heal({ isDone: haveAllDecided, delays: [bound * world.pick([0.5, 1]), bound] }),
      `Termination fails with ${world.ids.length} nodes and delays of up to ${bound} ms.`,
    );
  });
  repeatTrials(role, SAFETY_RUNS, (trial) =>
    trial.cluster.disturb({ prompt: requestOnce(trial), restarts: false, epochs: trial.world.pick(EPOCHS) }),
  );
}
