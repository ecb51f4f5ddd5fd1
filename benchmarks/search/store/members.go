package main

import (
	"log"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// changeOf returns the change of members that a client's operation stands for. A new member is a learner until it is promoted.
func changeOf(operation string) (kind pb.ConfChangeType, isChange bool) {
	switch operation {
	case "add":
		return pb.ConfChangeAddLearnerNode, true
	case "promote":
		return pb.ConfChangeAddNode, true
	case "remove":
		return pb.ConfChangeRemoveNode, true
	}
	return 0, false
}

func changesMembers(entries []pb.Entry) bool {
	return slices.ContainsFunc(entries, func(entry pb.Entry) bool { return entry.Type == pb.EntryConfChange })
}

func decodeChange(entry pb.Entry) (change pb.ConfChange) {
	must(change.Unmarshal(entry.Data), "decode a change of members")
	return change
}

// applyChange returns the id of the request, and whether the members are now as it asks. So a client may repeat a change.
func (n *node) applyChange(entry pb.Entry) (id uint64, succeeded bool) {
	change := decodeChange(entry)
	if n.bug == replaySkipsChanges && entry.Index <= n.commitAtStart {
		return change.ID, true
	}
	member, voters := change.NodeID, n.state.roles.Voters
	address, isKnown := n.state.addresses[member]
	switch change.Type {
	case pb.ConfChangeAddLearnerNode:
		if isKnown || member == raft.None || len(change.Context) == 0 {
			return change.ID, address != ""
		}
		n.state.addresses[member] = string(change.Context)
		log.Printf("INFO: added member %x as a learner", member)
	case pb.ConfChangeAddNode:
		if !slices.Contains(n.state.roles.Learners, member) {
			return change.ID, slices.Contains(voters, member)
		}
		log.Printf("INFO: promoted member %x", member)
	case pb.ConfChangeRemoveNode:
		if address == "" || slices.Equal(voters, []uint64{member}) {
			return change.ID, address == ""
		}
		n.state.addresses[member] = ""
		log.Printf("INFO: removed member %x", member)
	}
	n.state.roles = *n.raft.ApplyConfChange(change)
	return change.ID, true
}

// handsOverFirst returns true if the message asks the leader to remove itself. The leader then hands over to its best follower,
// and the client has to ask again: of two voters, the other might never learn that the removal was committed.
func (n *node) handsOverFirst(message pb.Message) bool {
	if message.Type != pb.MsgProp || !changesMembers(message.Entries) {
		return false
	}
	change, status := decodeChange(message.Entries[0]), n.raft.Status()
	if status.RaftState != raft.StateLeader || change.Type != pb.ConfChangeRemoveNode || change.NodeID != n.id {
		return false
	}
	best := raft.None
	for _, id := range n.state.roles.Voters {
		if id != n.id && (best == raft.None || status.Progress[id].Match > status.Progress[best].Match) {
			best = id
		}
	}
	if best != raft.None {
		n.raft.TransferLeader(best)
	}
	return true
}
