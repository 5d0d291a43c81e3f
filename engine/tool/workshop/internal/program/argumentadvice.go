package program

// argumentAdvice explains why a built-in function or a method has refused its arguments. Python
// accepts many of them. Its rows are general, so they come after those of runAdvice.
var argumentAdvice = []advice{
	{
		reported: `got bool, want int|not bool$`,
		en:       "Our Python cannot use True or False as a number here. Convert with:",
		th:       "ตรงนี้ Python ของเราใช้ True และ False แทนตัวเลขไม่ได้ ให้แปลงด้วย",
		example:  "int(ok)",
	},
	{
		reported: `(-?\d+) out of range(?: \(want|$)`,
		en:       "The number {0} is out of range here. Limit it with min() or max().",
		th:       "ตัวเลข {0} เกินช่วงที่ใช้ตรงนี้ได้ ให้จำกัดค่าด้วย min() หรือ max()",
	},
	{
		reported: `(?s)^(?:int: invalid literal with base \d+|invalid float literal): (.*)`,
		en: `Our Python cannot read "{0}" as a number. Use the digits 0 to 9, ` +
			"without spaces or underscores.",
		th: `Python ของเราอ่าน "{0}" เป็นตัวเลขไม่ได้ ให้ใช้เลข 0 ถึง 9 โดยไม่มีช่องว่างหรือขีดล่าง`,
	},
	{
		reported: `^floating-point number too large`,
		en:       "This number is too large for a float. For infinity, write:",
		th:       "ตัวเลขนี้ใหญ่เกินกว่าที่ float เก็บได้ ถ้าต้องการค่าอนันต์ให้เขียนว่า",
		example:  `float("inf")`,
	},
	{
		reported: `^bytes: got (?:int|bool), want`,
		en:       "In our Python, bytes() takes a list of numbers. For n zeros, write:",
		th:       "bytes() ใน Python ของเรารับ list ของตัวเลข ถ้าต้องการศูนย์ n ตัวให้เขียนว่า",
		example:  "bytes([0] * n)",
	},
	{
		reported: `^format: (?:element|attribute) syntax`,
		en:       "In our Python, only an f-string can read an item or a field in its braces:",
		th:       "ใน Python ของเรา อ่านสมาชิกหรือ field ในวงเล็บปีกกาได้เฉพาะใน f-string เช่น",
		example:  `f"{order.id}"`,
	},
	{
		reported: `^(\w+): unexpected keyword argument "(\w+)"`,
		en:       "In our Python, {0}() has no parameter {1}. Check its spelling, or leave it out.",
		th:       "{0}() ใน Python ของเราไม่มี parameter ชื่อ {1} ให้ตรวจตัวสะกดหรือตัดออก",
	},
	{
		reported: `^(\w+)(?:: unexpected| does not accept) keyword arguments`,
		en:       "In our Python, {0}() takes no argument by name. Give the values in order.",
		th:       "{0}() ใน Python ของเราไม่รับ argument แบบระบุชื่อ ให้ใส่เฉพาะค่าตามลำดับ",
	},
	{
		reported: `^(\w+): (?:got \d+ arguments|missing argument)`,
		en:       "In our Python, {0}() does not take this number of arguments.",
		th:       "{0}() ใน Python ของเราไม่รับ argument จำนวนเท่านี้",
	},
	{
		reported: `^(\w+): for parameter \S+: got (\w+), want (\w+)$`,
		en:       "In our Python, {0}() needs a value of type {2} here, but got {1}.",
		th:       "ตรงนี้ {0}() ใน Python ของเราต้องรับค่าชนิด {2} แต่ได้รับ {1}",
	},
}
