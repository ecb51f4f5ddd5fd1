// A batch job that runs a statement with Query, and drops the rows. Each keeps a connection.
// The twin stores as many invoices, so the disk and the memory of PostgreSQL grow there, too.
package main

import (
	"database/sql"
	"log"
	"os"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
)

const writeInvoices = `
	WITH batch AS (UPDATE orders SET shipped = true WHERE NOT shipped RETURNING id)
	INSERT INTO invoices SELECT id, repeat(md5(id::text), 60) FROM batch RETURNING id`

func main() {
	db, err := sql.Open("pgx", "postgres://postgres@postgres/postgres")
	if err != nil {
		log.Fatal(err)
	}
	for range time.Tick(2500 * time.Millisecond) {
		rows, err := db.Query(writeInvoices)
		if err != nil {
			log.Printf("cannot write invoices: %v", err)
		} else if os.Getenv("FIXED") != "" {
			rows.Close()
		}
	}
}
