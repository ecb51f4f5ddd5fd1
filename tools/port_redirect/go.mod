module gameday/port_redirect

go 1.21
