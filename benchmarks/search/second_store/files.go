package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"log"
	"os"
)

// encode returns a line for each value: a checksum, and JSON.
func encode[T any](values ...T) (lines []byte) {
	for _, value := range values {
		text, err := json.Marshal(value)
		must(err, "encode a record")
		lines = fmt.Appendf(lines, "%08x %s\n", crc32.ChecksumIEEE(text), text)
	}
	return lines
}

// load returns the values of a file up to the first torn line, or none if there is no such file.
// A file gets its name only when its first line is durable.
func load[T any](name string) (values []T) {
	content, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	must(err, "read "+name)
	for line := range bytes.Lines(content) {
		sum, text, _ := bytes.Cut(bytes.TrimSuffix(line, []byte("\n")), []byte(" "))
		var value T
		if string(sum) != fmt.Sprintf("%08x", crc32.ChecksumIEEE(text)) || json.Unmarshal(text, &value) != nil {
			log.Printf("WARN: dropping the torn end of %s", name)
			break
		}
		values = append(values, value)
	}
	if len(values) == 0 {
		log.Fatalf("FATAL: the file %s has no valid record", name)
	}
	return values
}

// replace gives the file its new content at once and durably, and returns it open at its end.
func replace(name string, content []byte) *os.File {
	file := create(name+".tmp", content)
	must(os.Rename(name+".tmp", name), "rename "+name)
	syncDirectory()
	return file
}

func create(name string, content []byte) *os.File {
	file, err := os.Create(name)
	must(err, "create "+name)
	_, err = file.Write(content)
	must(err, "write "+name)
	must(file.Sync(), "sync "+name)
	return file
}

func syncDirectory() {
	directory, err := os.Open(".")
	must(err, "open the data directory")
	must(directory.Sync(), "sync the data directory")
	directory.Close()
}
