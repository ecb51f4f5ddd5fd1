module gameday/link_helper

go 1.21
