/*
 * The edition of lab 1 in which Paxos for one value had points, and the store was a single stage. A copy of that edition keeps
 * these stages and their points. An update moves those that a student has started to the notebook's end, where they still count.
 */
import type { AnyRole } from '../../model/role.js';
import { assignment, writtenAnswer } from '../authoring/assignment.js';
import { checkChangingMajorities } from '../paxos-lab/changing-majorities.js';
import {
  checkCompetingServers,
  checkEmptyValues,
  checkOneServerDown,
  checkOwnStore,
  checkRestarts,
} from '../paxos-lab/store-checks.js';
import { warmUpBasic, warmUpLiveness, warmUpRecovery, warmUpSafety } from '../paxos-lab/warm-ups.js';

type Stage = typeof warmUpBasic;

const addPoints = ({ definition }: Stage, name: string, points: number): Stage =>
  assignment<AnyRole>({ ...definition, name, id: name, points });

export const paxosBasic = addPoints(warmUpBasic, 'paxosBasic', 3);
export const paxosSafety = addPoints(warmUpSafety, 'paxosSafety', 5);
export const paxosRecovery = addPoints(warmUpRecovery, 'paxosRecovery', 3);
export const paxosLiveness = addPoints(warmUpLiveness, 'paxosLiveness', 4);

export const paxosStore = assignment<AnyRole>({
  name: 'paxosStore',
  points: 6,
  checks: {
    'own protocol': checkOwnStore,
    'competing servers': (answer) => checkCompetingServers(answer, true),
    'one server down': checkOneServerDown,
    'empty values': checkEmptyValues,
    'changing majorities': (answer) => checkChangingMajorities(answer),
    restarts: checkRestarts,
  },
  hints: [
    'Run one instance of your Paxos for each slot of the log: add a slot number to every message, and keep one acceptor state per slot.',
    'Propose a command for the first slot whose value you do not know. If another command wins that slot, try the next. Apply the slots in order.',
    'With a leader, find the first result that a later leader contradicts. Why could that server be elected, and what did a restart erase? In Raft, compare last terms before lengths, and commit by counting only entries of the current term.',
    'A server cannot know that its copy is current, even if it was the leader a moment ago. Put reads into the log too.',
    'A retried command can be chosen in two slots. How can every server recognize the second one, and what is its client still waiting for?',
  ],
});

export const paxosReport = writtenAnswer({
  id: 'paxos-report',
  points: 4,
  rubric:
    'Both plots show the own protocol for 3, 5 and 7 nodes, and the text quotes values from them (1). Derives the message count without loss from the protocol (1). Explains a difference from the library by a design choice, such as timeouts or how nodes learn (1). Explains how the number of nodes changes the success rate at high loss (1).',
});
