package api

// Cards tells the renderer what the nodes show inside their cards: once all of
// them, then those that have changed. It comes before the Picture of its instant.
type Cards struct {
	Frame string `cbor:"frame"` // "cards"
	Cards []Card `cbor:"cards"`
}

// Card is what one node shows; while the node is down, only what its lab says remains of it.
type Card struct {
	Node  int    `cbor:"node"`
	Rows  []Row  `cbor:"rows"`
	Board *Board `cbor:"board,omitempty"`
}

// Board is what stands on a card above its rows: boxes in columns, joined by lines.
type Board struct {
	Boxes []Box  `cbor:"boxes"`
	Lines []Line `cbor:"lines"`
}

// Box is one place on a board.
type Box struct {
	Name   string `cbor:"name"`
	Kind   *Text  `cbor:"kind,omitempty"`
	Column int    `cbor:"column"`
	Lit    bool   `cbor:"lit,omitempty"`
	Row    *Row   `cbor:"row,omitempty"`
	For    int    `cbor:"for,omitempty"` // the box stands for so many that are left out; its name is that of a lit one, or empty
}

// Line joins two boxes, by their place in Board.Boxes.
type Line struct {
	From  int    `cbor:"from"`
	To    int    `cbor:"to"`
	Label string `cbor:"label,omitempty"`
	Lit   bool   `cbor:"lit,omitempty"`
	For   int    `cbor:"for,omitempty"` // the line stands for so many between these boxes, and has the label of one
}

// Row is one line of a card.
type Row struct {
	Label Text   `cbor:"label"`
	Form  string `cbor:"form"` // "strip", "stations", "table", "gauge", "tail"
	Cells []Cell `cbor:"cells"`
	More  int    `cbor:"more,omitempty"` // how many cells are left out after these, or before them in a tail
	// Room is for how many cells a place is kept, Sample a text that they may have.
	Room   int   `cbor:"room,omitempty"`
	Sample *Text `cbor:"sample,omitempty"`
}

// Cell is one thing in a row. It is written as an array, because there are
// many of them, sixty times a second.
type Cell struct {
	_     struct{} `cbor:",toarray"`
	En    string
	Zh    string // "" when it is as En
	Color string // a name of the page's palette; "" for none
	Look  uint8  // 0 usual, 1 lit, 2 hatched, 3 crossed, 4 faded
	Value int64  // of Max: how far it is filled, if Max is above 0; if it is -1, the number of its message
	Max   int64
}
