package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
)

const temporarySuffix = ".tmp"

// syncPath makes a file, or the names in a directory, durable.
func syncPath(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}

// replaceFile gives the path its content in one step. Both syncs are needed for that to survive a power failure.
func replaceFile(path string, content []byte, syncFile, syncDirectory bool) error {
	file, err := os.Create(path + temporarySuffix)
	if err != nil {
		return err
	}
	if _, err = file.Write(content); err == nil && syncFile {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err != nil {
		return err
	}
	if err = os.Rename(file.Name(), path); err != nil || !syncDirectory {
		return err
	}
	return syncPath(filepath.Dir(path))
}

// listFiles returns the paths of the directory's files with the suffix, sorted by name.
func listFiles(directory, suffix string) []string {
	entries, err := os.ReadDir(directory)
	must(err, "list a directory")
	var paths []string
	for _, entry := range entries {
		if strings.HasSuffix(entry.Name(), suffix) {
			paths = append(paths, filepath.Join(directory, entry.Name()))
		}
	}
	return paths
}
