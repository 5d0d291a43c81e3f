package world

import (
	"fmt"
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"kaenlog/engine/tool/workshop/internal/program"
)

// This file turns the table of calls into the objects that a program sees.

// globalOf returns the first part of a call's name: its object, or the function itself.
func globalOf(name string) string {
	global, _, _ := strings.Cut(name, ".")
	return global
}

func (c *Call) isMethod() bool { return strings.Contains(c.Name, ".") }

// Has reports whether the level has an object, with all or some of its methods.
func (s *Setup) Has(object string) bool {
	return slices.ContainsFunc(s.Uses, func(used string) bool { return globalOf(used) == object })
}

func (s *Setup) allows(c *Call) bool {
	return c.Name == "exit" || slices.Contains(s.Uses, c.Name) ||
		slices.Contains(s.Uses, globalOf(c.Name))
}

// Calls returns what the level's programs can call.
func (s *Setup) Calls() (allowed []*Call) {
	for i := range calls {
		if s.allows(&calls[i]) {
			allowed = append(allowed, &calls[i])
		}
	}
	return allowed
}

// Scope returns the names with which the level's programs are compiled.
func (s *Setup) Scope() (scope program.Scope) {
	for _, c := range s.Calls() {
		scope.Available = append(scope.Available, globalOf(c.Name))
	}
	scope.Available = slices.Compact(scope.Available)
	for _, c := range calls {
		if !slices.Contains(scope.Available, globalOf(c.Name)) {
			scope.Withheld = append(scope.Withheld, globalOf(c.Name))
		}
	}
	return scope
}

func (r *Run) newObjects() starlark.StringDict {
	objects := starlark.StringDict{}
	for _, c := range r.Setup.Calls() {
		function := starlark.NewBuiltin(c.Name, func(thread *starlark.Thread, _ *starlark.Builtin,
			args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
			return r.invoke(c, program.CurrentLine(thread), args, kwargs)
		})
		name, method, isMethod := strings.Cut(c.Name, ".")
		if !isMethod {
			objects[name] = function
			continue
		}
		if !objects.Has(name) {
			objects[name] = &object{name: name, methods: starlark.StringDict{}}
		}
		objects[name].(*object).methods[method] = function
	}
	return objects
}

// invoke makes a call, unless a wrong argument, a limit or a fault comes first.
func (r *Run) invoke(c *Call, line int, positional starlark.Tuple,
	named []starlark.Tuple) (starlark.Value, error) {
	r.process.begin(c.Name, line)
	args, err := r.bind(c, positional, named)
	if err != nil {
		return nil, err
	}
	if !c.isHelper {
		if err := r.countCall(); err != nil {
			return nil, err
		}
	}
	if c.isMethod() {
		if err := r.offerProcessFaults(); err != nil {
			return nil, err
		}
	}
	told := len(r.Events)
	result, err := c.do(r, args)
	if len(r.Events) > told {
		if err == nil {
			r.Events[len(r.Events)-1].Result = program.Printable(result.String())
		}
		r.takeSnapshot() // a call may change a service after it has told what it does
	}
	return result, err
}

// object is a service as a Starlark value.
type object struct {
	immutable
	name    string
	methods starlark.StringDict
}

func (o *object) String() string        { return o.name }
func (o *object) Type() string          { return o.name }
func (o *object) Hash() (uint32, error) { return 0, fmt.Errorf("unhashable: %s", o.name) }
func (o *object) AttrNames() []string   { return o.methods.Keys() }

func (o *object) Attr(name string) (starlark.Value, error) {
	if method, ok := o.methods[name]; ok {
		return method, nil
	}
	return nil, noField(o, name)
}
