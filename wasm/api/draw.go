package api

import (
	"kaenlog/engine/cli"
	"kaenlog/engine/demo"
	"kaenlog/engine/picture"
)

// Draw runs a demo as Demo does and gives, as JSON, its pictures in place of its text:
//
//	{"golden":true,
//	 "pictures":[{"name":"path","width":288,"height":398,
//	   "steps":[{"word":"path.sent","values":{"correlationId":7,"bytes":275}}],
//	   "shapes":[["text","producer","class","name","x","54","y","24"]]}]}
//
// A shape is its element's name, its text, and its attributes, names and values in turn.
//
// Errors: those of Demo.
func (a *API) Draw(name string, given []demo.Set) (json []byte, err error) {
	spec, ok := demo.SpecOf(name)
	if !ok {
		return nil, unknownDemo(name)
	}
	a.alone(func() {
		run, bad := a.run(spec, given)
		if bad != nil {
			err = bad
			return
		}
		all, drawErr := picture.All(run)
		if drawErr != nil {
			err = errorOf(spec, drawErr)
			return
		}
		json = cli.AppendObject(nil, "golden", run.Golden, "pictures", encodeEach(all, pictureJSON))
	})
	return json, err
}

func pictureJSON(p *picture.Picture) []byte {
	steps := encodeEach(p.Steps, func(s picture.Step) []byte {
		return cli.AppendObject(nil, "word", s.Word, "values", cli.AppendValues(nil, s.Values))
	})
	shapes := make([][]string, len(p.Shapes))
	for i, s := range p.Shapes {
		shapes[i] = append([]string{string(s.Kind), s.Text}, s.Attributes()...)
	}
	return cli.AppendObject(nil, "name", p.Name, "width", p.Width, "height", p.Height,
		"steps", steps, "shapes", shapes)
}
