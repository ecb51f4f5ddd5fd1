module gameday/link_filter

go 1.21
