import { expect, test } from 'vitest';
import * as experiments from '../../src/experiments/index.js';
import * as root from '../../src/index.js';
import * as protocols from '../../src/protocols/index.js';

test('the old role names are aliases of the new ones', () => {
  expect(protocols.raft).toBe(protocols.raftNode);
  expect(protocols.gossip).toBe(protocols.gossipNode);
  expect(protocols.mutualExclusion).toBe(protocols.mutualExclusionNode);
});

test('the root exports the experiments under the old names, and the roles under the new ones', () => {
  const { raft, gossip, mutualExclusion } = experiments;
  const { raftNode, gossipNode, mutualExclusionNode } = protocols;
  expect({ ...root }).toMatchObject({
    raft,
    gossip,
    mutualExclusion,
    raftNode,
    gossipNode,
    mutualExclusionNode,
  });
});
