CREATE TABLE shops AS SELECT id, 'Shop ' || id AS name FROM generate_series(1, 50) AS id;
ALTER TABLE shops ADD PRIMARY KEY (id);

CREATE FUNCTION cpu_nanoseconds() RETURNS bigint LANGUAGE sql
  RETURN split_part(pg_read_file('/proc/self/schedstat'), ' ', 1)::bigint;

-- Stands in for an aggregate without an index, which takes 60 ms of CPU time.
CREATE FUNCTION revenue(shop integer) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  deadline bigint := cpu_nanoseconds() + 60000000;
  cents bigint;
BEGIN
  WHILE cpu_nanoseconds() < deadline LOOP
    SELECT sum(sale * shop) INTO cents FROM generate_series(1, 1000) AS sale;
  END LOOP;
  RETURN cents;
END $$;
