CREATE TABLE products AS SELECT id, 'Product ' || id AS name FROM generate_series(1, 1000) AS id;
CREATE TABLE orders (id serial PRIMARY KEY, product int NOT NULL, shipped boolean NOT NULL DEFAULT false);
CREATE INDEX ON orders (id) WHERE NOT shipped;
CREATE TABLE invoices (id int PRIMARY KEY, body text NOT NULL);
CREATE RULE announce AS ON INSERT TO orders DO ALSO NOTIFY orders;
