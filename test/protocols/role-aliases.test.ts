import { expect, test } from 'vitest';
import * as protocols from '../../src/protocols/index.js';

test('the old role names are aliases of the new ones', () => {
  expect(protocols.raft).toBe(protocols.raftNode);
  expect(protocols.gossip).toBe(protocols.gossipNode);
  expect(protocols.mutualExclusion).toBe(protocols.mutualExclusionNode);
});
