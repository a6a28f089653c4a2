package session

import (
	"fmt"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/export"
	"grapevine/wasm/lab"
)

func (s *Session) doImport(c api.Command) error {
	if s.play.World.Import == nil {
		return fmt.Errorf("import: this lab takes no files")
	}
	if c.File == nil {
		return fmt.Errorf("import: expected a file")
	}
	do, err := s.play.World.Import(c.File.Bytes)
	if err != nil {
		return err
	}
	return s.doAct(api.Command{Do: do})
}

func (s *Session) doExport(api.Command) error {
	if s.play.World.Export == nil {
		return lab.Text{En: "export: this lab writes no files", Zh: "这个实验没有可导出的文件"}
	}
	file, err := s.play.World.Export()
	if err == nil {
		s.send(api.File{Frame: "file", Name: s.play.Lab.File, Bytes: file})
	}
	return err
}

// maxShiVizBytes is what a tab has room for: the file is copied several times on its way out.
const maxShiVizBytes = 20e6

// doSave sends a file for other programs.
func (s *Session) doSave(c api.Command) error {
	file := api.File{Frame: "file", Name: c.Do + ".csv"}
	switch c.Do {
	case "measures":
		file.Bytes = export.Measures(s.play)
	case "curves":
		file.Bytes = export.Curves(s.play)
	case "journal":
		for s.refill() {
		}
		journal, lacks := export.ShiViz(s.play, maxShiVizBytes)
		file.Name, file.Bytes = "journal.shiviz.txt", journal
		for _, t := range lacks {
			file.Lacks = append(file.Lacks, text(t))
		}
	default:
		return fmt.Errorf("save: expected journal, measures or curves, got %q", c.Do)
	}
	s.send(file)
	return nil
}
