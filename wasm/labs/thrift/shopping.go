package thrift

import (
	"errors"

	"grapevine/protocols/thrift/services"
)

// shopping is a store that says which order a call was about. What the answer will be
// is known at once; the work takes its time after that.
type shopping struct {
	*services.Store
	id      int64 // 0: none
	soldOut bool
}

func (s *shopping) Place(order *services.Order) (*services.Receipt, error) {
	s.id = order.Id
	receipt, err := s.Store.Place(order)
	s.soldOut = errors.As(err, new(*services.SoldOut))
	return receipt, err
}

func (s *shopping) Rate(id int64, stars int32) error {
	s.id = id
	return s.Store.Rate(id, stars)
}
