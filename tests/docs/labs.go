package docs

import (
	"fmt"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
)

// Labs returns the text of docs/labs.md.
func Labs() (string, error) {
	var b strings.Builder
	b.WriteString(`# The labs

Generated from the labs' own tables by ` + "`go test ./tests/docs -rewrite`" + `; do not edit.

Every lab runs without a browser: ` + "`./build.sh run LAB name=value ...`" + `. So does what is open in the page: ` + "`./build.sh run -link LINK`" + `.

| lab | what it shows |
|---|---|
`)
	for _, l := range labs.All {
		fmt.Fprintf(&b, "| [%s](#%s) | %s |\n", l.ID, anchor(l.ID), l.Title.En)
	}
	for _, l := range labs.All {
		if err := writeLab(&b, l); err != nil {
			return "", err
		}
	}
	return b.String(), nil
}

// anchor is what a heading is called in an address: the usual renderers keep
// letters, digits and hyphens.
func anchor(heading string) string { return strings.ReplaceAll(heading, "/", "") }

func writeLab(b *strings.Builder, l *lab.Lab) error {
	fmt.Fprintf(b, "\n## %s\n\n%s (version %d)\n\n", l.ID, l.Claim.En, l.Version)
	b.WriteString("| parameter | values | default | what it does |\n|---|---|---|---|\n")
	for i := range l.Params {
		p := &l.Params[i]
		fmt.Fprintf(b, "| `%s` | %s | %s | %s |\n", p.Name, values(p), p.Format(p.Default), p.Help.En)
	}
	play, _, err := lab.Open(lab.Run{Lab: l, Seed: 1})
	if err != nil {
		return err
	}
	b.WriteString("\n| check | must hold | the claim |\n|---|---|---|\n")
	for _, c := range play.Checks() {
		fmt.Fprintf(b, "| `%s` | %s | %s |\n", c.Check.Name, c.Check.Kind, c.Check.Claim.En)
	}
	if len(l.Orders) > 0 {
		b.WriteString("\n| order | what it does |\n|---|---|\n")
	}
	for _, o := range l.Orders {
		fmt.Fprintf(b, "| `%s` | %s |\n", order(&o), o.Label.En)
	}
	if len(l.Presets) > 0 {
		b.WriteString("\n| preset | settings | |\n|---|---|---|\n")
	}
	for i := range l.Presets {
		p := &l.Presets[i]
		fmt.Fprintf(b, "| %s | %s | %s |\n", p.Label.En, settings(p), fails(p))
	}
	return nil
}

func values(p *lab.Param) string {
	switch p.Kind {
	case lab.Choice:
		var all []string
		for _, c := range p.Choices {
			all = append(all, "`"+c.Value+"`")
		}
		return strings.Join(all, ", ")
	case lab.Bool:
		return "`true`, `false`"
	}
	return p.Format(p.Min) + " to " + p.Format(p.Max)
}

// order is an order as a script has it, to the first node that takes it.
func order(o *lab.Button) string {
	node := "NODE"
	if o.Role != "" {
		node = o.Role + "/0"
	}
	return strings.ReplaceAll(o.Form, "{a}", node)
}

func settings(p *lab.Preset) string {
	var all []string
	for _, s := range p.Settings {
		all = append(all, fmt.Sprintf("`%s=%s`", s.Name, s.Value))
	}
	if p.Seed > 1 {
		all = append(all, fmt.Sprintf("`seed=%d`", p.Seed))
	}
	if p.Script != nil && len(p.Script) == 0 {
		all = append(all, "`do=`")
	}
	for _, s := range p.Script {
		all = append(all, fmt.Sprintf("`%v %s`", s.At, s.Do))
	}
	return strings.Join(all, " ")
}

func fails(p *lab.Preset) string {
	if p.Fails == "" {
		return ""
	}
	return "shows `" + strings.ReplaceAll(p.Fails, " ", "`, `") + "` failing"
}
