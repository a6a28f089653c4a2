package ui

import (
	"strings"
	"syscall/js"
)

// The visitor's language and theme come from the address' query, or else from localStorage.

func chooseLang(query js.Value) Lang {
	for _, text := range []string{asked(query, "lang"), js.Global().Get("navigator").Get("language").String()} {
		switch {
		case strings.HasPrefix(text, "zh"):
			return Chinese
		case strings.HasPrefix(text, "en"):
			return English
		}
	}
	return English
}

func chooseTheme(query js.Value) Theme {
	switch theme := Theme(asked(query, "theme")); theme {
	case Light, Dark:
		return theme
	}
	return Auto
}

// asked is what the address' query asks for, or else what the browser
// remembers, "" if neither does.
func asked(query js.Value, name string) string {
	value := strings.ToLower(parameter(query, name))
	if value != "" {
		return value
	}
	try(func() {
		if v := storage().Call("getItem", "grapevine-"+name); v.Truthy() {
			value = v.String()
		}
	})
	return value
}

func parameter(query js.Value, name string) string {
	if value := query.Call("get", name); value.Truthy() {
		return value.String()
	}
	return ""
}

// remember keeps a choice for the next visit, and in the address where the
// address had one, so that reloading does not bring the old one back.
func remember(name, value string) {
	try(func() { storage().Call("setItem", "grapevine-"+name, value) })
	url := js.Global().Get("URL").New(js.Global().Get("location").Get("href"))
	if params := url.Get("searchParams"); params.Call("has", name).Bool() {
		params.Call("set", name, value)
		history("replaceState", url.Get("href").String())
	}
}

// storage is localStorage, to be called within try. Where cookies are blocked, reading
// that property throws; syscall/js makes a panic of this in Call, but not in Get.
func storage() js.Value { return js.Global().Get("Reflect").Call("get", js.Global(), "localStorage") }

// try does something that a browser may forbid: storage in a private window.
func try(do func()) {
	defer func() { _ = recover() }()
	do()
}
