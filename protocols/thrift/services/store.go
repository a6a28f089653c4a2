package services

import (
	"fmt"

	"grapevine/protocols/thrift"
)

// Store answers Orders. It sells as often as it is asked to: who places an order
// again, because no answer came, has bought twice.
type Store struct {
	Goods []Good // nil: the usual ones
	Sold  []Sale // in the order of the calls
}

// Good is something that a store has.
type Good struct {
	Name  string
	Cents int64
}

// Sale is an order that was placed.
type Sale struct {
	Receipt Receipt
	Item    Item
	Stars   int32 // what the customer thinks of it; 0: not rated
}

// Goods are what a store has that was told nothing else.
var Goods = []Good{{"tea", 120}, {"coffee", 180}, {"milk", 90}, {"apple", 40}, {"pear", 50}}

const (
	maxCount = 1_000_000 // of one thing in an order
	maxSales = 1_000_000 // that a store remembers
)

// fault is an error that the interface does not declare. The caller hears of it as from
// a server in Go: others keep to themselves what was wrong.
func fault(format string, a ...any) error {
	return &thrift.ApplicationError{Code: thrift.InternalError, Text: "Internal error processing place: " + fmt.Sprintf(format, a...)}
}

// Place sells what is ordered.
func (s *Store) Place(order *Order) (*Receipt, error) {
	if order == nil {
		return nil, fault("the call has no order")
	}
	return s.sell(order.Id, order.Item)
}

func (s *Store) sell(id int64, item *Item) (*Receipt, error) {
	switch {
	case item == nil:
		return nil, fault("order %d has no item", id)
	case item.Count < 1 || item.Count > maxCount:
		return nil, fault("%d of %q: expected 1 to %d", item.Count, item.Name, maxCount)
	case len(s.Sold) == maxSales:
		return nil, fault("this store has sold %d times, and can remember no more", maxSales)
	}
	goods := s.Goods
	if goods == nil {
		goods = Goods
	}
	for _, g := range goods {
		if g.Name == item.Name {
			receipt := Receipt{Id: id, Cents: g.Cents * int64(item.Count)}
			s.Sold = append(s.Sold, Sale{Receipt: receipt, Item: *item})
			return &receipt, nil
		}
	}
	return nil, &SoldOut{Name: item.Name}
}

func (s *Store) find(id int64) *Sale {
	for i := range s.Sold {
		if s.Sold[i].Receipt.Id == id {
			return &s.Sold[i]
		}
	}
	return nil
}

// Find returns an order's receipt; none, if there is no such order. Thrift has no
// value for that: the caller's stub finds the result missing.
func (s *Store) Find(id int64) (*Receipt, error) {
	if sale := s.find(id); sale != nil {
		return &sale.Receipt, nil
	}
	return nil, nil
}

// Rate notes what a customer thinks of an order.
func (s *Store) Rate(id int64, stars int32) error {
	if sale := s.find(id); sale != nil {
		sale.Stars = stars
	}
	return nil
}

// NewOrdersStore answers NewOrders out of a store.
type NewOrdersStore struct{ *Store }

// Place sells what is ordered.
func (s NewOrdersStore) Place(order *NewOrder) (*Receipt, error) {
	if order == nil {
		return nil, fault("the call has no order")
	}
	return s.sell(order.Id, order.Item)
}
