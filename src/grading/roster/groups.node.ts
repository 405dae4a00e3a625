/*
 * A platform's download has one upload for each group, and does not list the members. Moodle names it after the group and
 * the group's id, and Canvas after the group and the id of one member.
 */
import { groupBy } from '../../util/algorithms/collections.js';
import type { Origin } from '../downloads/find-origins.js';
import { spellMoodleGroup } from '../downloads/platform-names.js';
import { compactName, isSimilarName, listNameKeys, normalizeName } from '../text/student-names.js';
import { findById, findByName, type Roster } from './roster.node.js';
import type { RosterEntry } from './roster-entries.js';

export interface Group {
  /** Unique in the class. */
  readonly name: string;
  /** Undefined if the roster does not say who they are. */
  readonly members: readonly RosterEntry[] | undefined;
}

/** What tells one upload from the others. */
interface NamedUpload {
  readonly origin: Origin;
  readonly notebooks: readonly string[];
}

const GROUP_WORD = /^(team|group|grupp|grupo|groep|equip[eo])|(team|groupe?|grupp[eo]?|grupo|groep)\d*$/;

/** Finds the group that handed in an upload. Returns undefined if nothing suggests one. */
export function findGroup(
  upload: NamedUpload,
  all: readonly NamedUpload[],
  roster: Roster | undefined,
): Group | undefined {
  const { origin } = upload;
  if (origin.isQuiz || origin.isAnonymous) return undefined;
  const unknown = { name: origin.name, members: undefined };
  const soundsLikeGroup = GROUP_WORD.test(compactName(origin.name));
  if (roster === undefined)
    return origin.platform && (soundsLikeGroup || standsApart(upload, all)) ? unknown : undefined;

  const uploader = findById(roster, origin);
  const groups = listGroups(roster);
  const labelled = groups.find(({ name }) => origin.platform && isSame(name, origin.label));
  if (labelled !== undefined) return labelled;
  const named = groups.filter((group) => isNamedAfter(origin, group));
  if (roster.entries.some(({ name }) => isSimilarName(name, origin.name))) {
    // A group may be named after a member. Only Moodle's id of that student rules it out.
    const isOwn = origin.platform === undefined || (origin.platform === 'Moodle' && uploader !== undefined);
    return !isOwn && named.some(({ members }) => members.length > 1) ? unknown : undefined;
  }

  const includesUploader = (members: readonly RosterEntry[]): boolean =>
    origin.platform !== 'Canvas' || uploader === undefined || members.includes(uploader);
  const exact = named.filter(({ name }) =>
    listSpellings(name, origin).some((one) => isSame(one, origin.name)),
  );
  const candidates = (exact.length > 0 ? exact : named).filter(({ members }) => includesUploader(members));
  const [group] = candidates;
  if (group !== undefined && candidates.every(({ members }) => isSameList(members, group.members))) {
    const hasNamesake = named.some(({ members }) => !isSameList(members, group.members));
    return hasNamesake ? { ...group, name: origin.label } : group;
  }
  if (named.length > 0) return unknown;

  // The name is in no column of groups, but may have been added to any other.
  const rows = findByName(roster, origin.name);
  const isCanvasUser = origin.platform === 'Canvas' && uploader !== undefined;
  if (rows.length > 1 && includesUploader(rows) && (soundsLikeGroup || isCanvasUser))
    return { name: origin.name, members: rows };
  const isSettled = rows.length > 0 || findByName(roster, origin.label).length > 0;
  return origin.platform && !isSettled && (soundsLikeGroup || isCanvasUser) ? unknown : undefined;
}

/** Whether an upload differs from those for other notebooks as a group's would: nobody has its name there. */
function standsApart({ origin, notebooks }: NamedUpload, all: readonly NamedUpload[]): boolean {
  const named = all.filter(
    (one) => one.origin.platform === origin.platform && !one.origin.isQuiz && !one.origin.isAnonymous,
  );
  if (origin.platform === 'Canvas')
    return named.some((one) => one.origin.id === origin.id && !isSimilarName(one.origin.name, origin.name));
  const isPeer = (one: NamedUpload): boolean => one.notebooks.some((name) => notebooks.includes(name));
  const [peers, others] = [
    named.filter(isPeer),
    named.filter((one) => one.notebooks.length > 0 && !isPeer(one)),
  ];
  // There are fewer groups than students.
  if (peers.length === 0 || peers.length >= others.length) return false;
  const keys = new Set(others.flatMap((one) => listNameKeys(one.origin.name)));
  return !peers.some((peer) => listNameKeys(peer.origin.name).some((key) => keys.has(key)));
}

type KnownGroup = Group & { readonly members: readonly RosterEntry[] };

/** Each column of each file is a division of its own: `Group 1` may have other members in another week's worksheet. */
function listGroups({ entries }: Roster): KnownGroup[] {
  const memberships = entries.flatMap((entry) => entry.groups.map((group) => ({ ...group, entry })));
  const byGroup = groupBy(memberships, ({ column, name }) => `${column} ${normalizeName(name)}`);
  return [...byGroup.values()].map((same) => ({
    name: same[0]?.name as string,
    members: [...new Set(same.map(({ entry }) => entry))],
  }));
}

const listSpellings = (group: string, { platform }: Origin): string[] =>
  platform === 'Moodle' ? [group, spellMoodleGroup(group)] : [group];

const isNamedAfter = (origin: Origin, { name, members }: KnownGroup): boolean =>
  listSpellings(name, origin).some((one) => compactName(one) === compactName(origin.name)) ||
  members.some((member) => isMemberCopy(origin, name, member));

/** Older versions of Moodle wrote a copy for each member, named as in `Team Red-Ada Lovelace`, with the member's id. */
const isMemberCopy = ({ platform, name }: Origin, group: string, member: RosterEntry): boolean =>
  platform === 'Moodle' && compactName(`${group}-${member.name}`) === compactName(name);

/** Whether a group's upload has a member's Moodle id: as that member's copy, or because the member handed it in alone. */
export const hasMemberId = (origin: Origin, member: RosterEntry): boolean =>
  member.groups.some(({ name }) => isMemberCopy(origin, name, member)) ||
  member.identifiers.some((identifier) => compactName(identifier) === compactName(origin.label));

const isSame = (one: string, other: string): boolean => normalizeName(one) === normalizeName(other);

const isSameList = (some: readonly RosterEntry[], others: readonly RosterEntry[]): boolean =>
  some.length === others.length && some.every((entry) => others.includes(entry));
