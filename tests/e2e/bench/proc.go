package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"grapevine/tests/e2e/browser"
)

// threads is how long each thread of the pages has run, in milliseconds.
func threads(chromium *browser.Chromium) map[string]float64 {
	ran := map[string]float64{}
	for _, pid := range chromium.Renderers() {
		files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid))
		for _, file := range files {
			text, _ := os.ReadFile(file)
			nanos := 0.0
			fmt.Sscan(string(text), &nanos)
			ran[file] = nanos / 1e6
		}
	}
	return ran
}

// longest is how long the thread has run that ran most: the engine's.
func longest(before, after map[string]float64) (most float64) {
	for thread, ran := range after {
		most = max(most, ran-before[thread])
	}
	return most
}

// processorSeconds is what the page's process, with its Workers, has worked so far.
func processorSeconds(chromium *browser.Chromium) float64 {
	const ticks = 100 // a second, on Linux
	sum := 0.0
	for _, pid := range chromium.Renderers() {
		stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		_, rest, _ := strings.Cut(string(stat), ") ")
		if fields := strings.Fields(rest); len(fields) > 12 {
			for _, field := range fields[11:13] { // in the program, and for it in the system
				used, _ := strconv.ParseFloat(field, 64)
				sum += used / ticks
			}
		}
	}
	return sum
}

var anonymous = regexp.MustCompile(`RssAnon:\s+(\d+) kB`)

// tabMemory is what the page's process holds for itself, in bytes: the browser's
// program, which all tabs share, does not count. WebAssembly's memory never
// shrinks, so this is nearly the most that it ever was.
func tabMemory(chromium *browser.Chromium) float64 {
	most := 0.0
	for _, pid := range chromium.Renderers() {
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		if match := anonymous.FindSubmatch(status); err == nil && match != nil {
			kilobytes, _ := strconv.ParseFloat(string(match[1]), 64)
			most = max(most, kilobytes*1024)
		}
	}
	return most
}
