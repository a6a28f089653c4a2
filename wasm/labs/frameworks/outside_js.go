package frameworks

// forOutside is never called: no program can call from outside of a browser's tab.
func forOutside(own serverEnd) serverEnd { return own }
