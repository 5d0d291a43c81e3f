package demo

import (
	"kaenlog/engine/internal/play/story"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
)

// maxStoryBytes is more than the largest options need: 10,000 records, sent five times.
const maxStoryBytes = 64 << 20

// StoryFlag returns the option that adds the story to the JSON of a demo or a scenario.
func StoryFlag() Flag {
	return Flag{Name: "story", JSON: "story", Kind: KindBool, Default: "false",
		Help: "add messages, state changes and narration to the JSON"}
}

// newStory returns nil, which does nothing, unless the options ask for a story.
func newStory(o Options) *story.Story {
	if !o.Story {
		return nil
	}
	return story.New(narration.Language{Thai: !o.English}, maxStoryBytes)
}

// end gives a finished section the events since the last one.
func (e *env) end(s *Section) *Section {
	if e.only == "" || e.only == s.ID {
		e.story.EndStep()
	} else {
		e.story.Skip()
	}
	return s
}

func (e *env) storyJSON() []byte {
	if e.story == nil {
		return nil
	}
	return jsonenc.Append(nil, e.story.JSON())
}
