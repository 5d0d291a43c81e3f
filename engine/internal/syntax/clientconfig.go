package syntax

import (
	"slices"

	"kaenlog/engine/internal/server/meta"
)

// ClientConfig returns NAME=VALUE, in order, for the settings of Java's client that a producer or
// a consumer command gives. It includes those of config that the client inherits, and leaves out
// the options that describe the application, such as --rate.
func (c *Command) ClientConfig(inherited meta.Given) (config []string) {
	values := map[string]string{}
	for name, v := range inherited {
		appliesToIt := c.Has(groupOption.name) || !slices.Contains(memberSettings, name)
		p := findParam(c.settings, name)
		if appliesToIt && p != nil && !c.refusesSetting(name) {
			_, values[name] = Value{param: p, N: v.N, Text: v.Text}.asClientSetting()
		}
	}
	for _, v := range c.Values {
		name, text := v.asClientSetting()
		if name != "" {
			values[name] = text
		}
	}
	for name, text := range values {
		config = append(config, name+"="+text)
	}
	slices.Sort(config)
	return config
}

// asClientSetting returns the setting that a value stands for, or "" if there is none.
func (v Value) asClientSetting() (name, text string) {
	switch v.name {
	case "--acks":
		return shorthands[v.name], v.Text
	case "--idempotent", "--auto-commit":
		return shorthands[v.name], "true"
	case "--commit":
		return "enable.auto.commit", "false"
	case "--instance":
		return "group.instance.id", v.Text
	case isolationOption.name:
		return "isolation.level", v.Text
	}
	switch {
	case v.kind != kindSetting:
		return "", ""
	case v.IsTime():
		return v.name, itoa(v.N)
	}
	return v.name, v.Text
}
