package program

import "kaenlog/engine/internal/text/narration"

var noImports = narration.Message{
	"There is nothing to import. Remove this line: the level's calls are ready to use.",
	"ที่นี่ไม่มีอะไรให้ import ให้ลบบรรทัดนี้ออก คำสั่งของด่านเรียกใช้ได้เลย",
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
		en:       "A string on this line has no closing quote.",
		th:       "string ในบรรทัดนี้ยังไม่ได้ปิดเครื่องหมายคำพูด",
	},
	{
		code:    `[“”‘’]`,
		en:      "Use straight quotes:",
		th:      "ให้ใช้เครื่องหมายคำพูดแบบตรง เช่น",
		example: `"orders"`,
	},
	{
		code: `^\s*/[/*]`,
		en:   "Start a comment with #.",
		th:   "comment ต้องขึ้นต้นด้วย #",
	},
	{
		code:    `\bis\s+not\b`,
		en:      `Starlark has no "is not". Write:`,
		th:      `Starlark ไม่มี "is not" ให้เขียนว่า`,
		example: "x != None",
	},
	{
		code:    `\bis\b`,
		en:      `Starlark has no "is". Write:`,
		th:      `Starlark ไม่มี "is" ให้เขียนว่า`,
		example: "x == None",
	},
	{
		code: `\b(try|except|finally)\b`,
		en: `Starlark has no "try". A call that fails returns False, so test its result with "if". ` +
			`Nothing can catch a crash.`,
		th: `Starlark ไม่มี "try" คำสั่งที่ไม่สำเร็จจะคืน False จึงใช้ "if" ตรวจได้ ส่วน crash นั้นดักไม่ได้`,
	},
	{
		code:    `\braise\b`,
		en:      `Starlark has no "raise". To give up and start again, write:`,
		th:      `Starlark ไม่มี "raise" ถ้าจะเลิกแล้วเริ่มโปรแกรมใหม่ ให้เขียนว่า`,
		example: "exit()",
	},
	{
		code:    `\bassert\b`,
		en:      `Starlark has no "assert". Write:`,
		th:      `Starlark ไม่มี "assert" ให้เขียนว่า`,
		example: `if not ok: fail("why")`,
	},
	{
		code:    `\bdel\b`,
		en:      `Starlark has no "del". Write:`,
		th:      `Starlark ไม่มี "del" ให้เขียนว่า`,
		example: "items.pop(key)",
	},
	{
		code:    `\b(global|nonlocal)\b`,
		en:      `Starlark has no "global" or "nonlocal". Keep the value in a dict, and write:`,
		th:      `Starlark ไม่มี "global" และ "nonlocal" ให้เก็บค่าไว้ใน dict แล้วเขียนว่า`,
		example: `state["count"] += 1`,
	},
	{
		code: `\bimport\b`,
		en:   noImports[0],
		th:   noImports[1],
	},
	{
		code:    `\bclass\b`,
		en:      `Starlark has no "class". Use functions and a dict:`,
		th:      `Starlark ไม่มี "class" ให้ใช้ function กับ dict เช่น`,
		example: `state = {"count": 0}`,
	},
	{
		code: `\bwith\b`,
		en: `Starlark has no "with". Make the first and the last call yourself, such as db.begin() ` +
			`and db.commit().`,
		th: `Starlark ไม่มี "with" ให้เรียกคำสั่งเปิดและปิดเอง เช่น db.begin() กับ db.commit()`,
	},
	{
		code: `\b(async|await)\b`,
		en:   `Starlark has no "async" or "await". Leave the word out.`,
		th:   `Starlark ไม่มี "async" และ "await" ให้ลบคำนี้ออก`,
	},
	{
		code: `\byield\b`,
		en:   `Starlark has no "yield". Return a list.`,
		th:   `Starlark ไม่มี "yield" ให้ return เป็น list แทน`,
	},
	{
		code:    `\b(?i:f|rf|fr)""`,
		en:      "Starlark has no f-strings. Write:",
		th:      "Starlark ไม่มี f-string ให้เขียนว่า",
		example: `"order {}".format(x)`,
	},
	{
		code: `^\s*(While|For|If|Elif|Else|Def|Return)\b`,
		en:   "Write the keyword at the start of this line in lower case.",
		th:   "keyword ที่ต้นบรรทัดนี้ต้องเป็นตัวพิมพ์เล็ก",
	},
	{
		reported: `^excessive nesting`,
		en:       "This line is nested too deeply.",
		th:       "บรรทัดนี้ซ้อนกันลึกเกินไป",
	},
	{
		reported: `does not associate`,
		en:       "Starlark cannot chain comparisons. Write:",
		th:       "Starlark เปรียบเทียบต่อกันเป็นทอดไม่ได้ ให้เขียนว่า",
		example:  "1 < x and x < 3",
	},
	{
		code: `:=`,
		en:   `Starlark has no ":=". Assign the value on a line of its own.`,
		th:   `Starlark ไม่มี ":=" ให้แยกการกำหนดค่าไปไว้อีกบรรทัด`,
	},
	{
		reported: `^got (','|'}'|for), want ':'`,
		en:       "Starlark does not write a set in braces. Write:",
		th:       "Starlark ไม่ใช้วงเล็บปีกกากับ set ให้เขียนว่า",
		example:  "set([1, 2])",
	},
	{
		reported: `^got for`,
		en:       "Starlark has no generator expressions. Add square brackets:",
		th:       "Starlark ไม่มี generator expression ให้ใส่วงเล็บเหลี่ยมครอบ เช่น",
		example:  "sum([x for x in items])",
	},
	{
		code: `^\s*else\s+if\b`,
		en:   `Write "elif" instead of "else if".`,
		th:   `ให้เขียน "elif" แทน "else if"`,
	},
	{
		reported: `^got (else|elif)`,
		en:       `This "{0}" must line up with an "if". In Starlark, a loop cannot have one.`,
		th:       `"{0}" นี้ต้องเยื้องตรงกับ "if" และใน Starlark ใช้กับ loop ไม่ได้`,
	},
	{
		code: `&&|\|\||![^=]`,
		en:   `Write "and", "or" and "not" instead of &&, || and !.`,
		th:   `ให้เขียน "and", "or" และ "not" แทน &&, || และ !`,
	},
	{
		code:    `\w(\+\+|--)\s*$`,
		en:      "Starlark has no ++ or --. Write:",
		th:      "Starlark ไม่มี ++ และ -- ให้เขียนว่า",
		example: "x += 1",
	},
	{
		reported: `^got '?\*\*`,
		en:       "Starlark has no **. Multiply, or for a power of two write:",
		th:       "Starlark ไม่มี ** ให้ใช้การคูณ หรือถ้าเป็นสองยกกำลัง n ให้เขียนว่า",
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
		en:       "Starlark has no type annotations. Leave them out.",
		th:       "Starlark ไม่มี type annotation ให้ลบออก",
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
		reported: `^got (?:identifier|\w+ literal)`,
		en:       "A comma, an operator or a bracket is missing on this line.",
		th:       "บรรทัดนี้ขาดจุลภาค operator หรือวงเล็บ",
	},
	{
		reported: `^(?:got|unexpected(?: input character)?) (.+?)(?:, want .*)?$`,
		en:       "Starlark does not expect {0} here.",
		th:       "ตรงนี้ใช้ {0} ไม่ได้",
	},
}

// resolveAdvice explains the errors in a program that parses, apart from undefined names.
var resolveAdvice = []advice{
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
