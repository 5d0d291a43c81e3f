package control

// kafkaButtons write what only Kafka mode accepts. They need no can function, because in that
// mode the engine is always asked whether a line can run.
var kafkaButtons = []control{
	{
		name:        "stop",
		commands:    "stop",
		isKafkaOnly: true,
		isBasic:     true,
		icon:        "stop",
		places:      onCluster,
		actor:       "broker",
		line:        func(p press) string { return "stop" + p.on() },
		obstacle:    &brokerStopping,
	},
	{
		name:        "kill",
		commands:    "kill",
		isKafkaOnly: true,
		isBasic:     true,
		icon:        "kill",
		places:      onCluster,
		actor:       "broker",
		line:        func(p press) string { return "kill" + p.on() },
	},
	{
		name:        "isolate-controller",
		commands:    "isolate",
		isKafkaOnly: true,
		icon:        "isolate",
		places:      onCluster,
		actor:       "broker",
		line:        func(p press) string { return "isolate " + p.broker().Name + " --controller" },
		obstacle:    &brokerCutOff,
	},
	{
		name:        "crash-controller",
		commands:    "crash",
		isKafkaOnly: true,
		icon:        "power",
		places:      onCluster,
		line:        fixed("crash controller"),
	},
	{
		name:        "restart-controller",
		commands:    "restart",
		isKafkaOnly: true,
		icon:        "restart",
		places:      onCluster,
		line:        fixed("restart controller"),
		obstacle:    &controllerUp,
	},
	{
		name:        "elect-preferred",
		commands:    "elect",
		isKafkaOnly: true,
		icon:        "elect",
		places:      onCluster,
		line:        fixed("elect --preferred"),
		obstacle:    &controllerDown,
	},
	{
		name:        "load",
		commands:    "load",
		isKafkaOnly: true,
		isBasic:     true,
		icon:        "producer",
		places:      onCluster,
		fields:      "rate",
		actor:       "producer",
		line:        press.load,
	},
	{
		name:        "rate",
		commands:    "rate",
		isKafkaOnly: true,
		isBasic:     true,
		icon:        "consumer",
		places:      onCluster,
		fields:      "rate",
		actor:       "member",
		line:        press.rate,
		obstacle:    &noConsumer,
	},
}

// panels are the Run button and the settings panel. Package playground makes their edits.
var panels = []control{
	{
		name:        "run",
		commands:    "wait",
		isKafkaOnly: true,
		places:      onCluster,
	},
	{
		name:        "settings",
		serves:      "config producer",
		isKafkaOnly: true,
		places:      onCluster,
	},
}
