// Checks histories of drills with porcupine. It reads one history as JSON from each line, and prints "Ok", "Illegal"
// or, after too long a search, "Unknown".
//
// The model is the whole store with its revision. Others may write to the cluster too, so revisions may have gaps.
package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"math"
	"os"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

type stored struct {
	Key      string
	Value    string
	Revision int64
}

// A write has Keys, and a read has Key. Revision and Seen are nil without an answer.
type request struct {
	Client   string
	Keys     []string
	Key      string
	Value    string
	Invoked  float64
	Returned float64
	Revision *int64
	Seen     *int64
}

type history struct {
	Initial []stored
	Writes  []request
	Reads   []request
	Final   []stored
}

// The revision of a write without an answer is unknown, and stands as 0.
type entry struct {
	value    string
	revision int64
}

type store struct {
	revision int64
	keys     map[string]entry
	// How many reads of the witness have taken place.
	witnessed int
}

// An operation says whether it can take place in a store, and what the store is then.
type operation func(store) (bool, store)

func write(keys []string, written entry) operation {
	return func(before store) (bool, store) {
		after := store{max(before.revision, written.revision), maps.Clone(before.keys), before.witnessed}
		for _, key := range keys {
			after.keys[key] = written
		}
		return written.revision == 0 || written.revision > before.revision, after
	}
}

func header(seen int64) operation {
	return func(before store) (bool, store) {
		return seen >= before.revision, store{seen, before.keys, before.witnessed}
	}
}

func read(key string, got entry, seen int64) operation {
	return func(before store) (bool, store) {
		held := before.keys[key]
		isInOrder, after := header(seen)(before)
		return isInOrder && held.value == got.value && (held.revision == 0 || held.revision == got.revision), after
	}
}

// Dozens of the witness's reads are open at once, and the search would try every subset. Of two reads at one revision,
// the one that began first can always come first, so no legal order is lost.
func inTurn(turn int, step operation) operation {
	return func(before store) (bool, store) {
		isLegal, after := step(before)
		after.witnessed++
		return isLegal && before.witnessed == turn, after
	}
}

// A gap in the revisions has no acknowledged write in it. Without this, the search finds that out only much later.
func afterWrites(recorded history, upTo int64, step operation) operation {
	var latest int64
	for _, one := range recorded.Writes {
		if one.Revision != nil && *one.Revision <= upTo {
			latest = max(latest, *one.Revision)
		}
	}
	return func(before store) (bool, store) {
		if before.revision < latest {
			return false, before
		}
		return step(before)
	}
}

func operationsOf(recorded history) []porcupine.Operation {
	var all []porcupine.Operation
	var last float64
	add := func(from, to float64, step operation) {
		all = append(all, porcupine.Operation{Input: step, Call: int64(from * 1e6), Return: int64(to * 1e6)})
	}
	for _, one := range recorded.Writes {
		last = max(last, one.Returned)
		if one.Revision == nil {
			add(one.Invoked, 1e11, write(one.Keys, entry{one.Value, 0}))
			continue
		}
		written := entry{one.Value, *one.Revision}
		add(one.Invoked, one.Returned, afterWrites(recorded, written.revision-1, write(one.Keys, written)))
		// An earlier attempt had been applied, and the last one has only read the key.
		if one.Seen != nil && *one.Seen != *one.Revision {
			add(one.Invoked, one.Returned, afterWrites(recorded, *one.Seen, read(one.Keys[0], written, *one.Seen)))
		}
	}
	answered := slices.DeleteFunc(recorded.Reads, func(one request) bool { return one.Revision == nil })
	slices.SortFunc(answered, func(a, b request) int {
		return cmp.Or(cmp.Compare(*a.Seen, *b.Seen), cmp.Compare(a.Invoked, b.Invoked))
	})
	turn := 0
	for _, one := range answered {
		last = max(last, one.Returned)
		step := afterWrites(recorded, *one.Seen, read(one.Key, entry{one.Value, *one.Revision}, *one.Seen))
		if one.Client == "witness" {
			step = inTurn(turn, step)
			turn++
		}
		add(one.Invoked, one.Returned, step)
	}
	if recorded.Final != nil {
		final := storeOf(recorded.Final)
		for _, first := range recorded.Initial {
			add(last+1, last+2, read(first.Key, final.keys[first.Key], math.MaxInt64))
			last += 3
		}
	}
	return all
}

func storeOf(all []stored) store {
	made := store{0, map[string]entry{}, 0}
	for _, one := range all {
		made.keys[one.Key] = entry{one.Value, one.Revision}
		made.revision = max(made.revision, one.Revision)
	}
	return made
}

func modelOf(recorded history) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return storeOf(recorded.Initial) },
		Step: func(state, input, _ any) (bool, any) { return input.(operation)(state.(store)) },
		Equal: func(one, other any) bool {
			a, b := one.(store), other.(store)
			return a.revision == b.revision && a.witnessed == b.witnessed && maps.Equal(a.keys, b.keys)
		},
	}
}

func main() {
	input := json.NewDecoder(os.Stdin)
	for {
		var recorded history
		if err := input.Decode(&recorded); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		fmt.Println(porcupine.CheckOperationsTimeout(modelOf(recorded), operationsOf(recorded), 20*time.Second))
	}
}
