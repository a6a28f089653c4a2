package runs

import (
	"fmt"
	"net/http"
	"strings"

	"grapevine/wasm/edge/handler"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
	"grapevine/wasm/sim"
)

// object is one of JSON. Go writes its keys in order of the alphabet.
type object map[string]any

func catalogue(w http.ResponseWriter, _ *http.Request) {
	handler.ForEveryone(w)
	w.Header().Set("Cache-Control", "public, max-age=3600")
	handler.Answer(w, http.StatusOK, describe(labs.All))
}

// describe is the OpenAPI description of the edge. Its schemas are the labs, by
// their IDs with a '-' for the '/': what a link says behind the '?'.
func describe(all []*lab.Lab) object {
	schemas := object{
		"Error": object{"type": "object", "required": []string{"error"}, "properties": object{"error": object{"type": "string"}}},
		"Unfinished": object{
			"type":        "object",
			"description": "What stands in the place of a run that turns out to be beyond a limit.",
			"required":    []string{"error", "seed"},
			"properties":  object{"error": object{"type": "string"}, "seed": object{"type": "integer", "minimum": 0}},
		},
		"Run": object{
			"type":        "object",
			"description": "What ./build.sh run -json prints for a seed.",
			"required":    []string{"lab", "version", "params", "seed", "digest", "time_us", "events", "metrics", "checks"},
			"properties": object{
				"lab":     object{"type": "string"},
				"version": object{"type": "integer"},
				"params":  object{"type": "object", "additionalProperties": object{"type": "string"}},
				"seed":    object{"type": "integer", "minimum": 0},
				"digest":  object{"type": "string", "description": "Equal runs have equal digests."},
				"time_us": object{"type": "integer", "description": "Virtual time in microseconds."},
				"events":  object{"type": "integer"},
				"metrics": object{"type": "object", "additionalProperties": object{"type": []string{"number", "null"}}},
				"checks": object{"type": "array", "items": object{"type": "object", "properties": object{
					"name": object{"type": "string"}, "ok": object{"type": "boolean"}, "detail": object{"type": "string"}}}},
				"script":  object{"type": "array", "items": object{"type": "string"}},
				"undone":  object{"type": "array", "items": object{"type": "string"}},
				"cut_off": object{"type": "boolean", "description": "The time was up before all was done."},
			},
		},
	}
	for _, l := range all {
		schemas[strings.ReplaceAll(l.ID, "/", "-")] = labSchema(l)
	}
	link := object{"required": true, "content": object{"text/plain": object{"schema": object{
		"type": "string", "maxLength": handler.MaxLinkBytes, "examples": []string{"gossip/rumor?k=1&seed=3"},
		"description": "A run as the address bar has it. The labs and their parameters are among the schemas.",
	}}}}
	line := object{"oneOf": []object{{"$ref": "#/components/schemas/Run"}, {"$ref": "#/components/schemas/Unfinished"}}}
	return object{
		"openapi": "3.1.0",
		"info": object{"title": "Grapevine", "version": "1", "license": object{"name": "Apache-2.0", "identifier": "Apache-2.0"},
			"description": "Runs of distributed protocols on demand, and short links to them."},
		"paths": object{
			"/api": object{"get": operation("about", "What this edge offers, and its limits", nil,
				"200", answerOf("application/json", object{"type": "object"}, "What is open, and how much may be asked for."))},
			"/api/labs": object{"get": operation("labs", "This description", nil,
				"200", answerOf("application/json", object{"type": "object"}, "An OpenAPI description."))},
			"/api/run": object{"post": operation("run", "Play a run, for one seed or for a range", object{
				"requestBody": link,
				"security":    []object{{"key": []string{}}},
				"parameters": []object{
					queryOf("seeds", "The seeds, both included; without it that of the link.", "1..50"),
					queryOf("until", "The instant of virtual time at which to stop. Without it, a link with t= stops there; 99h plays the whole run.", "2.5s"),
				}},
				"200", answerOf("application/x-ndjson", line, "One line for each seed, in order."),
				"400", failure("The link or a parameter is wrong."), "401", failure("The key is wrong."), "403", failure("Runs are off."),
				"413", failure("The body is too long."), "422", failure("This is beyond a limit."))},
			"/api/links": object{"put": operation("shorten", "Give a run a short link", object{"requestBody": link},
				"200", answerOf("application/json", object{"type": "object", "properties": object{
					"name": object{"type": "string"}, "link": object{"type": "string", "format": "uri"}}}, "The same run always has the same name."),
				"400", failure("The link is wrong."), "403", failure("There are no short links here."), "413", failure("The body is too long."),
				"429", failure("Too many links at once."), "503", failure("The store has failed."))},
			"/r/{name}": object{"get": operation("follow", "Go to the run of a short link", object{"parameters": []object{
				{"name": "name", "in": "path", "required": true, "schema": object{"type": "string"}}}},
				"200", object{"description": "What the run is, for who only looks."}, "302", object{"description": "The page with the run, for a browser."},
				"404", object{"description": "There is no such link."}, "503", failure("The store has failed."))},
			"/oembed": object{"get": operation("oembed", "Show a lab in another page, by oEmbed 1.0", object{
				"parameters": []object{queryOf("url", "An address of this edge that leads to a run.", "https://HOST/r/k7m2x9q4"),
					queryOf("maxwidth", "Pixels.", "600"), queryOf("maxheight", "Pixels.", "400"), queryOf("format", "Only json, which is the default.", "json")}},
				"200", answerOf("application/json", object{"type": "object"}, "An iframe, its title and picture."), "404", failure("This is no such address."),
				"501", failure("The format is not json."))},
		},
		"components": object{
			"schemas":         schemas,
			"securitySchemes": object{"key": object{"type": "http", "scheme": "bearer", "description": "What the owner of this edge has set."}},
		},
	}
}

// operation takes the answers as pairs of a status and what it means.
func operation(id, summary string, more object, answers ...any) object {
	responses := object{}
	for i := 0; i < len(answers); i += 2 {
		responses[answers[i].(string)] = answers[i+1]
	}
	o := object{"operationId": id, "summary": summary, "responses": responses}
	for name, value := range more {
		o[name] = value
	}
	return o
}

func answerOf(mediaType string, schema object, description string) object {
	return object{"description": description, "content": object{mediaType: object{"schema": schema}}}
}

func failure(description string) object {
	return answerOf("application/json", object{"$ref": "#/components/schemas/Error"}, description)
}

func queryOf(name, description, example string) object {
	return object{"name": name, "in": "query", "description": description, "schema": object{"type": "string"}, "example": example}
}

func labSchema(l *lab.Lab) object {
	properties := object{}
	for i := range l.Params {
		properties[l.Params[i].Name] = paramSchema(&l.Params[i])
	}
	return object{
		"type": "object", "title": l.ID, "description": l.Claim.En, "x-version": l.Version,
		"properties": properties, "additionalProperties": false,
	}
}

func paramSchema(p *lab.Param) object {
	s := object{"title": p.Label.En, "description": p.Help.En}
	limits := func(inner func(int64) any) {
		s["default"], s["minimum"], s["maximum"] = inner(p.Default), inner(p.Min), inner(p.Max)
	}
	switch p.Kind {
	case lab.Int:
		s["type"] = "integer"
		limits(func(v int64) any { return v })
	case lab.Ratio:
		s["type"] = "number"
		limits(func(v int64) any { return float64(v) / float64(sim.Certain) })
	case lab.Span:
		// JSON has no word for the limits of a length of time.
		s["type"], s["default"] = "string", p.Format(p.Default)
		s["x-minimum"], s["x-maximum"] = p.Format(p.Min), p.Format(p.Max)
		s["description"] = fmt.Sprintf("%s From %s to %s.", p.Help.En, p.Format(p.Min), p.Format(p.Max))
	case lab.Choice:
		var values []string
		for _, o := range p.Choices {
			values = append(values, o.Value)
		}
		s["type"], s["default"], s["enum"] = "string", p.Format(p.Default), values
	case lab.Bool:
		s["type"], s["default"] = "boolean", p.Default != 0
	}
	return s
}
