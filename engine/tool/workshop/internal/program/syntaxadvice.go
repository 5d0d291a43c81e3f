package program

import "kaenlog/engine/internal/text/narration"

var noImports = narration.Message{
	"There is nothing to import. Remove this line: the level's calls are ready to use.",
	"ที่นี่ไม่มีอะไรให้ import ให้ลบบรรทัดนี้ออก คำสั่งของด่านเรียกใช้ได้เลย",
}

var nestedTooDeeply = narration.Message{
	"This line is nested too deeply, or has too long a chain of operators.",
	"บรรทัดนี้ซ้อนกันลึกเกินไป หรือมี operator ต่อกันยาวเกินไป",
}

// syntaxAdvice explains the parser's errors. The first row that matches is used.
var syntaxAdvice = []advice{
	{
		reported: `^got indent`,
		en:       "This line is indented too far. Line it up with its block.",
		th:       "บรรทัดนี้เยื้องลึกเกินไป ให้จัดให้ตรงกับบรรทัดอื่นใน block",
	},
	{
		reported: `want indent$`,
		en:       "A colon must be followed by an indented block. For an empty one, write pass.",
		th:       "หลัง : ต้องมี block ที่เยื้องเข้าไป ถ้าไม่มีอะไรจะทำให้เขียน pass",
	},
	{
		reported: `^unindent`,
		en:       "The indentation of this line matches no block above it. A tab is four spaces.",
		th:       "บรรทัดนี้เยื้องไม่ตรงกับ block ใดข้างบนเลย หนึ่ง tab นับเป็นสี่ช่อง",
	},
	{
		reported: `in string$`,
		en:       unclosedString[0],
		th:       unclosedString[1],
	},
	{
		code: `\p{Mn}`,
		en: "A name cannot have a mark above or below a letter, such as a Thai vowel or tone mark. " +
			"Write the name in English letters.",
		th: "ชื่อตัวแปรและชื่อ function มีสระบน สระล่าง หรือวรรณยุกต์ไม่ได้ ให้ตั้งชื่อด้วยตัวอักษรอังกฤษ",
	},
	{
		code:    `[“”‘’]`,
		en:      "Use straight quotes:",
		th:      "ให้ใช้เครื่องหมายคำพูดแบบตรง เช่น",
		example: `"orders"`,
	},
	{
		code: `(^|[^.\w"'])load\s*([-+*/]?=|[,)]|in\b)|\bdef\s+load\b`,
		en:   `"load" is a keyword in our Python. Choose another name.`,
		th:   `"load" เป็น keyword ใน Python ของเรา ให้ใช้ชื่ออื่น`,
	},
	{
		code: `^\s*/[/*]`,
		en:   "Start a comment with #.",
		th:   "comment ต้องขึ้นต้นด้วย #",
	},
	{
		code:    `\bis\s+not\b`,
		en:      `In our Python, "is not" works only with None, True and False. Write:`,
		th:      `ใน Python ของเรา "is not" ใช้ได้กับ None, True และ False เท่านั้น ให้เขียนว่า`,
		example: "a != b",
	},
	{
		code:    `\bis\b`,
		en:      `In our Python, "is" works only with None, True and False. Write:`,
		th:      `ใน Python ของเรา "is" ใช้ได้กับ None, True และ False เท่านั้น ให้เขียนว่า`,
		example: "a == b",
	},
	{
		code: `\b(try|except|finally)\b`,
		en: `Our Python has no "try". A call that fails returns False, so test its result with "if". ` +
			`Nothing can catch a crash.`,
		th: `Python ของเราไม่มี "try" คำสั่งที่ไม่สำเร็จจะคืน False จึงใช้ "if" ตรวจได้ ส่วน crash นั้นดักไม่ได้`,
	},
	{
		code:    `\braise\b`,
		en:      `Our Python has no "raise". To give up and start again, write:`,
		th:      `Python ของเราไม่มี "raise" ถ้าจะเลิกแล้วเริ่มโปรแกรมใหม่ ให้เขียนว่า`,
		example: "exit()",
	},
	{
		code:    `\bassert\b`,
		en:      `Our Python has no "assert". Write:`,
		th:      `Python ของเราไม่มี "assert" ให้เขียนว่า`,
		example: `if not ok: fail("why")`,
	},
	{
		code:    `\bdel\b.*\[.*:.*\]`,
		en:      `Our Python has no "del". Keep the rest of the list instead:`,
		th:      `Python ของเราไม่มี "del" ให้เก็บส่วนที่เหลือของ list แทน เช่น`,
		example: "items = items[n:]",
	},
	{
		code:    `\bdel\b`,
		en:      `Our Python has no "del". Write:`,
		th:      `Python ของเราไม่มี "del" ให้เขียนว่า`,
		example: "items.pop(key)",
	},
	{
		code:    `\b(global|nonlocal)\b`,
		en:      `Our Python has no "global" or "nonlocal". Keep the value in a dict, and write:`,
		th:      `Python ของเราไม่มี "global" และ "nonlocal" ให้เก็บค่าไว้ใน dict แล้วเขียนว่า`,
		example: `state["count"] += 1`,
	},
	{
		code: `\bimport\b`,
		en:   noImports[0],
		th:   noImports[1],
	},
	{
		code:    `\bclass\b`,
		en:      `Our Python has no "class". Use functions and a dict:`,
		th:      `Python ของเราไม่มี "class" ให้ใช้ function กับ dict เช่น`,
		example: `state = {"count": 0}`,
	},
	{
		code: `\bwith\b`,
		en: `Our Python has no "with". Make the first and the last call yourself, such as db.begin() ` +
			`and db.commit().`,
		th: `Python ของเราไม่มี "with" ให้เรียกคำสั่งเปิดและปิดเอง เช่น db.begin() กับ db.commit()`,
	},
	{
		code: `\b(async|await)\b`,
		en:   `Our Python has no "async" or "await". Leave the word out.`,
		th:   `Python ของเราไม่มี "async" และ "await" ให้ลบคำนี้ออก`,
	},
	{
		code: `\byield\b`,
		en:   `Our Python has no "yield". Return a list.`,
		th:   `Python ของเราไม่มี "yield" ให้ return เป็น list แทน`,
	},
	{
		code: `^\s*(While|For|If|Elif|Else|Def|Return)\b`,
		en:   "Write the keyword at the start of this line in lower case.",
		th:   "keyword ที่ต้นบรรทัดนี้ต้องเป็นตัวพิมพ์เล็ก",
	},
	{
		reported: `^excessive nesting`,
		en:       nestedTooDeeply[0],
		th:       nestedTooDeeply[1],
	},
	{
		reported: `does not associate`,
		en:       "Our Python cannot chain comparisons. Write:",
		th:       "Python ของเราเปรียบเทียบต่อกันเป็นทอดไม่ได้ ให้เขียนว่า",
		example:  "1 < x and x < 3",
	},
	{
		code: `:=`,
		en:   `Our Python has no ":=". Assign the value on a line of its own.`,
		th:   `Python ของเราไม่มี ":=" ให้แยกการกำหนดค่าไปไว้อีกบรรทัด`,
	},
	{
		reported: `^got (','|'}'|for), want ':'`,
		en:       "Our Python does not write a set in braces. Write:",
		th:       "Python ของเราไม่ใช้วงเล็บปีกกากับ set ให้เขียนว่า",
		example:  "set([1, 2])",
	},
	{
		reported: `^got for`,
		en:       "Put this generator in brackets of its own:",
		th:       "ให้ใส่วงเล็บครอบ generator นี้แยกต่างหาก เช่น",
		example:  "(x for x in items)",
	},
	{
		code: `^\s*else\s+if\b`,
		en:   `Write "elif" instead of "else if".`,
		th:   `ให้เขียน "elif" แทน "else if"`,
	},
	{
		reported: `^got (else|elif)`,
		en:       `This "{0}" must line up with an "if". In our Python, a loop cannot have one.`,
		th:       `"{0}" นี้ต้องเยื้องตรงกับ "if" และใน Python ของเราใช้กับ loop ไม่ได้`,
	},
	{
		code: `&&|\|\||![^=]`,
		en:   `Write "and", "or" and "not" instead of &&, || and !.`,
		th:   `ให้เขียน "and", "or" และ "not" แทน &&, || และ !`,
	},
	{
		code:    `\w(\+\+|--)\s*$`,
		en:      "Our Python has no ++ or --. Write:",
		th:      "Python ของเราไม่มี ++ และ -- ให้เขียนว่า",
		example: "x += 1",
	},
	{
		reported: `^got '?\*\*`,
		code:     `(^|[{,])\s*\*\*`,
		en:       "Our Python cannot unpack a dict with ** inside braces. Write:",
		th:       "Python ของเราใช้ ** กระจาย dict ในวงเล็บปีกกาไม่ได้ ให้เขียนว่า",
		example:  `row | {"sent": True}`,
	},
	{
		reported: `^got '\*'`,
		code:     `(^|[[({,])\s*\*`,
		en:       "Our Python can unpack with * only in a call. Use + and slices:",
		th:       "Python ของเราใช้ * กระจายค่าได้เฉพาะตอนเรียก function ให้ใช้ + กับ slice แทน เช่น",
		example:  "items[1:] + [x]",
	},
	{
		reported: `^got '?\*\*`,
		en:       "Our Python has no **. Multiply, or for a power of two write:",
		th:       "Python ของเราไม่มี ** ให้ใช้การคูณ หรือถ้าเป็นสองยกกำลัง n ให้เขียนว่า",
		example:  "1 << n",
	},
	{
		code: `\b\d+_\d`,
		en:   "Write a number without underscores.",
		th:   "ให้เขียนตัวเลขโดยไม่มี _ คั่น",
	},
	{
		reported: `^got '=', want ':'`,
		en:       "To compare two values, write == instead of =.",
		th:       "ถ้าจะเปรียบเทียบค่า ให้เขียน == แทน =",
	},
	{
		reported: `^got '=', want newline`,
		en:       "Write each assignment on a line of its own.",
		th:       "ให้กำหนดค่าบรรทัดละหนึ่งครั้ง",
	},
	{
		reported: `^got '[:-]'`,
		code:     `^\s*(def\b|\w+\s*:\s*\w)`,
		en:       "Our Python has no type annotations. Leave them out.",
		th:       "Python ของเราไม่มี type annotation ให้ลบออก",
	},
	{
		reported: `^got (?:newline|'{'), want ':'`,
		en:       "End this line with a colon.",
		th:       "บรรทัดนี้ต้องจบด้วย :",
	},
	{
		reported: `^got (?:newline|end of file)`,
		en:       "This line is incomplete.",
		th:       "บรรทัดนี้ยังเขียนไม่จบ",
	},
	{
		reported: `^got (?:identifier|string literal)`,
		code:     `(^|""|\]\))\s*(""|` + joinName + `)`,
		en:       "A comma or an operator is missing before a string. To join two strings, write +.",
		th:       "หน้า string ในบรรทัดนี้ขาดจุลภาคหรือ operator ถ้าจะต่อ string สองตัวให้ใช้ +",
	},
	{
		reported: `^got (?:identifier|\w+ literal)`,
		en:       "A comma, an operator or a bracket is missing on this line.",
		th:       "บรรทัดนี้ขาดจุลภาค operator หรือวงเล็บ",
	},
	{
		reported: `^(?:got|unexpected(?: input character)?) (.+?)(?:, want .*)?$`,
		en:       "Our Python does not expect {0} here.",
		th:       "ตรงนี้ใช้ {0} ไม่ได้",
	},
}

// resolveAdvice explains the errors in a program that parses, apart from undefined names.
var resolveAdvice = []advice{
	{
		reported: `^keyword argument may not follow \*args`,
		en:       "In our Python, a named argument comes before the one with *:",
		th:       "ใน Python ของเรา argument แบบระบุชื่อต้องอยู่ก่อนตัวที่มี * เช่น",
		example:  `print(sep=",", *items)`,
	},
	{
		reported: `^(\w+) not in a loop`,
		en:       `"{0}" works only inside a loop.`,
		th:       `"{0}" ใช้ได้เฉพาะใน loop`,
	},
	{
		reported: `^return statement`,
		en:       `"return" works only inside a function. To leave a loop, write "break".`,
		th:       `"return" ใช้ได้เฉพาะใน function ถ้าจะออกจาก loop ให้ใช้ "break"`,
	},
	{
		reported: `^can't assign to`,
		en:       "The left side of = must be a name, or one item such as items[key].",
		th:       "ด้านซ้ายของ = ต้องเป็นชื่อตัวแปร หรือสมาชิกตัวเดียว เช่น items[key]",
	},
}
