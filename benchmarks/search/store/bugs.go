package main

import (
	"fmt"
	"regexp"
)

// bug is the id of a planted defect, or "none". ../planted/bugs.ts describes each.
type bug string

const (
	writesWaitForIndex        bug = "p01"
	snapshotIsNotSynced       bug = "p02"
	directoryIsNotSynced      bug = "p03"
	voteWaitsForEntries       bug = "p04"
	emptySegmentIsFatal       bug = "p05"
	logDeletedBeforeSnapshot  bug = "p06"
	lostSnapshotIsNotRepeated bug = "p07"
	logResetBeforeSnapshot    bug = "p08"
	shortWriteIsRepeated      bug = "p09"
	snapshotErrorIsIgnored    bug = "p10"
	conflictStaysInLog        bug = "p11"
	snapshotIsMerged          bug = "p12"
	leaseCountsTicks          bug = "p13"
	writesAreRepeated         bug = "p14"
	replaySkipsChanges        bug = "p15"
	recoveryRewritesInPlace   bug = "p16"
)

func parseBug(id string) (bug, error) {
	if !regexp.MustCompile(`^(none|p0[1-9]|p1[0-6])$`).MatchString(id) {
		return "", fmt.Errorf("%q is neither none nor one of p01 to p16", id)
	}
	return bug(id), nil
}
